/** A 'fatal' problem stops keepalived from running. An 'error' is corrected or ignored. */
export type Severity = 'fatal' | 'error' | 'security';

const ranks: readonly Severity[] = ['fatal', 'error', 'security'];

/** Thrown when a keyword lacks a required parameter. keepalived then stops parsing and exits. */
export class MissingParameterError extends Error {}

/**
 * Collects configuration diagnostics, each prefixed with its line number.
 *
 * @see keepalived 2.2.7 lib/parser.c `vreport_config_error`, `null_strvec`
 */
export class Diagnostics {
  readonly lines: string[] = [];
  /** The file name to print before line numbers. The main process prints none. */
  readonly #file: string | undefined;
  /** True for `--config-test`, which rejects numbers with trailing characters. */
  readonly isTest: boolean;
  /** The line being parsed, or 0 before and after parsing. */
  line = 0;
  worst: Severity | undefined;

  constructor(file: string | undefined, isTest: boolean) {
    this.#file = file;
    this.isTest = isTest;
  }

  report(text: string, severity: Severity = 'error'): void {
    this.#add(text);
    const isWorse = this.worst === undefined || ranks.indexOf(severity) > ranks.indexOf(this.worst);
    if (isWorse) this.worst = severity;
  }

  /** Says that a valid setting has no effect in the lab. It doesn't fail `--config-test`. */
  reportIgnored(setting: string): void {
    this.#add(`This lab does not model ${setting}: ignored`);
  }

  #add(text: string): void {
    const file = this.#file === undefined ? '' : `${this.#file}: `;
    this.lines.push(this.line === 0 ? text : `(${file}Line ${this.line}) ${text}`);
  }

  /** Adds a message for the journal only. `--config-test` doesn't print it. */
  note(text: string): void {
    if (!this.isTest) this.lines.push(text);
  }

  /** Returns a required parameter, or reports it missing and throws `MissingParameterError`. */
  word(words: readonly string[], at: number): string {
    const word = words[at];
    if (word !== undefined) return word;
    const line = `*** Configuration line starting \`${words[0]}\` is missing a parameter`;
    this.report(`${line} after keyword \`${words[at - 1]}\` at word position ${at + 1}`);
    throw new MissingParameterError();
  }
}
