/** A lab counts as quiet this long after its last change, input or output. */
const QUIET_AFTER_MS = 3_000;

/** Tells whether a lab is quiet, so that it can run in fewer slices and be read less often. */
export class Activity {
  readonly #now: () => number;
  readonly #openViews = new Set<string>();
  #activeMs: number;
  #fingerprint: string | undefined;

  /** @param now The host's real clock, in milliseconds. */
  constructor(now: () => number) {
    this.#now = now;
    this.#activeMs = now();
  }

  get isQuiet(): boolean {
    return this.#openViews.size === 0 && this.#now() - this.#activeMs >= QUIET_AFTER_MS;
  }

  note(): void {
    this.#activeMs = this.#now();
  }

  /** @param fingerprint From a `ChangeDetector`. */
  compare(fingerprint: string | undefined): void {
    if (fingerprint !== this.#fingerprint) this.note();
    this.#fingerprint = fingerprint;
  }

  /** These views show routine traffic, so a lab isn't quiet while one is open. */
  setOpen(view: 'requests' | 'inside', isOpen: boolean): void {
    if (isOpen) this.#openViews.add(view);
    else this.#openViews.delete(view);
  }
}
