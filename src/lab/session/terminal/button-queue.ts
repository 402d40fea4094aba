import { signal } from '@preact/signals';

interface Entry {
  /** In backticks if it's a command. */
  readonly name: string;
  readonly cancel: () => void;
}

/** The commands and faults from buttons that haven't started yet, so the reader can cancel them. */
export class ButtonQueue {
  readonly entries = signal<readonly Entry[]>([]);

  /** Returns a function to call when the entry starts. */
  add(name: string, cancel: () => void): () => void {
    const entry = { name, cancel };
    this.entries.value = [...this.entries.peek(), entry];
    return () => (this.entries.value = this.entries.peek().filter((other) => other !== entry));
  }

  clear(): void {
    const entries = this.entries.peek();
    this.forget();
    for (const { cancel } of entries) cancel();
  }

  /** Empties the queue without cancelling its entries. Call when the lab restarts. */
  forget(): void {
    this.entries.value = [];
  }
}
