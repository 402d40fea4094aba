import { makePipe, NullStream, wait, type Stream, type Task } from '../../kernel/index.ts';
import { Tty, type Machine } from '../../machine/index.ts';
import { CriLogStream } from './cri-log-stream.ts';

/** The terminal size until a client attaches. */
const FIRST_SIZE = { columns: 80, rows: 24 };

/** Receives a container's output as it's written. */
export type OutputListener = (text: string, name: 'stdout' | 'stderr') => void;

export interface ContainerIoOptions {
  readonly machine: Machine;
  readonly logPath: string;
  readonly hasInput: boolean;
  readonly hasTerminal: boolean;
}

/**
 * The standard streams of a container's main process. All output goes to the log. Attached clients
 * follow it, and send input through `input` or `terminal`.
 *
 * Source: a pod's `stdin` and `tty`; containerd internal/cri/io
 */
export class ContainerIo {
  /** Descriptors 0, 1 and 2 of the process. */
  readonly streams: readonly Stream[];
  /** Writes to the process's stdin. Undefined without `stdin: true`, or with a terminal. */
  readonly input: Stream | undefined;
  readonly terminal: Tty | undefined;
  readonly #logs: readonly [stdout: CriLogStream, stderr: CriLogStream];
  readonly #followers = new Set<OutputListener>();

  constructor({ hasInput, hasTerminal, logPath, machine }: ContainerIoOptions) {
    const follow: OutputListener = (text, name) => {
      for (const follower of this.#followers) follower(text, name);
    };
    this.#logs = [
      new CriLogStream(machine, logPath, 'stdout', follow),
      new CriLogStream(machine, logPath, 'stderr', follow),
    ];
    if (hasTerminal) {
      const terminal = new Tty(machine, FIRST_SIZE, 'pts/0');
      this.terminal = terminal;
      this.streams = [hasInput ? terminal : new NullStream(), terminal, terminal];
      this.#logs[0].retain();
      return;
    }
    const pipe = hasInput ? makePipe() : undefined;
    this.input = pipe?.writer.retain();
    this.streams = [pipe?.reader ?? new NullStream(), ...this.#logs];
  }

  /** Subscribes to future output. Returns a function that unsubscribes. */
  follow(follower: OutputListener): () => void {
    this.#followers.add(follower);
    return () => this.#followers.delete(follower);
  }

  /** Copies terminal output to the log until the terminal hangs up. */
  *pump(): Task<void> {
    const { terminal } = this;
    if (terminal === undefined) return;
    for (;;) {
      yield* wait(terminal.outputChanged);
      yield* this.#logs[0].write(terminal.takeOutput());
      if (terminal.isHungUp) return this.#logs[0].release();
    }
  }

  close(): void {
    this.terminal?.hangUp();
  }
}
