/*
 * The page's connection to one lab: it sends the reader's actions and stores the replies in
 * lab-state.ts. It outlives the worker: after a crash, `open` starts a new one and replays the
 * record (see record-store.ts).
 */
import { batch, type ReadonlySignal } from '@preact/signals';
import { PROTOCOL_VERSION } from '../../../labs/host/protocol/protocol.ts';
import type {
  Fault,
  LabConnection,
  LabHost,
  LabReply,
  LabRequest,
  WhyQuery,
} from '../../../labs/host/protocol/protocol.ts';
import type { FileRequest } from '../../../labs/host/protocol/files.ts';
import type { KeptInside } from '../../../labs/host/protocol/history.ts';
import type {
  InsideName,
  LessonText,
  ViewName,
} from '../../../labs/lessons/kit/definition/steps.ts';
import { branchesOf } from './records/branches.ts';
import { changesCluster } from './changes-cluster.ts';
import { saveFastForward } from './fast-forward.ts';
import { followFirstAnswer } from './first-answer.ts';
import { HistoryState } from './history-state.ts';
import { nextPhase, type PhaseEvent } from './phase.ts';
import type { ActionListener, DropReason } from './queue/action.ts';
import { ActionQueue } from './queue/action-queue.ts';
import { takeLeftNotice } from './queue/drop-notice.ts';
import { ReaderActions, type FaultOptions } from './queue/reader-actions.ts';
import { RunTicks } from './run-ticks.ts';
import type { Shells } from './terminal/shells.ts';
import { LabState } from './lab-state.ts';
import { LabTerminals, type ExternalTerminal } from './lab-terminals.ts';
import {
  crashed,
  versionMismatch,
  loadFailures,
  setupFailed,
  unresponsive,
  type Failure,
} from './lab-failure.ts';
import { readLink } from './records/lab-link.ts';
import type { Action } from './records/record-actions.ts';
import type { LabRecord } from './records/record-format.ts';
import { RecordStore, type UrlOptions } from './records/record-store.ts';
import { StepNavigator } from './step-navigator.ts';
import type { TerminalFeed } from './terminal/terminal-feed.ts';
import { Watchdog } from './watchdog.ts';
import { buildOf, workerHost } from './worker-host.ts';

export interface SessionOptions {
  readonly host?: LabHost;
  /** False if the lab shouldn't be saved, as when it only draws a picture. */
  readonly isPersisted?: boolean;
  /** The step, shared lab or problem in the page's URL. See step-url.ts and lab-link.ts. */
  readonly addressed?: UrlOptions;
}

type Question = 'wire' | 'ask-body' | 'ask-logs' | 'trace' | 'inside' | 'keep-inside' | 'inspect';

export class LabSession extends LabState {
  /** Saves this lab. Undefined if saving is turned off. */
  readonly recordStore: RecordStore | undefined;
  readonly queue: ActionQueue;
  readonly history: HistoryState;
  readonly isFirstAnswerPending: ReadonlySignal<boolean>;
  readonly #navigator = new StepNavigator(this, () => this.ask({ type: 'trace', isOn: false }));
  readonly #terminals = new LabTerminals(this, (request) => this.#send(request));
  readonly actions: ReaderActions;
  readonly #ticks: RunTicks | undefined;
  readonly #host: LabHost;
  readonly #watchdog: Watchdog;
  #connection: LabConnection | undefined;
  #lifetime = new AbortController();
  #isWatching = true;
  #isHidden = false;
  #resumeSpeed = 1;

