/*
 * A throwaway lab for the check. It gets into a WebContainer through the same functions as a
 * reader's lab (see ../container-run.ts), but one at a time, so that each can be timed. It has no
 * session, which is what would read and save a reader's work.
 */
import type { WebContainer } from '@webcontainer/api';
import type { LabConnection, LabReply } from '../../../../labs/host/protocol/protocol.ts';
import type { Failure } from '../../session/lab-failure.ts';
import { Relay } from '../../session/relay.ts';
import { workerHost } from '../../session/worker-host.ts';
import { bootContainer, lastTeardown } from '../boot.ts';
import { loadFiles } from '../container-files.ts';
import { mountFiles } from '../mount-files.ts';
import { moveLab } from '../move.ts';
import { processHost } from '../process-host.ts';
import { RecordingMirror } from '../recording-mirror.ts';
import { Shell } from '../shell.ts';
import type { CheckedStep } from './run-check.ts';

/** How many characters of output to keep, to explain a failure. */
const NOTES_MAX = 2_000;
/** What watch-nodes.mjs prints for a healthy node. */
const NODE_READY = /\S+ is Ready/;

export async function prepareTrial(step: CheckedStep): Promise<Trial> {
  return new Trial(step, await loadFiles());
}

export class Trial {
  /** The likely reason, once the boot has taken ten seconds. */
  slowBoot: Failure | undefined;
  /** What the container and the lab have printed since the latest command began. */
  notes = '';
  readonly #step: CheckedStep;
  readonly #files: Record<string, string>;
  readonly #relay: Relay;
  readonly #closing = new AbortController();
  /** Rejects if the lab or its container dies. */
  readonly #died: Promise<never>;
  #die: (why: string) => void = () => undefined;
  #onReply: ((reply: LabReply) => void) | undefined;
  #lab: LabConnection | undefined;
  #container: WebContainer | undefined;
  #mirror: RecordingMirror | undefined;

  constructor(step: CheckedStep, files: Record<string, string>) {
    this.#step = step;
    this.#files = files;
    this.#relay = new Relay(workerHost(step.profile));
    this.#died = new Promise((_, reject) => {
      this.#die = (why) => reject(new Error(why));
    });
    this.#died.catch(() => undefined);
  }

  get hasContainer(): boolean {
    return this.#container !== undefined;
  }

  async startInPage(): Promise<void> {
    this.#lab = this.#relay.host((reply) => this.#handleReply(reply));
    this.#lab.send({ type: 'open', lesson: this.#step.lab });
    await this.#next((reply) => reply.type === 'boot' && reply.state === 'ready');
    this.notes = '';
  }

  async boot(): Promise<void> {
    this.#container = await bootContainer(this.#closing.signal, (reason) => {
      this.slowBoot = reason;
    });
    // As for a reader's lab, an error is fatal only after the move.
    this.#container?.on('error', ({ message }) => {
      if (this.#mirror) this.#die(message);
      else this.#note(`${message}\n`);
    });
  }

  copyFiles(): Promise<void> {
    return mountFiles(this.#container!, this.#files);
  }

  async move(): Promise<void> {
    const host = processHost(this.#container!, (text) => this.#note(text));
    const recording = await moveLab(this.#relay, host);
    if (this.#closing.signal.aborted) return this.#lab!.close();
    this.#mirror = new RecordingMirror(this.#relay, recording, () =>
      this.#die('The lab hasn’t responded for eight seconds.'),
    );
  }

  async run(line: string): Promise<void> {
    this.notes = '';
    this.#lab!.send({ type: 'type', terminal: this.#step.terminal, text: `${line}\r` });
    const ended = await this.#next((reply) => reply.type === 'command' && reply.line === line);
    if (ended.type === 'command' && ended.code !== 0) {
      throw new Error(`The command exited with code ${ended.code}.`);
    }
  }

  async waitForStep(): Promise<void> {
    const hasPassed = (): boolean => this.#relay.passed.includes(this.#step.id);
    if (!hasPassed()) await this.#next(hasPassed);
  }

  /** Runs a command in the container's own shell, and waits for it to list a node. */
  async runInShell(line: string): Promise<void> {
    this.notes = '';
    const shell = new Shell(this.#container!);
    const listed = new Promise<void>((resolve) => {
      shell.feed.onPush.add((text) => {
        this.#note(text);
        if (NODE_READY.test(this.notes)) resolve();
      });
    });
    shell.type(`${line}\r`);
    await Promise.race([listed, this.#died]);
  }

  /** Stops everything at once, and resolves when the container confirms that it's gone. */
  async close(): Promise<void> {
    this.notes = '';
    this.#closing.abort();
    this.#mirror?.stop();
    this.#lab?.close();
    if (this.#container === undefined) return;
    this.#container.teardown();
    await lastTeardown();
  }

  #handleReply(reply: LabReply): void {
    if (reply.type === 'crash') this.#die(reply.message);
    if (reply.type === 'output') this.#note(reply.text);
    this.#onReply?.(reply);
  }

  #next(isWanted: (reply: LabReply) => boolean): Promise<LabReply> {
    const next = new Promise<LabReply>((resolve) => {
      this.#onReply = (reply) => {
        if (isWanted(reply)) resolve(reply);
      };
    });
    return Promise.race([next, this.#died]);
  }

  #note(text: string): void {
    this.notes = (this.notes + text).slice(-NOTES_MAX);
  }
}
