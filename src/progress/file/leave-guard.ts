import { unsavedValues, type UnsavedWork } from '../../storage/stored.ts';

/** Tracks whether closing the page would lose work that is neither stored nor downloaded. */
export class LeaveGuard {
  #isProgressExported = true;
  readonly #refused = new Map<string, UnsavedWork>();
  /**
   * The revision of each piece of work that was downloaded since the last failed write, by label.
   */
  readonly #downloaded = new Map<string, unknown>();

  get wouldLoseWork(): boolean {
    if (!this.#isProgressExported && unsavedValues.size > 0) return true;
    return [...this.#refused.values()].some((work) => {
      const revision = work.getRevision();
      return revision !== undefined && revision !== this.#downloaded.get(work.label);
    });
  }

  /**
   * Records that the browser refused a write. Without `work`, the lost value is course progress.
   */
  markRefused(work?: UnsavedWork): void {
    if (work === undefined) {
      this.#isProgressExported = false;
      return;
    }
    this.#refused.set(work.label, work);
    this.#downloaded.delete(work.label);
  }

  markExported(work?: UnsavedWork): void {
    if (work === undefined) this.#isProgressExported = true;
    else this.#downloaded.set(work.label, work.getRevision());
  }
}
