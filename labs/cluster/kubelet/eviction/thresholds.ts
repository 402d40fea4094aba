import { milliValueOf } from '../../api/index.ts';
import { parseDuration } from '../../flags/index.ts';
import type { KubeletConfiguration } from '../config/configuration.ts';

export type Resource = 'memory' | 'ephemeral-storage';
export type PressureCondition = 'MemoryPressure' | 'DiskPressure';

export interface Threshold {
  readonly signal: string;
  readonly resource: Resource;
  /** A quantity or a percentage, such as `100Mi` or `10%`. */
  readonly value: string;
  readonly minimumReclaim: string;
  /** How long the threshold must be exceeded before pods are evicted. 0 for a hard threshold. */
  readonly graceUs: number;
}

/** Amounts are in bytes. */
export type Observations = Readonly<
  Record<Resource, { readonly available: number; readonly capacity: number }>
>;

/** Source: pkg/kubelet/eviction/defaults_linux.go, without the inode signals */
const defaultHard = {
  'memory.available': '100Mi',
  'nodefs.available': '10%',
  'imagefs.available': '15%',
};

/**
 * The simulated eviction signals and their resources, in the order they're handled. `nodefs` and
 * `imagefs` are the same disk here.
 */
export const signalResources: Readonly<Record<string, Resource>> = {
  'memory.available': 'memory',
  'nodefs.available': 'ephemeral-storage',
  'imagefs.available': 'ephemeral-storage',
};

/**
 * Reads the eviction thresholds. Setting any `evictionHard` threshold discards all the default
 * ones, unless `mergeDefaultEvictionSettings` is true.
 */
export function thresholdsOf(config: KubeletConfiguration): Threshold[] {
  const { evictionHard = defaultHard, evictionSoft, mergeDefaultEvictionSettings } = config;
  const hard: Readonly<Record<string, string>> = {
    ...(mergeDefaultEvictionSettings && defaultHard),
    ...evictionHard,
  };
  return Object.entries(signalResources).flatMap(([signal, resource]) => {
    const minimumReclaim = config.evictionMinimumReclaim?.[signal] ?? '0';
    const softGraceUs = parseDuration(config.evictionSoftGracePeriod?.[signal] ?? '') ?? 0;
    return [
      { signal, resource, minimumReclaim, value: hard[signal] ?? '0%', graceUs: 0 },
      {
        signal,
        resource,
        minimumReclaim,
        value: evictionSoft?.[signal] ?? '0%',
        graceUs: softGraceUs,
      },
    ].filter(({ value }) => value !== '0%' && value !== '100%');
  });
}

/**
 * Converts a quantity or a percentage of `capacity` to bytes. Percentages are rounded to a 32-bit
 * float, as upstream does, so that the byte counts in messages match the real kubelet's.
 */
export function bytesOf(value: string, capacity: number): number {
  if (!value.endsWith('%')) return Math.ceil(milliValueOf(value) / 1_000);
  return Math.floor(capacity * Math.fround(Number(value.slice(0, -1)) / 100));
}

/**
 * Tracks which thresholds are met, and the node conditions that follow from them.
 *
 * Source: pkg/kubelet/eviction/eviction_manager.go `synchronize`
 */
export class PressureTracker {
  conditions: readonly PressureCondition[] = [];
  readonly #thresholds: readonly Threshold[];
  readonly #transitionUs: number;
  readonly #firstMetUs = new Map<Threshold, number>();
  readonly #lastSeenUs = new Map<PressureCondition, number>();
  #due: readonly Threshold[] = [];

  constructor(thresholds: readonly Threshold[], transitionUs: number) {
    this.#thresholds = thresholds;
    this.#transitionUs = transitionUs;
  }

  /** Returns the thresholds that have been met for their whole grace period. */
  observe(observations: Observations, nowUs: number): readonly Threshold[] {
    for (const threshold of this.#thresholds) {
      const { minimumReclaim, resource, value } = threshold;
      const { available, capacity } = observations[resource];
      const extra = this.#due.includes(threshold) ? bytesOf(minimumReclaim, capacity) : 0;
      if (available >= bytesOf(value, capacity) + extra) {
        this.#firstMetUs.delete(threshold);
        continue;
      }
      if (!this.#firstMetUs.has(threshold)) this.#firstMetUs.set(threshold, nowUs);
      this.#lastSeenUs.set(resource === 'memory' ? 'MemoryPressure' : 'DiskPressure', nowUs);
    }
    this.conditions = [...this.#lastSeenUs]
      .filter(([, seenUs]) => nowUs - seenUs < this.#transitionUs)
      .map(([condition]) => condition);
    this.#due = this.#thresholds.filter(
      (threshold) => nowUs - (this.#firstMetUs.get(threshold) ?? Infinity) >= threshold.graceUs,
    );
    return this.#due;
  }
}
