import type { Decision } from '../../cluster/kernel/index.ts';
import {
  INPUTS_KEPT,
  type CommandResult,
  type Input,
  type RecordedInput,
  type ValueReference,
} from '../protocol/protocol.ts';

/**
 * Keys whose effect depends on when they're typed: those that end a line or trigger completion. All
 * other keys can be merged into one input.
 */
const CLOSING = /[\r\n\t\u0003\u0004]/;

/** Ctrl-E and plain text, which is how a page brings back a command from another cluster. */
// oxlint-disable-next-line no-control-regex
const RECALLED = /\x05([ -~]+)$/;

/**
 * Leaves out a recalled command that the next keys erase, because a shared link mustn't carry what
 * the reader only scrolled past. The line editor ends up in the same state without it.
 */
function joinKeys(before: string, keys: string): string {
  const length = keys.startsWith('\x7f') ? (RECALLED.exec(before)?.[1]!.length ?? 0) : 0;
  const isErased = length > 0 && keys.startsWith(`${'\x7f'.repeat(length)}\x05`);
  return isErased ? before.slice(0, -length) + keys.slice(length) : before + keys;
}

/** Recorded command lines are cut to this many characters, which is enough to recognize them. */
const LINE_LENGTH_MAX = 120;
/** One input can run many commands: a pasted script, or a program that feeds a shell. */
const RESULTS_PER_INPUT_MAX = 1_000;

/** Identifies the prompt that keys are typed at: see `ScreenTty`. */
export interface PromptId {
  readonly number: number;
  /** False over ssh, where each key is sent as a separate packet. */
  readonly isLocal: boolean;
}

/**
 * A run's inputs, oldest first. The keys of a line typed at a prompt are merged into one input,
 * timed at the last key.
 *
 * It holds at most `INPUTS_KEPT`. A longer run can be restored only up to that point.
 */
export class InputLog {
  readonly inputs: RecordedInput[] = [];
  /** The decisions made before the first input, which are stored in the seed. */
  readonly bootDecisions: Decision[] = [];
  /** The index of the first input that hasn't been reported. */
  #reportedCount = 0;
  /** The prompt where the last input was typed, as long as more keys can be merged into it. */
  #openPrompt: number | undefined;

  /** Adds an input, given its terminal's prompt. Returns false if the log is full. */
  add(atUs: number, input: Input, prompt: PromptId | undefined): boolean {
    const last = this.inputs.at(-1);
    const recorded = { atUs, input, ...(prompt !== undefined && { isAtPrompt: true as const }) };
    if (
      input.type === 'type' &&
      last?.input.type === 'type' &&
      last.input.terminal === input.terminal &&
      prompt !== undefined &&
      prompt.number === this.#openPrompt
    ) {
      const text = joinKeys(last.input.text, input.text);
      this.inputs[this.inputs.length - 1] = { ...last, ...recorded, input: { ...input, text } };
      this.#reportedCount = Math.min(this.#reportedCount, this.inputs.length - 1);
    } else if (this.inputs.length < INPUTS_KEPT) {
      this.inputs.push(recorded);
    } else {
      this.seal();
      return false;
    }
    const isOpen = input.type === 'type' && prompt?.isLocal === true && !CLOSING.test(input.text);
    this.#openPrompt = isOpen ? prompt.number : undefined;
    return true;
  }

  /** Stores a command's exit status with the latest input. */
  addResult({ code, line, machine }: CommandResult): void {
    const last = this.inputs.at(-1);
    const { results = [] } = last ?? {};
    if (last === undefined || results.length >= RESULTS_PER_INPUT_MAX) return;
    const short = line.length > LINE_LENGTH_MAX ? `${line.slice(0, LINE_LENGTH_MAX)}…` : line;
    this.#amend({ results: [...results, { machine, line: short, code }] });
  }

  addDecision(decision: Decision): void {
    const last = this.inputs.at(-1);
    if (last === undefined) this.bootDecisions.push(decision);
    else this.#amend({ decisions: [...(last.decisions ?? []), decision] });
  }

  addReferences(found: readonly ValueReference[]): void {
    if (found.length === 0) return;
    this.#amend({ references: [...(this.inputs.at(-1)!.references ?? []), ...found] });
  }

  get lastIndex(): number {
    return this.inputs.length - 1;
  }

  #amend(fields: Partial<RecordedInput>): void {
    const index = this.lastIndex;
    this.inputs[index] = { ...this.inputs[index]!, ...fields };
    this.#reportedCount = Math.min(this.#reportedCount, index);
  }

  /**
   * Adds a replayed input without its saved results, decisions and references, because the replay
   * records those again.
   */
  repeat({ atUs, input, isAtPrompt }: RecordedInput): void {
    this.inputs.push({ atUs, input, ...(isAtPrompt && { isAtPrompt }) });
    this.#openPrompt = undefined;
  }

  /** Stops merging keys into the last input. Call it before another host takes over the log. */
  seal(): void {
    this.#openPrompt = undefined;
  }

  get firstUnreported(): number {
    return this.#reportedCount;
  }

  get hasUnreported(): boolean {
    return this.#reportedCount < this.inputs.length;
  }

  /** Returns the index of the first input that changed since the last call, if any did. */
  takeUnreported(): number | undefined {
    const since = this.#reportedCount;
    this.#reportedCount = this.inputs.length;
    return since < this.inputs.length ? since : undefined;
  }
}
