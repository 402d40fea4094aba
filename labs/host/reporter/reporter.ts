import { findLoadedModule, SECOND } from '../../cluster/kernel/index.ts';
import type { CommandRecord } from '../../lessons/kit/definition/lesson.ts';
import { HistoryLog } from '../../observers/history/index.ts';
import { observeScenes, type SceneReader } from '../../observers/history/whole-scene.ts';
import { addKeyMoments } from '../key-moment/index.ts';
import type { Pacer } from '../server/pacer.ts';
import { hostsKey } from '../protocol/scene.ts';
import type { Input, LabReply, Scene, StepResult } from '../protocol/protocol.ts';
import type { FollowRequest } from '../protocol/shells.ts';
import type { Session } from '../session.ts';
import { Activity } from './activity.ts';
import { HistoryReport } from './history-report.ts';
import { firstInputOf } from './entered-line.ts';
import { describeShells } from './shell-report.ts';
import type { StateFeed } from './state-feed.ts';
import { findWhyQuery } from './why-query.ts';

/** The minimum interval between scenes. The diagram doesn't need them more often. */
const SCENE_MS = 100;
/** The minimum interval between scenes during a replay, which they slow down. */
const REPLAY_SCENE_MS = 500;
/** The minimum interval between updates of the progress bar. */
const PROGRESS_MS = 100;
/** The minimum interval between step checks. */
const CHECK_MS = 250;
/** How often a quiet lab is read and checked anyway, for changes that only time brings about. */
const QUIET_READ_US = 2 * SECOND;
/** In a Kubernetes lab these change all the time, and only the inspector shows them. */
const COUNTERS = /"(?:commitIndex|appliedIndex|revision|watches)":\d+/g;

/**
 * Sends a lab's changes to the page. Output is sent immediately, scenes and step results are
 * throttled, and unchanged state isn't sent again.
 */
export class Reporter {
  /** Whether the diagram is visible. */
  isWatched = true;
  /** Whether the inspector is open. */
  isInspected = false;
  readonly activity: Activity;
  /** Additional reports that the page has asked for, such as request-report.ts. */
  readonly extras: ((isPaused: boolean) => void)[] = [];
  /** Whether to report the API endpoints for external clients. */
  areEndpointsWatched = false;
  /** Set for Kubernetes labs. */
  state: StateFeed | undefined;
  /** The results of the latest check. */
  steps: readonly StepResult[] = [];
  readonly #session: Session;
  readonly #now: () => number;
  readonly #reply: (reply: LabReply) => void;
  #history: HistoryReport | undefined;
  #takeWholeScene: SceneReader;
  #sceneUs = 0;
  #checkUs = 0;
  #sceneMs = -SCENE_MS;
  #checkMs = -CHECK_MS;
  #progressMs = -PROGRESS_MS;
  #followed: FollowRequest | undefined;
  #sshKey = '{}';
  #rulesKey = '[]';
  #lastCommand: CommandRecord | undefined;
  /** The last report of each kind, for skipping duplicates. */
  readonly #lastSent = new Map<string, string>();

  /** @param now The host's real clock, in milliseconds. */
  constructor(session: Session, now: () => number, reply: (reply: LabReply) => void) {
    this.#session = session;
    this.#now = now;
    this.#reply = reply;
    this.activity = new Activity(now);
    this.#takeWholeScene = observeScenes(session.cluster);
  }

