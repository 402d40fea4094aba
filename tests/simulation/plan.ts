import { MILLISECOND } from '../../labs/cluster/kernel/index.ts';
import type { FaultInjector } from './simulation.ts';

/** A scripted fault scenario. It yields how long to wait, in microseconds of virtual time. */
export type Plan = Generator<number, void>;

interface Timed {
  readonly nowUs: number;
}

/** Injects faults from a script, for scenarios that random faults would almost never produce. */
export function followPlan<C extends Timed>(make: (cluster: C) => Plan) {
  return (cluster: C): FaultInjector => {
    const plan = make(cluster);
    let nextAtUs = cluster.nowUs;
    return {
      get nextAtUs() {
        return nextAtUs;
      },
      act() {
        const step = plan.next();
        nextAtUs = step.done ? Infinity : cluster.nowUs + step.value;
      },
    };
  };
}

/**
 * Polls a condition every millisecond until it holds.
 * @throws On timeout.
 */
export function* until(
  cluster: Timed,
  what: string,
  condition: () => boolean,
  timeoutUs: number,
): Plan {
  const untilUs = cluster.nowUs + timeoutUs;
  while (!condition()) {
    if (cluster.nowUs >= untilUs) throw new Error(`the plan timed out waiting for ${what}`);
    yield MILLISECOND;
  }
}
