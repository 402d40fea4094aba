import { spawn, type ChildProcessWithoutNullStreams } from 'node:child_process';
import { once } from 'node:events';
import { resolve } from 'node:path';
import { text as readAll } from 'node:stream/consumers';
import { vi, type onTestFinished } from 'vitest';
import { freePort } from '../../scripts/test/runner/free-port.mjs';
import { AS_TERMINAL } from './as-terminal.ts';
import { ContainerProgram } from './webcontainer/container-program.ts';
import { makeTestFolder } from './test-folder.ts';

type OnFinished = typeof onTestFinished;

const WAIT_OPTIONS = { timeout: 90_000, interval: 100 };

/** A lab in a process of its own, with the reader's program running outside it under real Node. */
export abstract class RealNodeLab {
  protected readonly onFinished: OnFinished;
  #program: ChildProcessWithoutNullStreams | undefined;
  #programOutput = '';
  #commands = 0;

  constructor(onFinished: OnFinished) {
    this.onFinished = onFinished;
  }

  abstract open(lesson: string): Promise<void>;
  /** Returns the lab's exit code, or its error output if there was any. */
  abstract quit(): Promise<number | string>;
  abstract type(text: string): void;
  abstract skip(seconds: number): void;
  protected abstract get screen(): string;
  protected abstract get stepsDone(): number;
  protected abstract spawnProgram(file: string): ChildProcessWithoutNullStreams;

  startProgram(file: string): void {
    const program = this.spawnProgram(file);
    for (const stream of [program.stdout, program.stderr]) {
      stream.on('data', (data: Buffer) => (this.#programOutput += data.toString()));
    }
    this.onFinished(() => void program.kill());
    this.#program = program;
  }

  async stopProgram(): Promise<void> {
    if (this.#program!.kill('SIGINT')) await once(this.#program!, 'exit');
  }

  /** Types a command in the lab and waits for it to end. */
  async run(line: string): Promise<void> {
    const number = this.#commands++;
    // The quotes keep the echo of the typed line from matching.
    this.type(`${line}; echo "end"ed ${number}.\r`);
    await this.expectText(`ended ${number}.`);
  }

  expectText(text: string): Promise<void> {
    return this.#waitFor(`"${text}"`, () => this.screen.includes(text));
  }

  expectDone(steps: number): Promise<void> {
    return this.#waitFor(`step ${steps}`, () => this.stepsDone >= steps);
  }

  #waitFor(what: string, isDone: () => boolean): Promise<void> {
    return vi.waitFor(() => {
      if (isDone()) return;
      const lab = this.screen.slice(-2_000);
      throw new Error(`Waited for ${what}.\nLab:\n${lab}\nProgram:\n${this.#programOutput}`);
    }, WAIT_OPTIONS);
  }
}

/** Runs an exercise against `--serve`, using the commands in docs/cli.md. */
export class ServedExercise extends RealNodeLab {
  readonly #cwd = makeTestFolder({}, this.onFinished);
  #lab: ChildProcessWithoutNullStreams | undefined;
  protected screen = '';

  async open(lesson: string): Promise<void> {
    const lab = this.#spawn('labs/host/node/node.ts', lesson, '--serve', '--files', 'mine');
    lab.stdout.on('data', (data: Buffer) => (this.screen += data.toString()));
    this.onFinished(() => void lab.kill());
    this.#lab = lab;
    await this.expectText('npm run program -- mine');
  }

  async quit(): Promise<number | string> {
    this.type('\u001dquit\r');
    const [errors, [code]] = await Promise.all([
      readAll(this.#lab!.stderr),
      once(this.#lab!, 'exit'),
    ]);
    return errors || (code as number);
  }

  type(text: string): void {
    this.#lab!.stdin.write(text);
  }

  skip(seconds: number): void {
    this.type(`\u001dskip ${seconds}\r`);
  }

  protected get stepsDone(): number {
    if (this.screen.includes('All steps are done.')) return Infinity;
    return Number([...this.screen.matchAll(/Step (\d+) of/g)].at(-1)?.[1] ?? 1) - 1;
  }

  protected spawnProgram(file: string): ChildProcessWithoutNullStreams {
    return this.#spawn('labs/host/runner/runner.ts', `mine/${file}`);
  }

  #spawn(script: string, ...args: string[]): ChildProcessWithoutNullStreams {
    const command = [...AS_TERMINAL, resolve(script), ...args, '--kubeconfig', 'lab.conf'];
    const env = { ...process.env, INIT_CWD: this.#cwd };
    return spawn(process.execPath, command, { cwd: this.#cwd, env });
  }
}

/** Runs an exercise as in a WebContainer, on the test double's terminal and without a page. */
export class ContainerExercise extends RealNodeLab {
  #lab: ContainerProgram | undefined;
  #port = 0;

  async open(lesson: string): Promise<void> {
    this.#port = await freePort();
    this.#lab = new ContainerProgram({ port: this.#port, onFinished: this.onFinished });
    await this.#lab.wait(({ type }) => type === 'hello');
    this.#lab.send({ type: 'open', lesson });
    this.#lab.send({ type: 'watch', isWatching: false });
    // The page turns fast-forward on too.
    this.#lab.send({ type: 'fast-forward', isOn: true });
    await this.#lab.wait((reply) => reply.type === 'boot' && reply.state === 'ready');
  }

  quit(): Promise<number | string> {
    this.#lab!.terminal.hangUp();
    return this.#lab!.exit;
  }

  type(text: string): void {
    this.#lab!.send({ type: 'type', terminal: 'workstation', text });
  }

  skip(seconds: number): void {
    this.#lab!.send({ type: 'skip', byUs: seconds * 1e6 });
  }

  protected get screen(): string {
    return this.#lab!.replies.map((reply) => (reply.type === 'output' ? reply.text : '')).join('');
  }

  protected get stepsDone(): number {
    const latest = this.#lab!.replies.findLast((reply) => reply.type === 'steps');
    return latest?.steps.filter(({ state }) => state === 'passed').length ?? 0;
  }

  protected spawnProgram(file: string): ChildProcessWithoutNullStreams {
    // A connected program turns this off. Until then, a wait for it would time out at once.
    this.#lab!.send({ type: 'fast-forward', isOn: false });
    const env = { ...process.env, KUBE_API: `http://localhost:${this.#port}` };
    const command = [resolve('labs/host/webcontainer/run.ts'), file];
    return spawn(process.execPath, command, { cwd: this.#lab!.folder, env });
  }
}