  /** Call once the lab's own setup has run and `state` is set, and before the first input. */
  startHistory(): void {
    this.#takeWholeScene = observeScenes(this.#session.cluster, this.state?.read);
    const log = new HistoryLog(this.#session.cluster.kernel, this.#takeWholeScene);
    this.#session.beforeFault = () => log.prepareForFault();
    this.#session.afterFault = () => log.noteFault();
    this.#history = new HistoryReport(log);
  }

  get history(): HistoryLog | undefined {
    return this.#history?.log;
  }

  /** Call before a new input takes effect, and never for a replayed one. */
  noteInput(input: Input): void {
    const firstInput = firstInputOf(this.#session, input);
    if (firstInput !== undefined) this.state?.read.routes.noteLine(firstInput);
  }

  readScene(): Scene {
    return this.#takeWholeScene();
  }

  reportPast(atUs: number): void {
    this.#reply({ type: 'past', scene: this.#history!.sceneAt(atUs) });
  }

  /** A command's output is sent before its end, and a prompt changes only along with output. */
  reportOutput(followed = this.#followed): void {
    const session = this.#session;
    // An ssh session freezes without any output.
    const ssh = session.observeSsh();
    const sshKey = JSON.stringify(ssh);
    let hasNews = followed !== this.#followed || sshKey !== this.#sshKey;
    this.#followed = followed;
    this.#sshKey = sshKey;
    for (const terminal of session.cluster.consoles.keys()) {
      const text = session.takeOutput(terminal);
      if (text !== '') this.#reply({ type: 'output', terminal, text });
      hasNews ||= text !== '';
    }
    if (!hasNews) return;
    this.activity.note();
    const shells = describeShells(session.cluster, ssh, followed);
    this.#sendIfChanged('shells', JSON.stringify(shells), shells);
  }

  reportSteps(): void {
    const checked = this.#session.checkSteps({ hasTimes: true });
    const { history } = this;
    const steps = history ? addKeyMoments(this.#session, checked, history) : checked;
    this.steps = steps;
    this.#sendIfChanged('steps', JSON.stringify(steps), { type: 'steps', steps });
  }

  report(pacer: Pacer | undefined): void {
    const session = this.#session;
    // Send the record first, so that if the lab crashes, the page has the inputs that caused it.
    const recorded = pacer && session.takeRecorded();
    if (recorded) this.#reply({ type: 'recorded', ...recorded });
    this.reportOutput();
    for (const { line, code } of this.#takeCommands()) {
      const why = findWhyQuery(line, code);
      if (pacer) this.#reply({ type: 'command', line, code, ...(why && { why }) });
    }
    // While the kernel waits for a module, the cluster is mid-update. Don't check or draw it.
    if (session.isStalled) return;
    for (const piece of session.takeHttp()) this.#reply({ type: 'http', piece });
    if (this.areEndpointsWatched) {
      const entrances = session.observeEndpoints();
      this.#sendIfChanged('entrances', JSON.stringify(entrances), { type: 'entrances', entrances });
    }
    const nowMs = this.#now();
    if (this.#mayBeQuiet(pacer)) this.activity.compare(this.#history?.log.changes.read());
    else this.activity.note();
    const isStale = (readUs: number): boolean =>
      !this.activity.isQuiet || session.nowUs - readUs >= QUIET_READ_US;
    if (nowMs - this.#checkMs >= CHECK_MS && isStale(this.#checkUs)) {
      this.#checkUs = session.nowUs;
      this.#checkMs = nowMs;
      this.reportSteps();
    }
    // Don't throttle while paused: reports stop soon, so the final scene might never be sent.
    const isPaused = pacer?.speed === 0 && !pacer.isBusy;
    const isDue =
      nowMs - this.#sceneMs >= this.#scenePauseMs && (this.isInspected || isStale(this.#sceneUs));
    // An edited rule gets a notice even where no diagram is shown.
    const hasRuleNews = JSON.stringify(session.cluster.kernel.rules.edits) !== this.#rulesKey;
    if (hasRuleNews || (this.isWatched && (isPaused || isDue))) {
      this.#sceneMs = nowMs;
      this.#reportScene();
    }
    this.#reportRoutes();
    this.#reportHistory();
    for (const reply of session.incident?.takeReplies() ?? []) this.#reply(reply);
    for (const report of this.extras) report(isPaused);
    if (pacer) this.#reportClock(pacer);
  }

  /** Keeps the page's watchdog from giving up on a lab that is busy but has nothing to show. */
  reportLoading(): void {
    this.#sendIfChanged('loading', String(Math.floor(this.#now() / 1_000)), { type: 'loading' });
  }

  /**
   * Call this before the first input, because the debrief shows the snapshot that is taken here.
   */
  reportIncidentBrief(): void {
    const brief = this.#session.incident?.brief;
    if (!brief || !this.state) return;
    const scene = this.#takeWholeScene();
    const why = findLoadedModule('why')?.explainIncident(this.#session, this.state.read);
    this.#reply({ type: 'incident-brief', brief, scene, ...(why && { why }) });
  }

  /** Reports a replay's output and progress, and now and then its scene. */
  reportReplay(endUs: number): void {
    this.reportProgress(endUs);
    const nowMs = this.#now();
    if (nowMs - this.#sceneMs < Math.max(REPLAY_SCENE_MS, this.#scenePauseMs)) return;
    this.#sceneMs = nowMs;
    this.#reportScene();
  }

  /** `reportReplay` without the scene. */
  reportProgress(endUs: number): void {
    this.reportOutput();
    const nowMs = this.#now();
    if (nowMs - this.#progressMs < PROGRESS_MS) return;
    this.#progressMs = nowMs;
    this.sendReplayProgress(endUs);
  }

  /** Sends the scene that a replay ended on, so that later scenes hold only new changes. */
  reportReplayEnd(): void {
    this.#takeCommands();
    const last = this.#lastCommand;
    if (last) this.#reply({ type: 'last-command', line: last.line, code: last.code });
    this.#reportScene();
    this.#reportHistory();
    this.activity.note();
    // A paused lab reports only once, so that report has to include the steps.
    this.#checkMs = -CHECK_MS;
  }

  sendReplayProgress(endUs: number): void {
    const { nowUs, record } = this.#session;
    this.#reply({ type: 'replaying', inputs: record.length, nowUs, endUs });
  }

  #mayBeQuiet(pacer: Pacer | undefined): boolean {
    // An etcd lab draws every message, and a running command may print at any moment.
    if (!pacer?.isInRealTime || (this.isWatched && !this.state)) return false;
    return [...this.#session.cluster.consoles].every(
      ([name, { tty }]) => tty.prompt !== undefined || this.#session.foreground(name) === undefined,
    );
  }

  get #scenePauseMs(): number {
    return Math.max(SCENE_MS, this.state?.pauseMs ?? 0);
  }

  #takeCommands(): readonly CommandRecord[] {
    const { commands } = this.#session;
    const fresh = commands.slice(commands.findLastIndex((one) => one === this.#lastCommand) + 1);
    this.#lastCommand = commands.at(-1);
    return fresh;
  }

  #reportRoutes(): void {
    const followed = this.state?.read.routes;
    if (this.activity.isQuiet) followed?.endLine();
    const routes = followed?.take();
    if (routes?.[0]) this.#reply({ type: 'routes', routes });
  }

  #reportHistory(): void {
    const reply = this.#history?.takeReply();
    if (!reply) return;
    this.activity.note();
    this.#reply(reply);
  }

  #reportScene(): void {
    const whole = this.#takeWholeScene();
    this.#sceneUs = whole.atUs;
    this.#rulesKey = JSON.stringify(whole.rules ?? []);
    this.#history?.noteLiveScene(whole);
    const { cluster: state, ...scene } = whole;
    const cluster = state && this.state?.takeChanges(state);
    // Only an etcd lab's ring draws messages.
    const traffic = state ? [] : this.#session.takeTraffic();
    const key = hostsKey(scene);
    if (cluster || traffic.length > 0) this.#lastSent.delete('scene');
    this.#sendIfChanged('scene', state && !this.isInspected ? key.replace(COUNTERS, '') : key, {
      type: 'scene',
      scene,
      traffic,
      ...(cluster && { cluster }),
    });
  }

  #reportClock({ fastForward, isAsleep, isBusy, isResting, sleepCause, speed }: Pacer): void {
    const { nowUs } = this.#session;
    const waiting = speed === 0 ? this.#waitingCommand() : undefined;
    const { skippedUs } = this.#session.cluster.kernel.calendar;
    const clock = {
      ...(skippedUs > 0 && { skippedUs }),
      nowUs,
      speed,
      isBusy,
      isAsleep,
      ...(sleepCause && { sleepCause }),
      ...(isResting && { isResting }),
      ...(waiting && { waiting }),
      ...(fastForward && { fastForward }),
    };
    // Redrawing the countdown after every slice would take CPU time from the simulation.
    const stepUs = this.activity.isQuiet ? SECOND : SECOND / 10;
    const beat = Math.floor(fastForward ? this.#now() / 100 : nowUs / stepUs);
    const news = JSON.stringify({ ...clock, nowUs: beat });
    this.#sendIfChanged('clock', news, { type: 'clock', clock });
  }

  #waitingCommand(): string | undefined {
    for (const terminal of this.#session.cluster.consoles.keys()) {
      const command = this.#session.foreground(terminal);
      if (command !== undefined) return command;
    }
    return undefined;
  }

  #sendIfChanged(kind: string, news: string, reply: LabReply): void {
    if (this.#lastSent.get(kind) === news) return;
    this.#lastSent.set(kind, news);
    this.#reply(reply);
  }
}
