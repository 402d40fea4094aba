import type { Period } from './strip.ts';
import type { TimeScale } from './time-scale.ts';

/** The handle jumps to a moment that's this close to the pointer. */
const SNAP_PX = 4;
/** strips.css draws a span at least this wide. */
const SPAN_MIN_PX = 3;

/** What a pointer can land on. */
export interface Track {
  readonly scale: TimeScale;
  readonly momentsUs: readonly number[];
  /** The spans in which some strip shows a failure. */
  readonly failures: readonly Period[];
}

/** The time under a pointer, or undefined at the right end, which is the present. */
export function seekByPointer(track: Track, x: number, width: number): number | undefined {
  if (x >= width - SNAP_PX) return undefined;
  const { failures, momentsUs, scale } = track;
  const xOf = (atUs: number): number => scale.shareOf(atUs) * width;
  const distance = (atUs: number): number => Math.abs(xOf(atUs) - x);
  // A short failure's end is as near as its start, but shows a cluster that has recovered.
  const [{ fromUs, untilUs } = { fromUs: -Infinity, untilUs: Infinity }] = failures
    .filter((one) => x >= xOf(one.fromUs) - 1)
    .filter((one) => x <= Math.max(xOf(one.untilUs), xOf(one.fromUs) + SPAN_MIN_PX + 1))
    .sort((one, other) => one.untilUs - one.fromUs - (other.untilUs - other.fromUs));
  const [nearest = scale.timeAt(x / width)] = momentsUs
    .filter((atUs) => distance(atUs) <= SNAP_PX && atUs >= fromUs && atUs < untilUs)
    .sort((one, other) => distance(one) - distance(other));
  return Math.max(fromUs, Math.min(nearest, untilUs - 1));
}

/** Where a key moves the handle. Undefined is the present, and null is a key with another job. */
export function seekByKey(
  key: string,
  momentsUs: readonly number[],
  atUs = Infinity,
): number | undefined | null {
  if (key === 'ArrowLeft' || key === 'ArrowDown')
    return momentsUs.findLast((one) => one < atUs) ?? momentsUs[0];
  if (key === 'ArrowRight' || key === 'ArrowUp') return momentsUs.find((one) => one > atUs);
  if (key === 'Home') return momentsUs[0];
  return key === 'End' || (key === 'Escape' && atUs < Infinity) ? undefined : null;
}
