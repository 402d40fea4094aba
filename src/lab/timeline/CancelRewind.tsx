import type { Rewinder } from './rewinder.ts';
import CodeText from '../../ui/CodeText.tsx';

/** Names the rewind in progress, with a button to cancel it. */
export default function CancelRewind({ rewinder }: { rewinder: Rewinder }) {
  const { value: progress } = rewinder.progress;
  if (progress === undefined) return null;
  return (
    <>
      <p class="q-timeline-to">
        <CodeText text={`Rewinding to ${progress.to}…`} />
      </p>
      <button type="button" onClick={() => rewinder.cancel()}>
        Cancel
      </button>
    </>
  );
}
