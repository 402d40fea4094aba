import { useSignal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import type { Traffic } from '../../../../labs/host/protocol/protocol.ts';
import type { LabSession } from '../../session/lab-session.ts';
import { prefersReducedMotion } from '../../../ui/motion.ts';

/**
 * Counts each link's messages in the last second, for readers who prefer reduced motion.
 *
 * @returns the counts by link key, or undefined if messages are animated instead
 */
export function useCounts(session: LabSession): ReadonlyMap<string, number> | undefined {
  const counts = useSignal<ReadonlyMap<string, number>>(new Map());
  const isMotionReduced = prefersReducedMotion.value;
  useEffect(() => {
    if (!isMotionReduced) return undefined;
    let counting = new Map<string, number>();
    const count = (traffic: readonly Traffic[]): void => {
      for (const { from, to } of traffic) {
        for (const key of [`${from}~${to}`, `${to}~${from}`]) {
          counting.set(key, (counting.get(key) ?? 0) + 1);
        }
      }
    };
    const timer = setInterval(() => {
      counts.value = counting;
      counting = new Map();
    }, 1_000);
    session.onTraffic.add(count);
    return () => {
      clearInterval(timer);
      session.onTraffic.delete(count);
    };
  }, [session, isMotionReduced]);
  return isMotionReduced ? counts.value : undefined;
}
