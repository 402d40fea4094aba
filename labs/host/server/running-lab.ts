import { findLoadedModule, loadedModules, type HostTask } from '../../cluster/kernel/index.ts';
import type { Toolbox } from '../../shell/programs.ts';
import { TrafficRecorder } from '../../observers/requests/recorder.ts';
import { Controls } from './controls.ts';
import { handleFileRequest } from './file-access.ts';
import { Pacer, type HostClock } from './pacer.ts';
import { loadSolver, stepsBeforeTask } from '../steps/play-step.ts';
import { findSetupInputs } from '../protocol/setup-mark.ts';
import type {
  ExtendReplayRequest,
  Input,
  LabReply,
  LabRequest,
  OpenRequest,
  Recording,
  Replay,
  WhyQuery,
} from '../protocol/protocol.ts';
import type { FileRequest } from '../protocol/files.ts';
import { keyInsideOf } from '../protocol/key-task.ts';
import type { LogRequest } from '../protocol/logs.ts';
import { replayTask } from '../replay.ts';
import type { Reporter } from '../reporter/reporter.ts';
import { playTask } from '../player/play-task.ts';
import type { Session } from '../session.ts';
import { BackOffs } from '../waits/back-offs.ts';
import { isAnythingPending } from '../waits/pending.ts';
import type * as tracing from '../reporter/trace-report.ts';
import type { InsideReport } from '../reporter/inside-report.ts';
import type { RequestReport } from '../reporter/request-report.ts';

/** The requests that leave a quiet lab quiet. The page repeats most of them on a timer. */
const PASSIVE = new Set<LabRequest['type']>(['look-back', 'ask-record', 'ask-logs', 'read-path']);

/** What `LabServer` provides to a running lab. */
export interface LabContext {
  readonly session: Session;
  readonly reporter: Reporter;
  readonly clock: HostClock;
  readonly reply: (reply: LabReply) => void;
  /** Runs a callback from outside a request, such as a timer. If it throws, the lab crashes. */
  readonly guarded: (run: () => void) => void;
}

/** A booted lab that carries out the page's requests. */
export class RunningLab {
  readonly #context: LabContext;
  readonly #tape: TrafficRecorder;
  readonly #backOffs = new BackOffs();
  #pacer: Pacer | undefined;
  /** Set when the Requests pane is first opened. */
  #requestReport: Promise<RequestReport> | undefined;
  #trace: tracing.TraceReport | undefined;
  #inside: InsideReport | undefined;
  #cancelWhy: (() => void) | undefined;

  constructor(around: LabContext) {
    this.#context = around;
    this.#tape = new TrafficRecorder(around.session.cluster.kernel);
    around.session.cluster.kernel.backOffs = this.#backOffs;
  }

  *complete(toolbox: Toolbox): HostTask {
    const { reporter, session } = this.#context;
    yield* session.complete(toolbox, Controls, () => reporter.reportLoading());
    // The debrief explains the outage as it was when the reader was paged.
    if (session.lesson.incident?.symptom && !loadedModules.has('why')) yield 'why';
  }

  /** Runs the replay, script or earlier steps that the open request asks for. */
  *prepare({ passed = [], replay, script, step }: OpenRequest): HostTask {
    const { session } = this.#context;
    if (replay) yield* this.restore(replay, passed);
    else if (script) yield* this.#setUp((between) => playTask(session, script, { between }));
    else if (step !== undefined) {
      yield* this.#setUp((between) => stepsBeforeTask(session, step, between));
    }
  }

  /** Starts the clock. */
  start(speed: number): void {
    const { clock, guarded, reply, reporter, session } = this.#context;
    const pacer = new Pacer(session, clock, speed, () => guarded(() => reporter.report(pacer)));
    pacer.isQuiet = () => reporter.activity.isQuiet;
    pacer.isPending = () => this.#isPending();
    reporter.activity.note();
    this.#pacer = pacer;
    session.beforeInput = (input) => this.#announce(input);
    const { markdown } = session;
    if (markdown) markdown.onTerminal = (terminal) => reply({ type: 'solving-in', terminal });
  }

  #isPending(): boolean {
    const { reporter, session } = this.#context;
    const { history, isInspected, state, steps } = reporter;
    // An etcd lab draws every heartbeat, and the inspector shows logs and counters.
    if (!state || !history || isInspected) return true;
    const lab = { session, read: state.read, history, steps, backOffs: this.#backOffs };
    return isAnythingPending(lab);
  }

  stop(): void {
    this.#pacer?.stop();
    this.#cancelWhy?.();
  }

