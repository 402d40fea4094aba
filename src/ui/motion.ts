import { signal } from '@preact/signals';

/** Tracks the `prefers-reduced-motion` setting. */
export const prefersReducedMotion = signal(false);

if (typeof matchMedia === 'function') {
  const query = matchMedia('(prefers-reduced-motion: reduce)');
  const read = (): void => {
    prefersReducedMotion.value = query.matches;
  };
  query.addEventListener('change', read);
  read();
}
