import { useAnnounced } from '../use-announced.ts';
import { LEVEL_NAMES, levelAt, type Strip } from './strip.ts';

/** Tells a screen reader how a real client's requests are doing now, and when that changes. */
export default function SpokenLevel({ isMuted, strip }: { strip: Strip; isMuted?: boolean }) {
  const level = levelAt(strip, Infinity);
  const spoken = useAnnounced<HTMLElement>('cluster', {
    isMuted: isMuted || !level,
    topic: strip.name,
  });
  return (
    <span class="sr-only" ref={spoken}>
      {`${strip.name} requests: ${level ? LEVEL_NAMES[level] : 'No data'}. `}
    </span>
  );
}
