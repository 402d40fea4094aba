import { INPUTS_KEPT, type Input, type RecordedInput } from './protocol.ts';

/**
 * Keys that end a line, or ask for a completion, whose answer depends on the moment. All others
 * mean the same whenever they are typed.
 */
const CLOSING = /[\r\n\t\u0003\u0004]/;

/** Where something is typed: see ScreenTty. */
export interface PromptPlace {
  readonly number: number;
  /** False over ssh, where each key is a packet of its own. */
  readonly isLocal: boolean;
}

/**
 * The inputs of a run, oldest first, and no more of them than a replay needs: a line that is typed
 * at a prompt is one, at the time of its last key.
 *
 * Keeps:   at most `INPUTS_KEPT`; a run that has more comes back as it was at the last of them
 */
export class InputLog {
  readonly inputs: RecordedInput[] = [];
  /** From which input on nobody was told yet. */
  #told = 0;
  /** The prompt at which the last input was typed, while keys may still join it. */
  #openPrompt: number | undefined;

  /** Adds an input that falls now. `prompt` is that of its terminal, where there is one. */
  add(atUs: number, input: Input, prompt: PromptPlace | undefined): void {
    const last = this.inputs.at(-1);
    const recorded = { atUs, input, ...(prompt !== undefined && { isAtPrompt: true as const }) };
    if (
      input.type === 'type' &&
      last?.input.type === 'type' &&
      last.input.terminal === input.terminal &&
      prompt !== undefined &&
      prompt.number === this.#openPrompt
    ) {
      const text = last.input.text + input.text;
      this.inputs[this.inputs.length - 1] = { ...recorded, input: { ...input, text } };
      this.#told = Math.min(this.#told, this.inputs.length - 1);
    } else if (this.inputs.length < INPUTS_KEPT) {
      this.inputs.push(recorded);
    } else {
      this.seal();
      return;
    }
    const isOpen = input.type === 'type' && prompt?.isLocal === true && !CLOSING.test(input.text);
    this.#openPrompt = isOpen ? prompt.number : undefined;
  }

  /** Adds what was recorded before, as it is. */
  repeat(recorded: RecordedInput): void {
    this.inputs.push(recorded);
    this.#openPrompt = undefined;
  }

  /** Ends the line that is being typed: somebody goes on from here who knows only its beginning. */
  seal(): void {
    this.#openPrompt = undefined;
  }

  get hasNews(): boolean {
    return this.#told < this.inputs.length;
  }

  /** From which input on there is news since this was last asked; undefined where there is none. */
  takeNews(): number | undefined {
    const since = this.#told;
    this.#told = this.inputs.length;
    return since < this.inputs.length ? since : undefined;
  }
}
