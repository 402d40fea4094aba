import '../../lab/history/history.css';
import { formatOffset } from '../../../labs/host/protocol/debrief.ts';
import type { GuideProps } from './Guide.tsx';

/** Says that a diagram shows the past, by the debrief's clock. */
export default function PastNote({ play, session }: GuideProps) {
  const atUs = session.history.lookBackUs.value;
  if (atUs === undefined) return null;
  const returnToNow = (): void => {
    const handle = document.querySelector<HTMLElement>('.q-debrief-strips [role=slider]');
    handle?.focus({ preventScroll: true });
    session.lookBack(undefined);
  };
  return (
    <div class="q-look-back">
      <strong>Looking back at {formatOffset(atUs, play.brief.value?.pagedUs ?? 0)}</strong>
      <button type="button" class="q-primary" onClick={returnToNow}>
        Back to now
      </button>
    </div>
  );
}
