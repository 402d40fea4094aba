import { Stream, type Process, type Task } from '../../cluster/kernel/index.ts';
import { errorText, openFile } from '../open.ts';
import { RecordReader } from './streams.ts';
import { AwkError, unescapeText } from './token.ts';
import { parseInputValue, toNumber } from './value.ts';
import type { AwkVariables } from './variables.ts';

const ASSIGNMENT = /^([A-Za-z_]\w*)=([^]*)$/;

/** The program's main input: each file operand in turn, or stdin if there are none. */
export class AwkInput {
  readonly #process: Process;
  readonly #variables: AwkVariables;
  readonly #names: string[];
  #reader: RecordReader | undefined;
  #hasRead = false;

  constructor(process: Process, variables: AwkVariables, names: readonly string[]) {
    this.#process = process;
    this.#variables = variables;
    this.#names = [...names];
  }

  /**
   * @returns The next record, or undefined at the end of all input.
   * @throws AwkError if a file can't be opened.
   */
  *next(): Task<string | undefined> {
    const variables = this.#variables;
    for (;;) {
      this.#reader ??= this.#open();
      if (this.#reader === undefined) return undefined;
      const text = yield* this.#reader.next(variables.text('RS'));
      if (text !== undefined) {
        for (const name of ['NR', 'FNR']) variables.set(name, toNumber(variables.get(name)) + 1);
        return text;
      }
      this.skip();
    }
  }

  /** Skips the rest of the current file. */
  skip(): void {
    this.#reader?.close();
    this.#reader = undefined;
  }

  /** The input position that mawk appends to runtime errors. */
  get place(): string {
    const [file, inFile, all] = ['FILENAME', 'FNR', 'NR'].map((name) => this.#variables.text(name));
    return `\tFILENAME="${file}" FNR=${inFile} NR=${all}`;
  }

  #open(): RecordReader | undefined {
    for (let name = this.#names.shift(); name !== undefined; name = this.#names.shift()) {
      const assigned = ASSIGNMENT.exec(name);
      if (assigned) {
        this.#variables.set(assigned[1]!, parseInputValue(unescapeText(assigned[2]!)));
        continue;
      }
      if (name === '') continue;
      return this.#openNamed(name);
    }
    return this.#hasRead ? undefined : this.#openNamed('-');
  }

  #openNamed(name: string): RecordReader {
    this.#hasRead = true;
    const stream = name === '-' ? this.#process.streams[0]! : openFile(this.#process, name, 'read');
    if (!(stream instanceof Stream)) {
      throw new AwkError(`cannot open ${name} (${errorText(stream)})`);
    }
    this.#variables.set('FNR', 0);
    if (name !== '-') this.#variables.set('FILENAME', name);
    return new RecordReader(stream, this.#process);
  }
}
