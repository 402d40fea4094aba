/*
 * Manages a lab's time in a WebContainer. The lab keeps running in the page until the container's
 * copy has caught up. If the container dies, the lab is restored in the page.
 */
import type { Signal } from '@preact/signals';
import type { WebContainer } from '@webcontainer/api';
import type { LabHost, Recording } from '../../../labs/host/protocol/protocol.ts';
import type { Failure } from '../session/lab-failure.ts';
import type { LabSession } from '../session/lab-session.ts';
import { formatOverflow } from '../session/records/record-notes.ts';
import type { Relay } from '../session/relay.ts';
import { workerHost } from '../session/worker-host.ts';
import { focusTerminalSoon } from '../session/terminal/ids.ts';
import { bootContainer } from './boot.ts';
import { loadFiles } from './container-files.ts';
import { unloaded, type ContainerState } from './container-state.ts';
import { BootError, describe, failures } from './failures.ts';
import { RecordingMirror } from './recording-mirror.ts';
import { mountFiles } from './mount-files.ts';
import { moveLab, reviveLab } from './move.ts';
import { processHost } from './process-host.ts';
import { Shell } from './shell.ts';
import { load } from '../../ui/loading/report.ts';

/** The tab name of the container's shell. */
const SHELL = 'WebContainer';

/** How many characters of the container's diagnostic output to keep. */
const NOTES_MAX = 8_192;

export class ContainerRun {
  readonly #session: LabSession;
  readonly #relay: Relay;
  readonly #state: Signal<ContainerState>;
  /** The web worker host, which runs the lab when it isn't in a container. */
  readonly #home: LabHost;
  #container: WebContainer | undefined;
  #mirror: RecordingMirror | undefined;
  #notes = '';

  constructor(session: LabSession, relay: Relay, state: Signal<ContainerState>) {
    this.#session = session;
    this.#relay = relay;
    this.#state = state;
    this.#home = workerHost(session.words.profile);
  }

  /** Moves the lab into a WebContainer. Never rejects: errors are reported through the state. */
  async start(): Promise<void> {
    try {
      this.#state.value = { kind: 'booting' };
      const files = await load('The WebContainer option', loadFiles());
      if (!files) throw new BootError(unloaded);
      const container = await this.#boot();
      if (container === undefined) return;
      this.#container = container;
      container.on('error', ({ message }) => this.#lose(message));
      this.#state.value = { kind: 'moving' };
      this.#relay.isElsewhere.value = true;
      await mountFiles(container, files);
      const host = processHost(container, (text) => this.#note(text));
      const recording = await moveLab(this.#relay, host);
      this.#settle(container, recording);
    } catch (error) {
      this.#tearDown();
      this.#state.value = { kind: 'failed', failure: this.#failureOf(error) };
    }
  }

  /** Moves the lab back into the page and shuts down the container. */
  async stop(): Promise<void> {
    try {
      this.#state.value = { kind: 'returning' };
      await moveLab(this.#relay, this.#home);
      this.#tearDown();
      this.#state.value = { kind: 'off' };
    } catch (error) {
      this.#lose(describe(error));
    }
  }

  /** A reader who has gone back to typing during the boot only gets the tab. */
  showShell(): void {
    const focused = document.activeElement;
    if (this.#state.peek().kind !== 'on' || focused?.closest('.q-screen, .q-files')) return;
    this.#session.shownPart.value = 'terminal';
    this.#session.isFilesShown.value = false;
    this.#session.shownTerminal.value = SHELL;
    if (focused?.closest('.q-host-menu')) focusTerminalSoon(SHELL);
  }

  /** Returns undefined if the reader stops waiting. */
  #boot(): Promise<WebContainer | undefined> {
    const waiting = new AbortController();
    const cancel = (): void => {
      waiting.abort();
      this.#state.value = { kind: 'off' };
    };
    return bootContainer(waiting.signal, (failure) => {
      this.#state.value = { kind: 'slow', failure, cancel };
    });
  }

  #settle(container: WebContainer, recording: Recording): void {
    const mirror = new RecordingMirror(this.#relay, recording, () =>
      this.#lose('It hasn’t responded for eight seconds.'),
    );
    this.#mirror = mirror;
    this.#relay.onCrash = (message) => {
      this.#lose(message);
      return true;
    };
    this.#session.addExternalTerminal(SHELL, new Shell(container));
    this.#state.value = { kind: 'on' };
  }

  /** Restores the lab in the page from its last recording, after the container or the lab died. */
  #lose(why: string): void {
    const mirror = this.#mirror;
    // The lab is still in the page. If its move fails, the details say why.
    if (mirror === undefined) return this.#note(`${why}\n`);
    this.#tearDown();
    this.#state.value = { kind: 'failed', failure: this.#lost(why) };
    const { recent, recording } = mirror;
    if (recording === undefined) {
      this.#relay.startAt(this.#home);
      this.#session.open();
      return;
    }
    reviveLab(this.#relay, this.#home, recording, recent).catch((error: unknown) =>
      this.#relay.handleReply({ type: 'crash', message: describe(error) }),
    );
  }

  #tearDown(): void {
    this.#mirror?.stop();
    this.#mirror = undefined;
    this.#relay.onCrash = undefined;
    this.#relay.isElsewhere.value = false;
    this.#session.removeExternalTerminal(SHELL);
    this.#container?.teardown();
    this.#container = undefined;
  }

  #note(text: string): void {
    this.#notes = (this.#notes + text).slice(-NOTES_MAX);
  }

  get #overflow(): string {
    return formatOverflow(this.#session.recordStore?.inputs.value ?? []);
  }

  #failureOf(error: unknown): Failure {
    if (error instanceof BootError) return error.failure;
    const detail = `${describe(error)}\n${this.#notes}`.trim();
    const failure = { ...failures.notStarted, detail };
    return this.#overflow ? { ...failure, advice: this.#overflow, needsReload: false } : failure;
  }

  #lost(why: string): Failure {
    return {
      what: 'The WebContainer stopped.',
      advice:
        this.#overflow ||
        'None of your work was lost. To start another, choose WebContainer under +.',
      detail: `${why}\n${this.#notes}`.trim(),
    };
  }
}
