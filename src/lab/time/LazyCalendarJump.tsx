import { useSignal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import type { LabSession } from '../session/lab-session.ts';
import type CalendarJump from './CalendarJump.tsx';

/**
 * Loads the calendar controls once a Kubernetes lab is ready. etcd-only labs have no certificates
 * to expire.
 */
export default function LazyCalendarJump({ session }: { session: LabSession }) {
  const row = useSignal<typeof CalendarJump | undefined>(undefined);
  const isWanted = session.boot.value === 'ready' && session.words.profile !== 'etcd';
  useEffect(() => {
    if (!isWanted) return;
    import('./CalendarJump.tsx').then(
      (module) => (row.value = module.default),
      // The rest of the menu works without it.
      () => undefined,
    );
  }, [isWanted]);
  const Row = row.value;
  return Row === undefined ? null : <Row session={session} />;
}
