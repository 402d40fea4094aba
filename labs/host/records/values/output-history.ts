/** The escape codes before a prompt and after the typed line: see labs/shell/editor/editor.ts. */
const PROMPT_MARK = /\x1b\[\?2004([hl])/;

/** Both limits are in characters. */
const COMMAND_OUTPUT_MAX = 64 * 1_024;
const HISTORY_MAX = 1_024 * 1_024;

/** What a terminal printed between the start of one command and the start of the next. */
export interface CommandOutput {
  readonly terminal: string;
  /** The index, in the record, of the input that started the command. */
  readonly input: number;
  text: string;
}

/** The output of recent commands, without prompts and without the echo of typed lines. */
export class OutputHistory {
  /** Oldest first. */
  readonly outputs: CommandOutput[] = [];
  /** The running command's output, by terminal. A terminal that is at a prompt has no entry. */
  readonly #current = new Map<string, CommandOutput>();
  #length = 0;

  /** @param input The index of the record's latest input. */
  add(terminal: string, text: string, input: number): void {
    // Splitting on a pattern with a group puts each mark at an odd index.
    for (const [at, part] of text.split(PROMPT_MARK).entries()) {
      if (at % 2 === 0) this.#append(terminal, part);
      else if (part === 'h') this.#current.delete(terminal);
      else this.#current.set(terminal, this.#outputOf(terminal, input));
    }
  }

  find(terminal: string, input: number): CommandOutput | undefined {
    return this.outputs.findLast((one) => one.terminal === terminal && one.input === input);
  }

  /**
   * Finds or creates the entry for an input. Commands that were pasted together share one entry.
   */
  #outputOf(terminal: string, input: number): CommandOutput {
    const known = this.find(terminal, input);
    if (known) return known;
    const output = { terminal, input, text: '' };
    this.outputs.push(output);
    return output;
  }

  #append(terminal: string, text: string): void {
    const output = this.#current.get(terminal);
    if (output === undefined) return;
    const kept = text.slice(0, COMMAND_OUTPUT_MAX - output.text.length);
    output.text += kept;
    this.#length += kept.length;
    while (this.#length > HISTORY_MAX) {
      const oldest = this.outputs.shift()!;
      this.#length -= oldest.text.length;
      if (this.#current.get(oldest.terminal) === oldest) this.#current.delete(oldest.terminal);
    }
  }
}
