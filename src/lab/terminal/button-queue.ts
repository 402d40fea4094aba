import { signal } from '@preact/signals';

interface Entry {
  /** In backticks if it's a command. */
  readonly name: string;
  readonly cancel: () => void;
}

/** Lists what buttons have asked for that hasn't started, so that the reader can call it off. */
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

  /** For a new run of the lab, which has none of the old one's waiting commands. */
  forget(): void {
    this.entries.value = [];
  }
}
