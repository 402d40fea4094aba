import { Condition, type Wait } from '../kernel/index.ts';
import type { Machine } from './machine.ts';

export interface JournalEntry {
  readonly atUs: number;
  /** The wall clock when the line was written. */
  readonly wallUs: number;
  /** The machine's boot number, starting at 1. */
  readonly boot: number;
  /** The unit, such as `etcd.service`, if the entry belongs to one. */
  readonly unit: string | undefined;
  /** The syslog identifier, such as `etcd` in `etcd[412]:`. */
  readonly identifier: string;
  readonly pid: number;
  readonly message: string;
  /** From 0 (emerg) to 7 (debug), if the program passed one to syslog. */
  readonly priority?: number | undefined;
}

/** The most entries that a machine's journal keeps. */
export const JOURNAL_CAPACITY = 10_000;

/** The systemd journal. It is persistent, so entries survive a reboot. */
export class Journal {
  readonly #machine: Machine;
  readonly #entries: JournalEntry[] = [];
  readonly #changed = new Condition();
  /** The total number of old entries discarded. */
  #dropped = 0;

  constructor(machine: Machine) {
    this.#machine = machine;
  }

  /**
   * The index that the next entry will get. Indexes start at 0 and keep counting across reboots.
   */
  get end(): number {
    return this.#dropped + this.#entries.length;
  }

  /** Wakes when a line was added. */
  get changed(): Wait<void> {
    return this.#changed.changed;
  }

  /** The boot ID, as 32 hex digits. */
  bootId(boot: number): string {
    const { kernel, name } = this.#machine;
    return kernel.random.fork(`${name}/boot id/${boot}`).hex(32);
  }

  write(entry: Omit<JournalEntry, 'atUs' | 'wallUs' | 'boot'>): void {
    const { bootCount, kernel } = this.#machine;
    this.#entries.push({ ...entry, atUs: kernel.nowUs, wallUs: kernel.wallUs, boot: bootCount });
    if (this.#entries.length > JOURNAL_CAPACITY) {
      this.#dropped += this.#entries.splice(0, JOURNAL_CAPACITY / 10).length;
    }
    this.#changed.notify();
  }

  /** Entries from number `since` on, oldest first. */
  since(since = 0): readonly JournalEntry[] {
    return this.#entries.slice(Math.max(0, since - this.#dropped));
  }
}
