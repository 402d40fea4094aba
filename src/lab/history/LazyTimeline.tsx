import { rewinderOf } from '../timeline/rewinder.ts';
import type { LabSession } from '../session/lab-session.ts';
import type { Relay } from '../session/relay.ts';
import { useLoaded } from '../../ui/use-loaded.ts';

interface Props {
  session: LabSession;
  relay: Relay;
}

/** Reserves space for the timeline while it loads. */
export default function LazyTimeline({ session, relay }: Props) {
  const isWanted = session.boot.value === 'ready';
  const loaded = useLoaded('The timeline', () => import('./Timeline.tsx'), { isWanted });
  // The lab still works if the timeline fails to load.
  return (
    <div class="q-timeline">
      {typeof loaded === 'object' && (
        <loaded.default session={session} rewinder={rewinderOf(session, relay)} />
      )}
    </div>
  );
}
