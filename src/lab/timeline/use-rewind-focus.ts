import type { RefObject } from 'preact';
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';
import type { Rewinder } from './rewinder.ts';

/**
 * Moves the focus to Cancel when a rewind replaces the button that started it.
 *
 * @returns a ref for the element that contains the timeline's buttons
 */
export function useRewindFocus(rewinder: Rewinder): RefObject<HTMLDivElement> {
  const parts = useRef<HTMLDivElement>(null);
  const hadFocus = useRef(false);
  // Check the focus synchronously, because the next render removes the button.
  useEffect(
    () =>
      rewinder.progress.subscribe(() => {
        hadFocus.current = parts.current?.contains(document.activeElement) === true;
      }),
    [rewinder],
  );
  const isRewinding = rewinder.progress.value !== undefined;
  useLayoutEffect(() => {
    if (!isRewinding || !hadFocus.current) return;
    const buttons = parts.current?.querySelectorAll<HTMLElement>('button:not([tabindex="-1"])');
    [...(buttons ?? [])].at(-1)?.focus({ preventScroll: true });
  }, [isRewinding]);
  return parts;
}
