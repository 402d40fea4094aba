import { prefersReducedMotion } from '../../ui/motion.ts';

/** How far a move has played, on its way to its result. */
export interface Progress {
  readonly elapsedMs: number;
  readonly totalMs: number;
}

/** Fills a bar along the button's edge, so that a reader knows that the result is still to come. */
export function showProgress(button: HTMLElement, progress: Progress, rate: number): void {
  const { elapsedMs, totalMs } = progress;
  for (const animation of button.getAnimations()) animation.cancel();
  const isPending = elapsedMs < totalMs;
  button.style.backgroundSize = isPending ? `${(100 * elapsedMs) / totalMs}% 4px` : '';
  if (isPending && rate > 0 && !prefersReducedMotion.value)
    button.animate({ backgroundSize: '100% 4px' }, (totalMs - elapsedMs) / rate);
}
