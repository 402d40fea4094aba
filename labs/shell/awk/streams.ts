import {
  COST,
  exitStatus,
  LimitError,
  makePipe,
  pace,
  Stream,
  wait,
  type Environment,
  type Process,
  type Task,
} from '../../cluster/kernel/index.ts';
import { processEnvironmentOf } from '../../cluster/machine/index.ts';
import { errorText, OPEN_FILES_MAX, openFile } from '../open.ts';
import { findPattern } from './record.ts';
import { AwkError } from './token.ts';
import { chargeBufferedInput } from '../buffered-input.ts';

/** Splits a stream into records. */
export class RecordReader {
  readonly #stream: Stream;
  readonly #process: Process;
  #rest = '';
  #isOver = false;

  constructor(stream: Stream, process: Process) {
    this.#process = process;
    this.#stream = stream.retain();
  }

  /**
   * @param separator RS. If it's empty, blank lines separate records.
   * @returns The next record, or undefined at end of input.
   */
  *next(separator: string): Task<string | undefined> {
    for (;;) {
      if (separator === '') this.#rest = this.#rest.replace(/^\n+/, '');
      const end = this.#findEnd(separator);
      if (end !== undefined) {
        const text = this.#rest.slice(0, end.at);
        this.#rest = this.#rest.slice(end.at + end.length);
        return text;
      }
      if (this.#isOver) {
        const text = this.#rest.replace(/\n$/, '');
        const isNothing = this.#rest === '';
        this.#rest = '';
        return isNothing ? undefined : text;
      }
      yield* this.#readOn(separator.length === 1 ? separator : '');
    }
  }

  /** Reads until a chunk contains `wanted`, to avoid rescanning a long record after every chunk. */
  *#readOn(wanted: string): Task<void> {
    while (!this.#isOver) {
      const chunk = yield* this.#stream.read();
      this.#isOver = chunk === '';
      this.#rest += chunk;
      yield* chargeBufferedInput(this.#process, this.#rest.length);
      if (chunk.includes(wanted)) return;
    }
  }

  close(): void {
    this.#stream.release();
  }

  #findEnd(separator: string): { readonly at: number; readonly length: number } | undefined {
    if (separator.length === 1) {
      const at = this.#rest.indexOf(separator);
      return at < 0 ? undefined : { at, length: 1 };
    }
    const found = findPattern(separator === '' ? '\n\n+' : separator, this.#rest);
    if (found === undefined || found.text === '') return undefined;
    const length = found.text.length;
    // The separator may continue in the next chunk.
    if (!this.#isOver && found.index + length === this.#rest.length) return undefined;
    return { at: found.index, length };
  }
}

interface Output {
  readonly stream: Stream;
  readonly child?: Process;
}

/** The files and pipes opened by `print` redirections and `getline`. */
export class AwkStreams {
  readonly #process: Process;
  readonly #env: Environment;
  readonly #outputs = new Map<string, Output>();
  readonly #inputs = new Map<string, RecordReader>();

  constructor(process: Process, env: Environment) {
    this.#process = process;
    this.#env = env;
  }

  *write(kind: '>' | '>>' | '|', name: string, text: string): Task<void> {
    let output = this.#outputs.get(name);
    if (output === undefined) this.#outputs.set(name, (output = this.#open(kind, name)));
    yield* pace(COST.write + text.length * COST.copy);
    yield* output.stream.write(text);
  }

  /** @returns undefined if the file can't be opened. */
  reader(from: 'file' | 'command', name: string): RecordReader | undefined {
    const known = this.#inputs.get(name);
    if (known !== undefined) return known;
    this.#limitOpenFiles();
    const stream = from === 'file' ? openFile(this.#process, name, 'read') : this.#readFrom(name);
    if (!(stream instanceof Stream)) return undefined;
    const reader = new RecordReader(stream, this.#process);
    this.#inputs.set(name, reader);
    return reader;
  }

  *run(command: string): Task<number> {
    const child = this.#spawn(command, this.#process.streams);
    return exitStatus(yield* wait(child.exited));
  }

  /**
   * @returns The exit status of an output pipe, 0 for other streams, or -1 if `name` isn't open.
   */
  *close(name: string): Task<number> {
    const output = this.#outputs.get(name);
    const input = this.#inputs.get(name);
    this.#outputs.delete(name);
    this.#inputs.delete(name);
    input?.close();
    output?.stream.release();
    if (output?.child) return exitStatus(yield* wait(output.child.exited));
    return output || input ? 0 : -1;
  }

  *closeAll(): Task<void> {
    for (const name of [...this.#outputs.keys(), ...this.#inputs.keys()]) yield* this.close(name);
  }

  #open(kind: '>' | '>>' | '|', name: string): Output {
    this.#limitOpenFiles();
    if (kind === '|') {
      const { reader, writer } = makePipe();
      const [, out, err] = this.#process.streams;
      writer.retain();
      return { stream: writer, child: this.#spawn(name, [reader, out!, err!]) };
    }
    const stream = openFile(this.#process, name, kind === '>' ? 'write' : 'append');
    if (stream instanceof Stream) return { stream: stream.retain() };
    throw new AwkError(`cannot open ${JSON.stringify(name)} for output (${errorText(stream)})`);
  }

  #limitOpenFiles(): void {
    if (this.#inputs.size + this.#outputs.size < OPEN_FILES_MAX) return;
    throw new LimitError('Too many open files', OPEN_FILES_MAX, 'open files');
  }

  #readFrom(command: string): Stream {
    const { reader, writer } = makePipe();
    const [input, , err] = this.#process.streams;
    this.#spawn(command, [input!, writer, err!]);
    return reader;
  }

  #spawn(command: string, streams: readonly Stream[]): Process {
    const process = this.#process;
    const program = processEnvironmentOf(process).findProgram('/bin/sh', '/')?.program;
    if (program === undefined) throw new AwkError('cannot run /bin/sh');
    const argv = ['sh', '-c', command];
    const { group } = process;
    return process.host.spawn({ program, argv, env: this.#env, streams, group, parent: process });
  }
}
