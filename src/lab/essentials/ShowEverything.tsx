import type { LabState } from '../session/lab-state.ts';
import { canHoldBack, showsEverything } from './held-back.ts';

export function canShowMore(lab: LabState): boolean {
  return lab.words.steps.some(({ focus, hides }) => focus ?? hides) || canHoldBack(lab);
}

/** Draws the whole cluster, and shows the tabs, Trace and Files before a step has needed them. */
export default function ShowEverything({ session }: { session: LabState }) {
  if (!canShowMore(session)) return null;
  return (
    <label class="q-show-everything">
      <input
        type="checkbox"
        checked={showsEverything.value}
        onChange={({ currentTarget }) => (showsEverything.value = currentTarget.checked)}
      />
      Show everything
    </label>
  );
}
