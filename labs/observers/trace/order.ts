import type { TraceHop } from './trace-shape.ts';

/** The steps of each chain of effects, from cause to result. */
const chains = {
  start: ['claim', 'create', 'select', 'request', 'provision', 'bind-claim', 'bind', 'start'],
  stop: ['delete', 'stop'],
  endpoints: ['slice', 'proxy'],
} as const;

/** 'other' is any write outside those chains, such as creating or scaling a ReplicaSet. */
export type Stage = (typeof chains)[keyof typeof chains][number] | 'other';

/** A merged hop, with the times of its first and last messages. */
export interface TimedHop {
  readonly stage: Stage;
  readonly firstUs: number;
  readonly lastUs?: number;
  readonly hop: TraceHop;
}

/**
 * Sorts hops so that causes come before their effects. Sorting by time isn't enough, because each
 * hop merges messages for several pods, and so the hops overlap in time.
 */
export function inCausalOrder(effects: readonly TimedHop[]): TraceHop[] {
  const byTime = effects.toSorted((a, b) => a.firstUs - b.firstUs);
  const inStages = (stages: readonly Stage[]): TimedHop[] =>
    stages.flatMap((wanted) => byTime.filter(({ stage }) => stage === wanted));
  const startOf = (chain: readonly TimedHop[]): number =>
    Math.min(Number.MAX_VALUE, ...chain.map(({ firstUs }) => firstUs));
  // Pods stop and start in parallel, but the trace is easier to read if the two aren't interleaved.
  const podChains = [chains.stop, chains.start]
    .map(inStages)
    .sort((a, b) => startOf(a) - startOf(b));
  const lastPodWriteUs = Math.max(...inStages(['create', 'delete']).map((one) => one.lastUs ?? 0));
  const others = inStages(['other']);
  return [
    ...others.filter(({ firstUs }) => firstUs <= lastPodWriteUs),
    ...podChains.flat(),
    ...others.filter(({ firstUs }) => firstUs > lastPodWriteUs),
    ...inStages(chains.endpoints),
  ].map(({ hop }) => hop);
}