  constructor(words: LessonText, options: SessionOptions = {}) {
    const { addressed = {} } = options;
    super(words, addressed);
    this.#host = options.host ?? workerHost(words.profile);
    const isPersisted = options.isPersisted ?? true;
    this.recordStore = isPersisted
      ? new RecordStore(words.id, buildOf(words.profile), addressed)
      : undefined;
    const send = (request: LabRequest): void => this.#send(request);
    this.history = new HistoryState(this, () => this.recordStore?.inputs.value ?? [], send);
    this.queue = new ActionQueue(this.#terminals);
    this.isFirstAnswerPending = followFirstAnswer(this, this.queue.early);
    this.actions = new ReaderActions(this, this.queue, this.#navigator, send);
    this.#ticks = this.recordStore && new RunTicks(this, this.recordStore, send);
    if (isPersisted) this.queue.notice.value = takeLeftNotice();
    this.#watchdog = new Watchdog(
      () => this.#connection?.send({ type: 'ask-record', since: Number.MAX_SAFE_INTEGER }),
      (hasReplied) => this.#fail(hasReplied ? unresponsive : loadFailures['no-network']),
    );
  }

  /** Aborts when the current run ends, however it does. */
  get signal(): AbortSignal {
    return this.#lifetime.signal;
  }

  get shells(): Shells {
    return this.#terminals.shells;
  }

  /** Starts a run from the saved state. What the reader asks for meanwhile runs once it's live. */
  open(): void {
    const reason = this.phase.peek().name === 'rewinding' ? 'rewound' : 'failed';
    const saved = this.recordStore?.open(this.#ticks?.readGiven());
    const request = saved ?? { type: 'open', lesson: this.words.id };
    batch(() => {
      this.#endRun({ type: 'open' }, reason);
      this.#terminals.reset();
      this.history.reset();
      this.reset(request);
    });
    const { signal } = this;
    this.#connection = this.#host((reply) => signal.aborted || batch(() => this.#receive(reply)));
    this.#send(request);
    this.#send({ type: 'fast-forward', isOn: this.isFastForwardOn.value });
    if (!this.#isWatching) this.#send({ type: 'watch', isWatching: false });
    if (this.#isHidden) this.#send({ type: 'visibility', isHidden: true });
    // A new run is no use without a screen either.
    if (typeof this.#terminals.screen === 'object') this.#fail(this.#terminals.screen);
  }

  /** Restarts a stopped lab from just before `action`. The whole run becomes a previous run. */
  restartBefore(action: Action): void {
    const store = this.recordStore!;
    store.cutBefore(action, branchesOf(store).leave(store.record) !== 'full');
    this.open();
  }

  /** Previews a shared lab, or opens it directly if the reader has already accepted it. */
  async invite(link: string): Promise<void> {
    const isAccepted = this.recordStore?.isKnown !== false;
    if (isAccepted) this.open();
    const found = await readLink(this.words.id, link);
    if (!isAccepted) this.invitation.value = typeof found === 'string' ? { problem: found } : found;
    else if (this.#ticks && typeof found !== 'string') this.#ticks.linkedInputs = found.head.count;
  }

  /** Opens a shared lab after the reader has confirmed. */
  accept(record: LabRecord): void {
    this.invitation.value = undefined;
    this.recordStore?.exchange(record);
    this.open();
  }

  close(): void {
    this.#endRun({ type: 'close' }, 'left');
  }

  /** Resets the lab and its steps. */
  startOver(): void {
    batch(() => {
      this.queue.notice.value = '';
      this.#endRun({ type: 'close' }, 'restarted');
      this.recordStore?.startOver();
      this.shownTerminal.value = this.words.firstTerminal;
      this.open();
    });
    this.#navigator.showFirst();
  }

  /** Keeps the reader's actions in the queue while another lab prepares to replace this one. */
  hold(type: 'rewind' | 'move', isOn: boolean): void {
    this.#become({ type, isOn });
  }

  /** Call when the stored progress may have changed. */
  followProgress(): void {
    if (this.#connection) this.#ticks?.catchUp();
  }

  /** Actions wait while the terminals' code is loading, and the lab fails if that does. */
  setScreen(screen: LabTerminals['screen']): void {
    this.#terminals.screen = screen;
    if (typeof screen === 'object') this.#fail(screen);
    else this.queue.advance();
  }

  addExternalTerminal(terminal: string, external: ExternalTerminal): void {
    this.#terminals.addExternal(terminal, external);
  }

  removeExternalTerminal(terminal: string): void {
    this.#terminals.removeExternal(terminal);
  }

  isExternalTerminal(terminal: string): boolean {
    return this.#terminals.isExternal(terminal);
  }

  feed(terminal: string): TerminalFeed {
    return this.#terminals.feed(terminal);
  }

  /** Puts a step on the card and opens its view. Undefined shows the completion message. */
  showStep(id: string | undefined): void {
    this.#navigator.show(id);
  }

  showView(view: ViewName | InsideName): void {
    this.#navigator.showView(view);
  }

  /** Call after a rewind: the card and the text go to the first unfinished step. */
  followRewind(): void {
    this.#navigator.handleRewind();
  }

  /** Closes the trace on screen, if there is one, and returns to the step's view. */
  leaveTrace(): void {
    this.#navigator.leaveTrace();
  }

  type(terminal: string, text: string): void {
    if (this.#terminals.isExternal(terminal)) this.#terminals.typeKeys(terminal, text);
    else this.actions.type(terminal, text);
  }

  /** Ends the terminal's ssh session, if it's frozen. */
  disconnect(terminal: string): void {
    this.actions.disconnect(terminal);
  }

  /** Types a command line as soon as the terminal shows a prompt. */
  runCommand(command: string, machine = this.words.firstTerminal, listener?: ActionListener): void {
    this.actions.runCommand(command, machine, listener);
  }

  resize(terminal: string, columns: number, rows: number): void {
    this.#terminals.resize(terminal, columns, rows);
  }

  /** @param message shown once the fault is injected */
  fault(fault: Fault, message: string, options?: FaultOptions): void {
    this.actions.fault(fault, message, options);
  }

  setSpeed(speed: number): void {
    if (speed > 0) this.#resumeSpeed = speed;
    this.clock.value = { ...this.clock.value, speed };
    this.#send({ type: 'speed', speed });
  }

  setFastForward(isOn: boolean): void {
    this.isFastForwardOn.value = isOn;
    saveFastForward(isOn);
    this.#send({ type: 'fast-forward', isOn });
  }

  togglePause(): void {
    const { isAsleep, speed } = this.clock.value;
    this.setSpeed(speed === 0 || isAsleep ? this.#resumeSpeed : 0);
  }

  skip(seconds: number): void {
    this.actions.skip(seconds);
  }

  /** With `isSetup`, it only restores the step's starting state. */
  solve(step: string, isSetup = false): void {
    this.actions.solve(step, isSetup);
  }

  /** Tells the lab whether the diagram is visible. The simulation runs either way. */
  watch(isWatching: boolean): void {
    if (isWatching === this.#isWatching) return;
    this.#isWatching = isWatching;
    this.#send({ type: 'watch', isWatching });
  }

  setHidden(isHidden: boolean): void {
    this.#isHidden = isHidden;
    this.#send({ type: 'visibility', isHidden });
  }

  /** Sends a request for a pane, a tab, the inspector or a trace. */
  ask(request: FileRequest | Extract<LabRequest, { type: Question }>): void {
    this.#send(request);
  }

  /** Opens the answer to *Why?*, unless that would spoil a puzzle. */
  askWhy(query: WhyQuery): void {
    const { why } = this;
    if (!why.isOffered.peek()) return;
    const focused = globalThis.document?.activeElement;
    if (!focused?.closest('.q-why-panel')) why.opener = focused;
    batch(() => {
      // A copy, so that asking the same again moves the focus to the answer too.
      why.query.value = { ...query };
      why.reply.value = why.replayShare.value = undefined;
      this.shownPart.value = 'picture';
    });
    this.leaveTrace();
    this.terminalSize.shrink();
    this.#send({ type: 'why', query });
  }

  /** Shows the cluster as it was, or as it is if `atUs` is undefined. The lab keeps running. */
  lookBack(atUs: number | undefined, inside?: KeptInside): void {
    if (atUs === undefined) return this.history.returnToNow();
    this.leaveTrace();
    this.terminalSize.shrink();
    this.history.lookBack(atUs, inside);
  }

  /** Calls `act` after any boot, replay or rewind, or `onDropped` if the lab fails or is reset. */
  whenReady(act: () => void, onDropped?: () => void): void {
    this.actions.add({
      kind: 'request',
      onEnd: ({ status }) => (status === 'done' ? act() : onDropped?.()),
    });
  }

  #become(event: PhaseEvent): void {
    const phase = nextPhase(this.phase.peek(), event);
    if (phase === this.phase.peek()) return;
    this.phase.value = phase;
    this.queue.advance();
  }

  #endRun(event: PhaseEvent, reason: DropReason): void {
    this.#become(event);
    this.#watchdog.stop();
    this.#connection?.close();
    this.#connection = undefined;
    this.#lifetime.abort();
    this.#lifetime = new AbortController();
    if (event.type === 'open') this.queue.dropRun(reason);
    else this.queue.dropAll(reason);
  }

  #send(request: LabRequest): void {
    if (this.#connection === undefined) return;
    if (changesCluster(request)) {
      this.history.returnToNow();
      this.routes.clear();
    }
    this.#watchdog.expect();
    this.#connection.send(request);
  }

  #receive(reply: LabReply): void {
    this.#watchdog.reset();
    this.recordStore?.handleReply(reply);
    switch (reply.type) {
      case 'hello':
        if (reply.version !== PROTOCOL_VERSION) this.#fail(versionMismatch);
        return;
      case 'boot':
        if (reply.state === 'ready') this.replayed.value = undefined;
        return this.#become(reply);
      case 'opened':
        return this.#terminals.handleOpened(reply);
      case 'output':
        return this.#terminals.handleOutput(reply);
      case 'shells':
        this.#terminals.handleShells(reply);
        for (const { id, next } of reply.ended) this.queue.handleCommandEnd(id, next);
        return this.queue.advance();
      case 'steps':
        this.steps.value = reply.steps;
        return this.#ticks?.save();
      case 'history':
      case 'kept-inside':
      case 'past':
        return this.history.handleReply(reply);
      case 'clock':
        // Only the reader changes the speed, and a report may be older than their last choice.
        this.clock.value = { ...reply.clock, speed: this.clock.peek().speed };
        return this.#become(reply);
      case 'crash':
        if (reply.setup) return this.#fail(setupFailed(reply.message, reply.setup));
        return this.#fail(reply.cause ? loadFailures[reply.cause] : crashed(reply.message));
      default:
        this.show(reply);
        if (reply.type === 'command' && reply.why) this.askWhy(reply.why);
    }
  }

  #fail(failure: Failure): void {
    this.#endRun({ type: 'fail', failure }, 'failed');
  }
}
