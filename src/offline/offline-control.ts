/* Saves, refreshes and removes the offline copy, and reports on it in the footer. */
import { readKept, type Kept } from './kept-mark.ts';
import { dropSite, fetchList, keepSite } from './kept-site.ts';

export class OfflineControl {
  readonly #labels: DOMStringMap;
  readonly #button: HTMLButtonElement;
  readonly #status: Element;

  constructor(root: HTMLElement) {
    this.#labels = root.dataset;
    this.#button = root.querySelector('button')!;
    this.#status = root.querySelector('[role=status]')!;
  }

  toggle(): Promise<void> {
    return readKept() === undefined ? this.#keep() : this.#drop();
  }

  async #keep(): Promise<void> {
    this.#button.disabled = true;
    try {
      const list = await fetchList();
      const megabytes = Math.ceil(list.bytes / 1_000_000);
      const kept = await keepSite(list, (share) => {
        this.#say(`Saved ${Math.floor(share * megabytes)} of ${megabytes} MB…`);
      });
      this.#show(kept);
    } catch (error) {
      const why = error instanceof Error ? error.message : String(error);
      this.#say(`Couldn’t save the course. ${why}`);
    }
    this.#button.disabled = false;
  }

  async #drop(): Promise<void> {
    await dropSite();
    this.#button.textContent = this.#labels['keep']!;
    this.#say('Offline copy removed. Your lab progress is still here.');
  }

  /** Updates the offline copy if the site has a newer build. */
  async renew(): Promise<void> {
    const kept = readKept();
    if (kept === undefined) return;
    this.#show(kept);
    try {
      const list = await fetchList();
      if (list.build !== kept.build) this.#show(await keepSite(list, () => undefined));
    } catch {
      this.#say(`You’re offline. This copy was saved on ${formatDay(kept)}.`);
      // On the 404 page, explain that the page may only be missing from the offline copy.
      document.querySelector('.without-network')?.removeAttribute('hidden');
    }
  }

  #show(kept: Kept): void {
    this.#button.textContent = this.#labels['drop']!;
    this.#say(`Saved for offline use on ${formatDay(kept)}.`);
  }

  #say(words: string): void {
    this.#status.textContent = words;
  }
}

function formatDay({ since }: Kept): string {
  return new Date(since).toLocaleDateString('en-GB', { dateStyle: 'long' });
}
