/*
 * Full-width mode. It sets `data-lab-wide` on the root element, and the stylesheets then hide the
 * text and the sidebar, including from the keyboard and screen readers.
 */
import { effect, signal } from '@preact/signals';
import { embedding } from '../../../ui/embedding.ts';

export const isWide = signal(typeof document === 'object' && embedding() === 'lab');

/** The scroll position to restore when the text is shown again. */
let scrolledTo = 0;

if (typeof document === 'object') {
  effect(() => {
    const root = document.documentElement;
    if (isWide.value === root.hasAttribute('data-lab-wide')) return;
    if (isWide.value) scrolledTo = window.scrollY;
    root.toggleAttribute('data-lab-wide', isWide.value);
    window.scrollTo({ top: isWide.value ? 0 : scrolledTo, behavior: 'instant' });
  });
  // A link to the top of the text has to make the text visible first.
  document.addEventListener('click', (event) => {
    const link = (event.target as Element).closest('a[href="#_top"]');
    if (link !== null) isWide.value = false;
  });
}
