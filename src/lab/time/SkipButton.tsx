import type { LabSession } from '../session/lab-session.ts';

export default function SkipButton({ session, seconds }: { session: LabSession; seconds: number }) {
  return (
    <button type="button" disabled={!session.isReady.value} onClick={() => session.skip(seconds)}>
      Skip {seconds % 60 === 0 ? `${seconds / 60} min` : `${seconds} s`}
    </button>
  );
}
