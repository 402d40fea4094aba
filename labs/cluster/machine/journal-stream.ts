import { charge, Stream, type StreamError, type Task } from '../kernel/index.ts';
import type { Journal } from './journal.ts';

/** journald's `LineMax`, in characters. Longer unterminated output is flushed as its own entry. */
const LINE_MAX = 49_152;

/** A service's stdout and stderr. Each line becomes a journal entry. */
export class JournalStream extends Stream {
  readonly #journal: Journal;
  readonly #unit: string;
  readonly #identifier: string;
  /** The PID recorded with each line. The caller sets it after spawning the process. */
  pid = 0;
  #partial = '';

  constructor(journal: Journal, unit: string, identifier: string) {
    super();
    this.#journal = journal;
    this.#unit = unit;
    this.#identifier = identifier;
  }

  /** Creates a separate stream for a child process, so its lines can carry its own PID. */
  forChild(): JournalStream {
    return new JournalStream(this.#journal, this.#unit, this.#identifier);
  }

  override *write(text: string): Task<StreamError | undefined> {
    const lines = (this.#partial + text).split('\n');
    this.#partial = lines.pop()!;
    charge(lines.length);
    for (const line of lines) this.#write(line);
    if (this.#partial.length >= LINE_MAX) this.closed();
    return undefined;
  }

  protected override closed(): void {
    if (this.#partial !== '') this.#write(this.#partial);
    this.#partial = '';
  }

  #write(message: string): void {
    const { pid } = this;
    this.#journal.write({ unit: this.#unit, identifier: this.#identifier, pid, message });
  }
}