  *executeRequest(request: Exclude<LabRequest, OpenRequest | ExtendReplayRequest>): HostTask {
    const { reporter, session } = this.#context;
    const pacer = this.#pacer!;
    if (!PASSIVE.has(request.type)) {
      if (reporter.activity.isQuiet || pacer.isResting) pacer.refresh();
      reporter.activity.note();
    }
    switch (request.type) {
      case 'type':
      case 'resize':
      case 'fault':
      case 'write-file':
      case 'http':
      case 'http-word':
      case 'http-cancel':
        session.input(request);
        if (request.type === 'http') pacer.outsidePrograms.note(request);
        pacer.hurry();
        break;
      case 'read-path':
      case 'save-file':
        yield* this.#accessFile(request);
        break;
      case 'pass':
        session.passSteps(request.steps);
        reporter.reportSteps();
        break;
      case 'speed':
        pacer.setSpeed(request.speed);
        break;
      case 'fast-forward':
        pacer.isFastForwardOn = request.isOn;
        break;
      case 'skip':
        pacer.skip(request.byUs);
        break;
      case 'solve':
        yield* this.#solve(request.step, request.isSetup);
        break;
      case 'solve-section':
        session.markdown?.solveSection(request.lines);
        pacer.hurry();
        break;
      case 'visibility':
        pacer.setHidden(request.isHidden);
        if (request.isHidden) findLoadedModule('why')?.dropReruns(session);
        break;
      case 'replay':
        yield* this.#takeOver(request.recording, pacer);
        break;
      default:
        yield* this.#answer(request, pacer);
    }
  }

