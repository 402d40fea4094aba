import { decodeCertificates, decodeKey, type Certificate } from '../../cluster/api/index.ts';
import type { PrivateKey } from '../../cluster/api/index.ts';
import type { Process, Task } from '../../cluster/kernel/index.ts';
import { resolvePath, processEnvironmentOf } from '../../cluster/machine/index.ts';
import { readAll } from '../coreutils/input.ts';
import { errorText, openFile } from '../open.ts';
import { notSimulated } from '../real-options.ts';

/** Either an exit status, or an error message to print before exiting with status 1. */
export type OpensslOutcome = number | string;

export interface Subcommand {
  /** Space-separated names of the options without a value. */
  readonly switches: string;
  /** Space-separated names of the options that take a value. */
  readonly values: string;
  /** Options whose value must be an integer. */
  readonly numbers?: string;
  readonly hasOperands?: true;
  readonly run: (call: Invocation) => Task<OpensslOutcome>;
}

/** A parsed command line, with the file handling that the subcommands share. */
export class Invocation {
  readonly process: Process;
  readonly name: string;
  /** Kept in command-line order, because `x509` prints its fields in that order. */
  readonly options: [name: string, value: string][] = [];
  readonly operands: string[] = [];

  constructor(process: Process, name: string) {
    this.process = process;
    this.name = name;
  }

  /** Parses the command line into this object. Returns an error message if it's invalid. */
  parse(words: readonly string[], command: Subcommand): string | undefined {
    const usage = (why: string): string =>
      `${this.name}: ${why}\n${this.name}: Use -help for summary.`;
    const rest = [...words];
    for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
      const [, option, inline] = /^--?([^=]+)(?:=(.*))?$/s.exec(word) ?? [];
      const isIn = (names = ''): boolean => names.split(' ').includes(option!);
      if (option === undefined) {
        if (!command.hasOperands) return `${this.name}: Use -help for summary.`;
        this.operands.push(word);
      } else if (isIn(command.switches)) {
        this.options.push([option, '']);
      } else if (isIn(command.values) || isIn(command.numbers)) {
        const value = inline ?? rest.shift();
        if (value === undefined) return usage(`Option -${option} needs a value`);
        if (isIn(command.numbers) && !/^-?\d{1,10}$/.test(value)) {
          return usage(`Can't parse "${value}" as a number`);
        }
        this.options.push([option, value]);
      } else return usage(`Unknown option or not part of this lab: ${word}`);
    }
    return undefined;
  }

  has(option: string): boolean {
    return this.value(option) !== undefined;
  }

  value(option: string): string | undefined {
    return this.all(option).at(-1);
  }

  all(option: string): string[] {
    return this.options.filter(([name]) => name === option).map(([, value]) => value);
  }

  *warnIgnored(settings: readonly string[]): Task<void> {
    for (const what of settings) {
      yield* this.process.warn(`${this.name}: ${notSimulated(what)}, so it has no effect\n`);
    }
  }

  /** Reads a file, or stdin if there's no name. */
  *read(name: string | undefined): Task<{ readonly text: string } | { readonly error: string }> {
    const { process } = this;
    const isStdin = name === undefined || name === '-';
    const stream = isStdin ? process.streams[0]! : openFile(process, name, 'read');
    if (typeof stream === 'string') return { error: errorText(stream) };
    return { text: yield* readAll(stream, process) };
  }

  /** Reads and decodes a PEM file. `what` names it in error messages, such as `CA private key`. */
  *load<T extends object>(
    name: string | undefined,
    what: string,
    decode: (pem: string) => T | undefined,
  ): Task<T | string> {
    const read = yield* this.read(name);
    if ('error' in read) {
      return `Could not open file or uri for loading ${what} from ${name}\n${name}: ${read.error}`;
    }
    return decode(read.text) ?? `Could not read ${what} from ${name ?? '<stdin>'}`;
  }

  *loadCertificate(name: string | undefined, what = 'certificate'): Task<Certificate | string> {
    const loaded = yield* this.load(name, what, (pem) => decodeCertificates(pem)[0]);
    return typeof loaded === 'string' ? `${loaded}\nUnable to load ${what}` : loaded;
  }

  loadPrivateKey(name: string | undefined, what = 'private key'): Task<PrivateKey | string> {
    const decode = (pem: string): PrivateKey | undefined =>
      pem.includes('PRIVATE KEY') ? decodeKey(pem) : undefined;
    return this.load(name, what, decode);
  }

  /**
   * Writes to the file named by `option`, or to stdout. With `isSecret`, a new file gets mode 0600.
   */
  *write(text: string, { option = 'out', isSecret = false } = {}): Task<OpensslOutcome> {
    const { process } = this;
    const name = this.value(option) ?? '-';
    const { files } = processEnvironmentOf(process);
    const path = resolvePath(process.cwd, name);
    const isNew = !files.isFile(path);
    const stream = name === '-' ? process.streams[1]! : openFile(process, name, 'write');
    const error = typeof stream === 'string' ? stream : yield* stream.write(text);
    if (error) return `${this.name}: Can't open "${name}" for writing, ${errorText(error)}`;
    if (isSecret && isNew && name !== '-') files.changeMode(path, 0o600);
    return 0;
  }
}
