import type { Failure } from '../session/lab-failure.ts';

/** The status of a lab's move to or from a WebContainer. */
export type ContainerState =
  | { readonly kind: 'off' | 'loading' | 'booting' | 'moving' | 'on' | 'returning' }
  /** Still booting after ten seconds. */
  | { readonly kind: 'slow'; readonly failure: Failure; readonly cancel: () => void }
  /** The lab is running in the page instead. */
  | { readonly kind: 'failed'; readonly failure: Failure };

export const unloaded: Failure = {
  what: 'The WebContainer’s files couldn’t be loaded from this site.',
  advice: 'Check your connection, then reload the page.',
  needsReload: true,
};