  /** Handles the requests that only choose what the lab reports. */
  *#answer(request: LabRequest, pacer: Pacer): HostTask {
    const { reporter, session } = this.#context;
    switch (request.type) {
      case 'follow':
        reporter.reportOutput(request);
        break;
      case 'ask-logs':
        this.#sendLogs(request);
        break;
      case 'look-back':
        reporter.reportPast(request.atUs);
        break;
      case 'watch':
        reporter.isWatched = request.isWatching;
        session.takeTraffic();
        break;
      case 'inspect':
        reporter.isInspected = request.isOpen;
        pacer.refresh();
        break;
      case 'wire':
      case 'ask-body':
        if (request.type === 'wire')
          reporter.activity.setOpen('requests', request.look === 'shown');
        void this.#askRequestReport(request);
        break;
      case 'trace':
        (yield* this.#loadTrace()).reset(request.isOn);
        break;
      case 'inside':
        reporter.activity.setOpen('inside', request.query !== undefined);
        (yield* this.#loadInside()).ask(request.query);
        break;
      case 'keep-inside':
        (yield* this.#loadInside()).keep(session, request.step);
        break;
      case 'why':
        yield* this.#answerWhy(request.query);
        break;
      case 'watch-entrances':
        reporter.areEndpointsWatched = true;
        pacer.isKeptAwake = true;
        reporter.report(pacer);
        break;
      case 'ask-record':
        yield* session.cluster.kernel.runTask(session.nowUs);
        // Flush pending output first, since the lab may be about to move to another host.
        reporter.report(pacer);
        this.#sendRecord(pacer, request.since ?? 0);
        break;
      default:
    }
  }

  async #askRequestReport(
    request: Extract<LabRequest, { type: 'wire' | 'ask-body' }>,
  ): Promise<void> {
    const requestReport = await this.#loadRequestReport().catch((error: unknown) => {
      this.#requestReport = undefined;
      this.#context.reply({ type: 'unloaded', what: 'The request list', message: String(error) });
    });
    if (requestReport) this.#context.guarded(() => requestReport.handleRequest(request));
  }

  /** Continues a lab that was running on another host. */
  *#takeOver(recording: Recording, pacer: Pacer): HostTask {
    const { reporter, session } = this.#context;
    if (recording.solving.step !== undefined) yield* loadSolver();
    // The page already has these inputs.
    session.beforeInput = undefined;
    yield* replayTask(session, recording, () => reporter.report(undefined));
    session.beforeInput = (input) => this.#announce(input);
    session.resumeProgress(recording);
    session.markdown?.checks.skipPassed(recording.passed);
    reporter.report(pacer);
    this.#sendRecord(pacer, session.record.length);
    pacer.skip(recording.skipUs);
  }

  /**
   * Uses a plain `import()` rather than a kernel module, so a failed download can't end the lab.
   */
  #sendLogs({ source }: LogRequest): void {
    const { reply, session } = this.#context;
    import('./recent-logs.ts')
      .then(({ recentLogs }) => reply(recentLogs(session.cluster, source)))
      .catch((error: unknown) => {
        reply({ type: 'logs', source, lines: [], error: 'The logs failed to load.' });
        reply({ type: 'unloaded', what: 'The log', message: String(error) });
      });
  }

  *#accessFile(request: FileRequest): HostTask {
    const { reply, session } = this.#context;
    // A save must be checked against the same state that it is applied to.
    if (request.type === 'save-file') yield* session.cluster.kernel.runTask(session.nowUs);
    const result = handleFileRequest(session, request);
    reply({ type: 'file', id: request.id, result });
    if (result.kind === 'saved') this.#pacer!.hurry();
  }

  /**
   * Sends a command or fault to the page before running it. Other keys wait for the next report.
   */
  #announce(input: Input): void {
    const { reply, reporter, session } = this.#context;
    reporter.noteInput(input);
    this.#trace?.noteInput(input);
    if (!startsWork(input)) return;
    reply({ type: 'recorded', ...session.peekRecorded() });
    this.#inside?.keeper?.noteAction(input);
  }

  /** Restores a saved lab by replaying it, or the next part of it, and reports progress. */
  *restore(replay: Replay, passed: readonly string[]): HostTask {
    const { reply, reporter, session } = this.#context;
    reply({ type: 'boot', state: 'replaying' });
    const ofSetups = findSetupInputs([...session.record, ...replay.record]);
    const hasWork = replay.record.some(({ input }) => startsWork(input));
    const kept = hasWork ? session.lesson.words.steps.filter(keyInsideOf) : [];
    const keep = kept[0] && (yield* this.#loadInside()).keepReplayed(session, kept);
    session.beforeInput = (input) => {
      reporter.sendReplayProgress(replay.endUs);
      if (startsWork(input)) keep?.(input);
      // Some checks hold only until the next input, such as "the scheduler is stopped".
      if (replay.rechecksSteps && !ofSetups.has(session.record.length - 1)) session.checkSteps();
    };
    const report = yield* replayTask(session, replay, () =>
      replay.isHidden ? reporter.reportProgress(replay.endUs) : reporter.reportReplay(replay.endUs),
    );
    reporter.sendReplayProgress(replay.endUs);
    keep?.();
    reply({ type: 'replayed', ...report });
    session.markdown?.checks.skipPassed(passed);
    if (!replay.solving) return;
    if (replay.solving.step !== undefined) yield* loadSolver();
    session.resumeProgress({ passed: [], solving: replay.solving });
  }

  /** Runs a script or the steps before a given one, and reports progress. */
  *#setUp(task: (between: (share: number) => void) => HostTask): HostTask {
    const { reply, reporter, session } = this.#context;
    reply({ type: 'boot', state: 'preparing' });
    yield* task((share) => reporter.reportReplay(session.nowUs / Math.max(share, 0.01)));
  }

  /** Loads the request log's code on first use, since most readers never open that pane. */
  #loadRequestReport(): Promise<RequestReport> {
    const { clock, reply, reporter, session } = this.#context;
    this.#requestReport ??= import('../reporter/request-report.ts').then(
      ({ RequestReport: Report }) => {
        const requestReport = new Report(session, this.#tape, () => clock.now(), reply);
        reporter.extras.push(() => requestReport.report());
        return requestReport;
      },
    );
    return this.#requestReport;
  }

  /**
   * Loads the tracing code. Later requests are queued during the download, so a command that is
   * sent right after tracing is turned on is still traced.
   */
  *#loadTrace(): HostTask<tracing.TraceReport> {
    if (this.#trace) return this.#trace;
    if (!loadedModules.has('trace')) yield 'trace';
    const { clock, reply, reporter, session } = this.#context;
    const { TraceReport } = findLoadedModule('trace')!;
    const trace = new TraceReport(session, reporter.state?.read, reply);
    reporter.extras.push(() => trace.report(clock.now()));
    this.#trace = trace;
    return trace;
  }

  *#loadInside(): HostTask<InsideReport> {
    if (!loadedModules.has('inside')) yield 'inside';
    const { clock, reply, reporter, session } = this.#context;
    const { InsideReport: Report } = findLoadedModule('inside')!;
    return (this.#inside ??= new Report(
      session.cluster.kernel,
      reporter,
      () => clock.now(),
      reply,
    ));
  }

  *#solve(step: string, isSetup = false): HostTask {
    const { session } = this.#context;
    yield* loadSolver();
    session.skipSleeps();
    if (isSetup) session.setUp(step);
    else session.solve(step);
    this.#pacer!.hurry();
  }

  *#answerWhy(query: WhyQuery): HostTask {
    if (!loadedModules.has('why')) yield 'why';
    yield* this.#context.session.cluster.kernel.finishStall();
    this.#cancelWhy?.();
    this.#cancelWhy = findLoadedModule('why')!.answerWhy(this.#context, query);
  }

  #sendRecord({ skipUs }: Pacer, since: number): void {
    this.#context.reply({ type: 'record', ...this.#context.session.recording(since), skipUs });
  }
}

function startsWork(input: Input): boolean {
  return input.type === 'type'
    ? /[\r\n\t]/.test(input.text)
    : input.type === 'fault' || input.type === 'write-file';
}
