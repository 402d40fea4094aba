import { MINUTE } from '../../kernel/index.ts';

const CHANGES_MAX = 1_024;
const BYTES_MAX = 8 * 1_048_576;
/** Older changes are dropped. Otherwise a rarely changed kind's history would grow for days. */
const AGE_MAX_US = 60 * MINUTE;
/** This many changes are kept regardless of age. */
const CHANGES_MIN = 16;

/** The recent changes to one kind, for watches that start at an older revision. */
export class WatchHistory<T> {
  readonly #entries: { readonly change: T; readonly bytes: number; readonly atUs: number }[] = [];
  #bytes = 0;
  #hasDropped = false;

  /** Oldest first. */
  get changes(): T[] {
    return this.#entries.map(({ change }) => change);
  }

  get hasDropped(): boolean {
    return this.#hasDropped;
  }

  add(change: T, bytes: number, atUs: number): void {
    const entries = this.#entries;
    entries.push({ change, bytes, atUs });
    this.#bytes += bytes;
    if (entries.length > CHANGES_MAX) this.#drop(CHANGES_MAX / 4);
    while (entries.length > 1 && this.#bytes > BYTES_MAX) this.#drop(1);
    while (entries.length > CHANGES_MIN && atUs - entries[0]!.atUs > AGE_MAX_US) this.#drop(1);
  }

  #drop(count: number): void {
    for (const { bytes } of this.#entries.splice(0, count)) this.#bytes -= bytes;
    this.#hasDropped = true;
  }
}
