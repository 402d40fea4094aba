import type { Machine } from '../../labs/cluster/machine/index.ts';

const FOLDER = '/var/lib/etcd/member/wal';

/**
 * Incrementally reads a member's write-ahead log from its disk. It has its own parser, so it
 * doesn't depend on the code under test.
 */
export class WalReader {
  readonly #machine: Machine;
  #path = '';
  #offset = 0;
  #bootCount = 0;
  /** The raw WAL line of each entry, by log index. */
  entries: string[] = [];
  commit = 0;

  constructor(machine: Machine) {
    this.#machine = machine;
  }

  /** Reads any new records, and returns the lowest index that may have changed. */
  read(): number {
    const { disk, bootCount, files } = this.#machine;
    // A snapshot starts a new WAL file. The entries already read from the old one are kept.
    if (!disk.has(this.#path)) {
      this.#path = `${FOLDER}/${files.list(FOLDER)?.at(-1) ?? ''}`;
      this.#offset = 0;
    }
    const size = disk.size(this.#path);
    let fromIndex = Math.max(1, this.commit + 1);
    // A power loss may have truncated the file, and new records may have replaced its tail.
    if (bootCount !== this.#bootCount || size < this.#offset) {
      Object.assign(this, { entries: [], commit: 0 });
      this.#offset = 0;
      this.#bootCount = bootCount;
      fromIndex = 1;
    }
    if (size === this.#offset) return fromIndex;
    const text = disk.readFrom(this.#path, this.#offset);
    this.#offset = size;
    for (const line of text.split('\n')) {
      if (line.startsWith('{"entry"')) fromIndex = Math.min(fromIndex, this.#take(line));
      else if (line.startsWith('{"snapshot"')) this.#keepCommitted();
      else if (line.startsWith('{"state"')) this.commit = JSON.parse(line).state.commit;
    }
    return fromIndex;
  }

  /** Drops uncommitted entries, which a snapshot may replace with ones this log never had. */
  #keepCommitted(): void {
    this.entries.length = Math.min(this.entries.length, this.commit + 1);
  }

  #take(line: string): number {
    const { index } = JSON.parse(line).entry as { readonly index: number };
    this.entries.length = Math.min(this.entries.length, index);
    this.entries[index] = line;
    return index;
  }
}
