import { actionsOf } from '../session/records/actions.ts';
import type { Rewinder } from './rewinder.ts';
import type { LabRecord } from '../session/records/record-format.ts';
import { formatClock } from '../../ui/format-clock.ts';
import type { RewindPoint } from './MomentMenu.tsx';
import { plural } from '../../ui/plural.ts';

/** Menu entries for the previous runs, each named after its last action. */
export function branchEntriesOf(rewinder: Rewinder): RewindPoint[] {
  return rewinder.branches.all.value.map((branch) => {
    const name = lastNameOf(branch);
    const count = actionsOf(branch.inputs).length;
    return {
      name,
      note: `${formatClock(branch.head.endUs)}, ${plural(count, 'action')}`,
      go: () => void rewinder.take(branch, name),
    };
  });
}

function lastNameOf({ inputs }: LabRecord): string {
  return actionsOf(inputs).at(-1)?.name ?? 'the first keystrokes';
}
