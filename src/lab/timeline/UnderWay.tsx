import type { Rewinder } from './rewinder.ts';
import CodeText from '../widgets/CodeText.tsx';

/** Shows the progress of a rewind, with a button to cancel it. */
export default function UnderWay({ traveller }: { traveller: Rewinder }) {
  const { value: underWay } = traveller.underWay;
  if (underWay === undefined) return null;
  return (
    <>
      <p class="q-timeline-to" role="status">
        <CodeText text={`Restoring the lab to ${underWay.to}…`} />
      </p>
      <progress max={1} value={underWay.share} aria-label="Replay progress" />
      <button type="button" onClick={() => traveller.cancel()}>
        Cancel
      </button>
    </>
  );
}
