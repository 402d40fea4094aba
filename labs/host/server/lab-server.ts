import type { HostTask } from '../../cluster/kernel/index.ts';
import { LabFileError } from '../../markdown/markdown-lab.ts';
import { findLab } from '../find-lab.ts';
import { DownloadError, runWithImports, supplyModule } from '../modules/index.ts';
import type { HostClock } from './pacer.ts';
import type { Parts } from '../parts.ts';
import {
  PROTOCOL_VERSION,
  type LabReply,
  type LabRequest,
  type OpenRequest,
} from '../protocol/protocol.ts';
import { Reporter } from '../reporter/reporter.ts';
import { onTeamPage } from '../steps/team-page.ts';
import { ReplayExtensions } from './replay-extensions.ts';
import { RestoreProgress } from './restore.ts';
import { RunningLab } from './running-lab.ts';
import { Session } from '../session.ts';
import { StateFeed } from '../reporter/state-feed.ts';

/**
 * Serves one lab over the protocol, on any host that can pass messages and has a clock.
 *
 * Requests that arrive while the lab is opening or loading a module are queued in order, except
 * that a running lab looks back at once. An invalid request or an internal error produces a 'crash'
 * reply.
 */
export class LabServer {
  readonly #clock: HostClock;
  readonly #reply: (reply: LabReply) => void;
  readonly #parts: Parts;
  readonly #queue: LabRequest[] = [];
  readonly #extensions = new ReplayExtensions();
  #isLoading = false;
  #session: Session | undefined;
  #running: RunningLab | undefined;

  constructor(clock: HostClock, reply: (reply: LabReply) => void, parts: Parts) {
    this.#clock = clock;
    this.#reply = reply;
    this.#parts = parts;
    reply({ type: 'hello', version: PROTOCOL_VERSION });
  }

  /** Never throws. Errors are sent as a 'crash' reply. */
  receive(request: LabRequest): void {
    if (request.type === 'open') {
      this.#isLoading = true;
      this.#open(request).catch((error: unknown) => this.#fail(error));
    } else if (request.type === 'extend-replay') {
      // The page checks that a standby is alive, and its first report may take seconds.
      if (!request.replay.isOpenEnded) this.#reply({ type: 'loading' });
      this.#extensions.add(request);
    } else if (this.#isLoading && !(request.type === 'look-back' && this.#running)) {
      this.#queue.push(request);
      // Send a heartbeat, so that the page doesn't give up on the lab during a slow download.
      if (request.type === 'ask-record') this.#reply({ type: 'loading' });
    } else {
      this.#guarded(() => {
        if (!this.#running) throw new Error(`'${request.type}' came before 'open'`);
        this.#run(this.#running.executeRequest(request));
      });
    }
  }

  close(): void {
    this.#running?.stop();
    this.#running = this.#session = undefined;
  }

  async #open(asked: OpenRequest): Promise<void> {
    this.close();
    const { modules } = this.#parts;
    const lesson = onTeamPage(await findLab(asked, this.#parts), asked.markedSteps);
    const { profile: name } = lesson.topology;
    const toolbox = this.#parts.toolbox(name);
    const observer = this.#parts.observer?.(name);
    const profile = await this.#parts.profile(name);
    this.#reply({ type: 'boot', state: 'building' });
    const restore = new RestoreProgress(asked, this.#clock, this.#reply);
    const { reply } = restore;
    const request = await restore.migrate(lesson, this.#parts);
    const { seed } = request;
    // A Markdown lab's steps build on each other, so a new cluster starts at the first one.
    const passed = lesson.startMarkdown && !request.replay ? [] : request.passed;
    const given = { ...(seed !== undefined && { seed }), ...(passed && { passed }) };
    const session = new Session({ lesson, profile, ...given });
    this.#session = session;
    this.#sendOpened(session);
    reply({ type: 'boot', state: 'booting' });
    const reporter = new Reporter(session, () => this.#clock.now(), reply);
    const whileBooting = (): void => {
      // Send output during boot, because the workstation shows a prompt long before the cluster.
      reporter.reportOutput();
      reporter.reportLoading();
      if (request.replay) reporter.reportProgress(request.replay.endUs);
    };
    await runWithImports(modules, session.boot(whileBooting));
    // A Kubernetes cluster is drawn only after its add-ons are installed, or they'd look broken.
    if (!observer) reporter.report(undefined);
    const guarded = (run: () => void): void => this.#guarded(run);
    const labContext = { session, reporter, clock: this.#clock, reply, guarded };
    const running = new RunningLab(labContext);
    const startReading = observer && (await observer)(session.cluster);
    await runWithImports(modules, running.complete(await toolbox));
    reporter.state = startReading && new StateFeed(startReading());
    reporter.startHistory();
    if (startReading) {
      reporter.reportIncidentBrief();
      reporter.report(undefined);
    }
    await runWithImports(modules, running.prepare(request));
    let { replay, speed } = request;
    while (replay?.isOpenEnded) {
      ({ replay, speed } = await this.#extensions.next());
      await runWithImports(modules, running.restore(replay, []));
    }
    if (request.replay || request.script || request.step !== undefined) reporter.reportReplayEnd();
    this.#reply({ type: 'boot', state: 'ready' });
    running.start(speed ?? 1);
    this.#running = running;
    this.#drainQueue();
  }

  /** Runs a task synchronously unless it needs a module. */
  #run(task: HostTask): void {
    const step = task.next();
    if (step.done) return;
    this.#isLoading = true;
    this.#resume(task, step.value).catch((error: unknown) => this.#fail(error));
  }

  async #resume(task: HostTask, module: string): Promise<void> {
    const running = this.#running;
    await supplyModule(this.#parts.modules, module);
    await runWithImports(this.#parts.modules, task);
    // The lab may have been closed or replaced during the download.
    if (this.#running === running) this.#drainQueue();
  }

  #drainQueue(): void {
    this.#isLoading = false;
    for (const request of this.#queue.splice(0)) this.receive(request);
  }

  #sendOpened({ lesson, seed, cluster }: Session): void {
    const { id, firstTerminal } = lesson.words;
    const terminals = [...cluster.consoles.keys()];
    this.#reply({ type: 'opened', lesson: id, seed, terminals, firstTerminal });
  }

  #guarded(run: () => void): void {
    try {
      run();
      if (this.#session?.isStalled && !this.#isLoading) {
        this.#run(this.#session.cluster.kernel.finishStall());
      }
    } catch (error) {
      this.#fail(error);
    }
  }

  #fail(error: unknown): void {
    this.close();
    const message = error instanceof Error ? error.message : String(error);
    const isDownload = error instanceof DownloadError;
    const setup = error instanceof LabFileError && { line: error.line, output: error.output };
    this.#reply({
      type: 'crash',
      message,
      ...(isDownload && { cause: 'no-network' }),
      ...(setup && { setup }),
    });
  }
}
