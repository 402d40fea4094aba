import { MIB, SECOND, sleep, type Process, type Task } from '../kernel/index.ts';

/** Every host has 4 GiB, less what the Linux kernel reserves. In bytes. */
export const MEMORY_TOTAL = 4_027_484 * 1_024;
/** A fixed number of bytes for the OS, the daemons and idle containers. */
const SYSTEM_USED = 412 * MIB;
/** The bytes that Linux always keeps free (`vm.min_free_kbytes`). */
const MIN_FREE = 44 * MIB;
const ROOM = MEMORY_TOTAL - SYSTEM_USED - MIN_FREE;

/** How long a host thrashes before the OOM killer acts. The kubelet can evict a pod meanwhile. */
const THRASHING_US = 30 * SECOND;

/** A container, as the OOM killer sees it. */
export interface OomTarget {
  killForMemory(): void;
}

/**
 * A host's memory, in bytes. When containers ask for more than is available, they share what's left
 * until the OOM killer kills the largest. `oom_score_adj` isn't modelled.
 */
export class Memory {
  readonly total = MEMORY_TOTAL;
  readonly #demands = new Map<OomTarget, number>();

  get available(): number {
    return this.total - SYSTEM_USED - Math.min(this.#demand, ROOM);
  }

  get #demand(): number {
    let sum = 0;
    for (const bytes of this.#demands.values()) sum += bytes;
    return sum;
  }

  /**
   * The bytes that a container actually holds, which is less than it asked for if memory is short.
   */
  residentOf(user: OomTarget): number {
    const bytes = this.#demands.get(user) ?? 0;
    return this.#demand <= ROOM ? bytes : Math.floor((bytes / this.#demand) * ROOM);
  }

  /** Charges a container for memory until the process that asked for it exits. */
  take(user: OomTarget, process: Process, bytes: number): void {
    // Cap the request at the host's total memory, so that a huge value can't make the sums inexact.
    const capped = Math.min(bytes, this.total);
    this.#add(user, capped);
    process.hold({ release: () => this.#add(user, -capped) });
    if (this.#demand > ROOM) process.go(this.#thrash());
  }

  #add(user: OomTarget, bytes: number): void {
    const sum = (this.#demands.get(user) ?? 0) + bytes;
    if (sum > 0) this.#demands.set(user, sum);
    else this.#demands.delete(user);
  }

  *#thrash(): Task<void> {
    while (this.#demand > ROOM) {
      yield* sleep(THRASHING_US);
      if (this.#demand > ROOM)
        [...this.#demands].sort((a, b) => b[1] - a[1])[0]![0].killForMemory();
    }
  }
}
