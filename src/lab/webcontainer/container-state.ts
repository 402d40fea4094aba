import type { Failure } from '../lab-failure.ts';

/** Where a lab runs, and how far it is on its way elsewhere. */
export type ContainerState =
  | { readonly kind: 'off' | 'loading' | 'booting' | 'moving' | 'on' | 'returning' }
  /** Still booting after ten seconds. */
  | { readonly kind: 'slow'; readonly failure: Failure; readonly cancel: () => void }
  /** The lab runs in the page, as before. */
  | { readonly kind: 'failed'; readonly failure: Failure };
