/**
 * Updates the values that a reader copied into commands and files, such as pod names, when a lab is
 * replayed on a build that generates different ones.
 *
 * While a lab runs, reference-finder.ts records where the reader saw each generated value: which
 * command printed it, and on what line. The replay looks at the same place in the new output, and
 * types the value that it finds there. For a format 1 value without a reference, value-guesser.ts
 * makes a guess.
 *
 * This file has the replay code, which is loaded on demand. Values that are reproduced instead of
 * replaced are in labs/cluster/kernel/decisions.ts.
 */
import type { Cluster } from '../../../topology/cluster.ts';
import type { Input, RecordedInput, ValueReference } from '../../protocol/protocol.ts';
import type { ReferenceFinder } from './reference-finder.ts';
import { valueAt } from './shown-values.ts';
import { KeyEdits, listTypedLines, type Position } from './typed-lines.ts';
import { ValueGuesser } from './value-guesser.ts';
import { findTypedValues, type TypedValue } from './value-kinds.ts';

interface Use {
  readonly value: TypedValue;
  readonly reference: ValueReference;
  readonly positions: readonly Position[];
}

export class ValueReplacer {
  /** Maps each value that the reader typed to the different value that this run uses instead. */
  readonly replacements = new Map<string, string>();
  readonly #finder: ReferenceFinder;
  readonly #guesser: ValueGuesser | undefined;
  readonly #edits = new KeyEdits();
  /**
   * The places where referenced values were typed, keyed by the index of the input they start in.
   */
  readonly #uses = new Map<number, Use[]>();
  readonly #resolved = new Map<ValueReference, string>();
  /** Each input's index in the new record, which leaves out faults on hosts that are gone. */
  readonly #newIndexes = new Map<number, number>();

  /** @param guessFrom The cluster to guess values from, if its generated names depend on timing. */
  constructor(inputs: readonly RecordedInput[], finder: ReferenceFinder, guessFrom?: Cluster) {
    this.#finder = finder;
    const lines = listTypedLines(inputs);
    const references = new Map<string, ValueReference>();
    for (const { end, positions, text } of lines) {
      for (const reference of inputs[end]?.references ?? [])
        references.set(reference.text, reference);
      for (const value of findTypedValues(text)) {
        const reference = references.get(value.text);
        if (reference === undefined) continue;
        const own = positions.slice(value.offset, value.offset + value.text.length);
        const start = own[0]!.input;
        if (!this.#uses.has(start)) this.#uses.set(start, []);
        this.#uses.get(start)!.push({ value, reference, positions: own });
      }
    }
    this.#guesser =
      guessFrom && new ValueGuesser(guessFrom, lines, new Set(references.keys()), this.#edits);
  }

  /** Maps each value that the reader typed to the guess that replaced it. */
  get guesses(): ReadonlyMap<string, string> {
    return this.#guesser?.guesses ?? new Map();
  }

  /**
   * Returns an input with its copied values replaced. Call it for each input in order, once the lab
   * has run up to that input's time.
   */
  rewrite(input: Input, index: number, newIndex: number): Input {
    this.#newIndexes.set(index, newIndex);
    for (const { positions, reference, value } of this.#uses.get(index) ?? []) {
      const text =
        this.#resolved.get(reference) ??
        valueAt(this.#sourceOf(reference, input), value, reference);
      if (text === undefined) continue;
      this.#resolved.set(reference, text);
      if (text === value.text) continue;
      this.replacements.set(value.text, text);
      this.#edits.replace(positions, text);
    }
    this.#guesser?.guessAt(input, index);
    return this.#edits.apply(input, index);
  }

  #sourceOf({ output }: ValueReference, input: Input): string {
    const { history, readFile } = this.#finder;
    if (output)
      return history.find(output.terminal, this.#newIndexes.get(output.input) ?? -1)?.text ?? '';
    return (input.type === 'write-file' && readFile(input.machine, input.path)) || '';
  }
}
