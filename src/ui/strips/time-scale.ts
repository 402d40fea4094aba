import type { Period } from './strip.ts';

/** A longer wait gets no more room than this one. */
const WAIT_MAX_US = 300_000_000;

export interface TimeScale {
  /** From 0 to 1. */
  shareOf(atUs: number): number;
  timeAt(share: number): number;
}

/**
 * Each gap between two moments is as wide as the square root of its length, so that a ten-second
 * blip stays visible beside a five-minute wait, and the wait still looks longer.
 */
export function scaleTime({ fromUs, untilUs }: Period, momentsUs: readonly number[]): TimeScale {
  const inside = momentsUs.filter((atUs) => atUs > fromUs && atUs < untilUs);
  const times = [fromUs, ...new Set(inside), Math.max(untilUs, fromUs + 1)];
  let total = 0;
  const shares = times
    .map((atUs, at) => (total += Math.sqrt(Math.min(WAIT_MAX_US, atUs - (times[at - 1] ?? atUs)))))
    .map((sum) => sum / total);
  return {
    shareOf: (atUs) => interpolate(times, shares, atUs),
    timeAt: (share) => Math.round(interpolate(shares, times, share)),
  };
}

function interpolate(from: readonly number[], to: readonly number[], value: number): number {
  const next = from.findIndex((one) => one >= value);
  if (next <= 0) return to.at(next)!;
  const part = (value - from[next - 1]!) / (from[next]! - from[next - 1]!);
  return to[next - 1]! + part * (to[next]! - to[next - 1]!);
}
