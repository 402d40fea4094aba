/*
 * Whether a stepper shows one step at a time, or the whole chapter. FrameHead.astro applies the
 * stored choice before the first paint, by setting `data-paged` on the root element.
 */
import { writeStoredJson } from '../../storage/stored.ts';

const KEY = 'quorate:reading-mode:1';

export function isPaged(): boolean {
  return document.documentElement.hasAttribute('data-paged');
}

export function switchReadingMode(): void {
  const isNowPaged = document.documentElement.toggleAttribute('data-paged');
  writeStoredJson(KEY, isNowPaged ? undefined : 'one-page');
}
