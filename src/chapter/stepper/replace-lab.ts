/* Changes a chapter's cluster without loading another document. */
import { pageLab } from '../../lab/loader.ts';
import { decided } from '../../lab/session/opening/page-opening.ts';
import { labOf, urlOf } from './pages.ts';

export const labSwitch: {
  /** Opens the page's cluster in this document. The stepper reloads unless it returns true. */
  inPlace?: ((page: HTMLElement) => boolean) | undefined;
} = {};

/** Only a reload ends a WebContainer. */
export function usesContainer(): boolean {
  return Boolean(document.querySelector('.q-container')?.textContent);
}

/** Closes the lab, and starts to open the one that `page` needs. */
export function replaceLab(page: HTMLElement): void {
  const root = document.querySelector<HTMLElement>('.q-lab')!;
  pageLab.close!();
  history.pushState({ isTurned: true }, '', urlOf(page));
  root.dataset['lesson'] = labOf(page);
  root.dataset['profile'] = decided.quorateOpening.outline.profiles[labOf(page)!];
  // The lab's element shows a failure.
  pageLab.open!().catch(() => undefined);
}
