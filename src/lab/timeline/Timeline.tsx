import './timeline.css';
import { useSignal } from '@preact/signals';
import type { Rewinder } from './rewinder.ts';
import { BRANCHES_KEPT } from '../session/records/branches.ts';
import ActionList from './ActionList.tsx';
import { useRewindFocus } from './use-rewind-focus.ts';
import MomentMenu from './MomentMenu.tsx';
import CancelRewind from './CancelRewind.tsx';
import { branchEntriesOf } from './labels.ts';

/** The clock menu's rewind controls: what was done in this run, and the previous runs. */
export default function Timeline({ rewinder }: { rewinder: Rewinder }) {
  const menuAnchor = useSignal<HTMLElement | undefined>(undefined);
  const isRewinding = rewinder.progress.value !== undefined;
  const parts = useRewindFocus(rewinder);
  return (
    <div class="q-timeline-parts" ref={parts}>
      {isRewinding ? <CancelRewind rewinder={rewinder} /> : <ActionList rewinder={rewinder} />}
      {!isRewinding && rewinder.branches.all.value.length > 0 && (
        <button
          type="button"
          aria-haspopup="menu"
          onClick={({ currentTarget }) => (menuAnchor.value = currentTarget)}
        >
          Previous runs
        </button>
      )}
      {menuAnchor.value !== undefined && (
        <MomentMenu
          title={`Return to a previous run (the last ${BRANCHES_KEPT} are kept)`}
          moments={branchEntriesOf(rewinder)}
          anchor={menuAnchor.value}
          onClose={() => (menuAnchor.value = undefined)}
        />
      )}
    </div>
  );
}
