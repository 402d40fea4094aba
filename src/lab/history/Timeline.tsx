import '../timeline/timeline.css';
import { useSignal } from '@preact/signals';
import type { Rewinder } from '../timeline/rewinder.ts';
import type { LabSession } from '../session/lab-session.ts';
import { focusHandle } from './focus-handle.ts';
import { markedActions } from './marks.ts';
import WholeRun from './WholeRun.tsx';
import ActionList from './ActionList.tsx';
import { useRewindFocus } from '../timeline/use-rewind-focus.ts';
import PreviousRuns from '../timeline/PreviousRuns.tsx';
import CancelRewind from '../timeline/CancelRewind.tsx';

/** The clock menu's rewind controls: the way to the strips, what they lack, and previous runs. */
export default function Timeline({
  rewinder,
  session,
}: {
  rewinder: Rewinder;
  session: LabSession;
}) {
  const showsRuns = useSignal(false);
  const isRewinding = rewinder.progress.value !== undefined;
  const parts = useRewindFocus(rewinder);
  const hasStrips =
    session.history.hasStrips.value && document.querySelector('.q-history') !== null;
  // The handle can't tell apart the actions that were made while the clock was paused.
  const marked = new Map(
    hasStrips
      ? markedActions(session)
          .toReversed()
          .map((one) => [one.markUs, one.before])
      : [],
  );
  const reachable = new Set(marked.values());
  const others = rewinder.actions.value.filter(({ before }) => !reachable.has(before));
  const lookBack = (): void => {
    session.shownPart.value = 'picture';
    session.lookBack(Math.max(session.history.stepStartUs.value, ...marked.keys()));
    setTimeout(focusHandle);
  };
  return (
    <div class="q-timeline-parts" ref={parts}>
      {hasStrips && !isRewinding && (
        <div class="q-row">
          <button type="button" onClick={lookBack}>
            Look back
          </button>
          <WholeRun session={session} />
        </div>
      )}
      {isRewinding ? (
        <CancelRewind rewinder={rewinder} />
      ) : (
        <ActionList actions={others.toReversed()} rewinder={rewinder} />
      )}
      {!isRewinding && rewinder.branches.all.value.length > 0 && (
        <button type="button" aria-haspopup="dialog" onClick={() => (showsRuns.value = true)}>
          Previous runs
        </button>
      )}
      {showsRuns.value && !isRewinding && (
        <PreviousRuns
          rewinder={rewinder}
          recordStore={session.recordStore!}
          onClose={() => (showsRuns.value = false)}
        />
      )}
    </div>
  );
}
