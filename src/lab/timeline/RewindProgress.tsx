import type { Rewinder } from './rewinder.ts';
import CodeText from '../widgets/CodeText.tsx';

/** Shows the progress of a rewind, with a button to cancel it. */
export default function RewindProgress({ rewinder }: { rewinder: Rewinder }) {
  const { value: progress } = rewinder.progress;
  if (progress === undefined) return null;
  return (
    <>
      <p class="q-timeline-to" role="status">
        <CodeText text={`Restoring the lab to ${progress.to}…`} />
      </p>
      <progress max={1} value={progress.share} aria-label="Replay progress" />
      <button type="button" onClick={() => rewinder.cancel()}>
        Cancel
      </button>
    </>
  );
}
