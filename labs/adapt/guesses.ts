/* Records each decision that the adapter makes, and lets the author's choice replace it. */

export interface Guess {
  /** The key for this guess in `choices`. It doesn't depend on the other choices. */
  readonly id: string;
  /** In the file that was given, counted from 1. */
  readonly line: number;
  readonly kind:
    'value' | 'host' | 'output' | 'command' | 'prompt' | 'manual' | 'tab' | 'setup' | 'wait';
  /** The runbook's text that the guess is about, such as a placeholder or a command. */
  readonly subject: string;
  /** A full sentence. */
  readonly reason: string;
  /** The `value` of one of the options, unless `isFreeText` is set. */
  readonly chosen: string;
  readonly options: readonly { readonly value: string; readonly label: string }[];
  readonly isFreeText?: true;
}

export class Guesses {
  readonly #made = new Map<string, Guess>();
  readonly #choices: ReadonlyMap<string, string>;

  constructor(choices: Readonly<Record<string, string>>) {
    this.#choices = new Map(Object.entries(choices));
  }

  /** Returns the author's choice, if it's still an option, or else the guess's own. */
  decide(guess: Guess): string {
    const choice = this.#choices.get(guess.id);
    const isValid = guess.isFreeText || guess.options.some(({ value }) => value === choice);
    const chosen = isValid ? (choice ?? guess.chosen) : guess.chosen;
    if (!this.#made.has(guess.id)) this.#made.set(guess.id, { ...guess, chosen });
    return chosen;
  }

  /** For a guess that is either right or wrong. `yes` and `no` label the two options. */
  confirm(guess: Omit<Guess, 'chosen' | 'options'>, yes: string, no: string): boolean {
    const options = [
      { value: 'yes', label: yes },
      { value: 'no', label: no },
    ];
    return this.decide({ ...guess, chosen: 'yes', options }) === 'yes';
  }

  /** Drops a guess that turned out to have no effect, unless the author has answered it. */
  withdraw(id: string): void {
    if (!this.#choices.has(id)) this.#made.delete(id);
  }

  list(): Guess[] {
    return [...this.#made.values()].sort((one, other) => one.line - other.line);
  }
}

export function toOptions(values: readonly string[]): Guess['options'] {
  return [...new Set(values)].map((value) => ({ value, label: value }));
}
