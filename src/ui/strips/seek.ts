import type { TimeScale } from './time-scale.ts';

/** The handle jumps to a moment that's this close to the pointer. */
const SNAP_PX = 4;

/** The time under a pointer, or undefined at the right end, which is the present. */
export function seekByPointer(
  scale: TimeScale,
  momentsUs: readonly number[],
  x: number,
  width: number,
): number | undefined {
  if (x >= width - SNAP_PX) return undefined;
  const distance = (atUs: number): number => Math.abs(scale.shareOf(atUs) * width - x);
  const near = momentsUs.filter((atUs) => distance(atUs) <= SNAP_PX);
  return near.sort((one, other) => distance(one) - distance(other))[0] ?? scale.timeAt(x / width);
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
