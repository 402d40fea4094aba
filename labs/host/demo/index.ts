/*
 * One run of a demo: a playground session, the observers that its view needs, and its controls.
 * Everything that changes the cluster is a recorded input, so the playground can continue from it.
 * record-figure.ts plays a run's experiment for the build, and demo-server.ts plays one for a page.
 */
import { SECOND, type HostTask } from '../../cluster/kernel/index.ts';
import { listActions } from '../../demos/demo.ts';
import type { Control, ControlAction, Demo, DemoState, Phase } from '../../demos/demo.ts';
import { choosePhase, formatPhase, TARGETS } from '../../demos/phases.ts';
import { hasSteps } from '../../demos/view.ts';
import { findPlayground } from '../../lessons/playground/lesson.ts';
import { verdictFor, type Verdict } from '../../observers/account/verdict.ts';
import type { ClientRequest } from '../../observers/clients/client-shape.ts';
import { ComponentCalls, sampleHeartbeats, TRIAL_CALLS } from '../../observers/clients/index.ts';
import { observeScenes, type SceneReader } from '../../observers/history/whole-scene.ts';
import type { StateReader } from '../../observers/state/index.ts';
import { Tracer } from '../../observers/trace/index.ts';
import { readRuleFiles } from '../../rules/files.ts';
import { pathOfRule } from '../../rules/index.ts';
import { commandOf, isSavedFile, parseWait, type SavedFile } from '../../topology/action.ts';
import { runWithImports } from '../modules/index.ts';
import type { Parts } from '../parts.ts';
import { playTask } from '../player/play-task.ts';
import type { DemoLog } from '../protocol/demo.ts';
import { EDIT_RULE, type DemoRecord, type DemoUse, type PanelFrame } from '../protocol/figure.ts';
import type { HealthLevel, LevelChange, Mark } from '../protocol/history.ts';
import type { CommandTrace, Scene } from '../protocol/protocol.ts';
import { Controls } from '../server/controls.ts';
import { Session } from '../session.ts';
import { assertActions, assertPhases, assertSucceeded } from './check-demo.ts';
import { findEntry, Monitor, type MonitorReport } from './monitors.ts';
import { TrialMeter } from './trial-meter.ts';

/** Phases are judged at this interval, so their times don't depend on the speed of the host. */
export const TICK_US = SECOND / 4;
/** The playground has to replay all of a run, so the clock stops this long after a change. */
const IDLE_MAX_US = 90 * SECOND;
/** No wait lasts this long, unless the reader has broken whatever would end it. */
const WAIT_MAX_US = 600 * SECOND;
/** Long enough for every node to send a heartbeat. */
const WARM_UP_S = 11;
/** Beyond this many, the oldest are dropped. */
export const MARKS_MAX = 200;

const LEVELS: Readonly<Record<Verdict, HealthLevel>> = {
  works: 'up',
  unsettled: 'partial',
  fails: 'down',
};

/** What a run says about itself, whatever its view. */
export interface DemoStatus {
  readonly text: string;
  /** At any time so far. */
  readonly isGoalMet: boolean;
  /** The ids of the buttons that can't be used now. */
  readonly disabled: readonly string[];
  readonly monitors: readonly MonitorReport[];
  /** What happens to each client's requests, as of the text. */
  readonly verdicts: PanelFrame['verdicts'];
  /** The levels of the demo's strip. */
  readonly levels: readonly LevelChange[];
  readonly marks: readonly Mark[];
  readonly milestones: NonNullable<PanelFrame['milestones']>;
  readonly trace: Pick<CommandTrace, 'changes' | 'hops'>;
  /** The latest action's first hop, because a trace can continue an earlier one. */
  readonly firstStep: number;
}

export class DemoRun {
  readonly demo: Demo;
  readonly session: Session;
  readonly uses: DemoUse[] = [];
  /** Gets each request that the view draws. */
  onRequest: ((request: ClientRequest) => void) | undefined;
  /** Missing unless the view draws them. */
  calls: ComponentCalls | undefined;
  /** Only for a demo with a rule, as is the text of the rule's file. */
  readonly meter: TrialMeter | undefined;
  ruleText = '';
  /** When the setup was done. */
  readyUs = 0;
  readonly #readState: StateReader | undefined;
  readonly #readScene: SceneReader;
  #monitors: readonly Monitor[] = [];
  #marks: readonly Mark[] = [];
  #tracer: Tracer | undefined;
  #off: readonly string[];
  #switchedUs = 0;
  #firstStep = 0;
  #activeUs = 0;
  /** A frame reads it several times. */
  #scene: Scene | undefined;
  #hasFailed = false;
  /** What the latest control has left to do after a pause. */
  #paused: { readonly untilUs: number; readonly actions: readonly ControlAction[] } | undefined;
  #phase: Phase | undefined;
  #text = '';
  #verdicts: DemoStatus['verdicts'] = {};
  #levels: readonly LevelChange[] = [];
  #isGoalMet = false;
  readonly #milestones = new Map<string, number>();

  private constructor(demo: Demo, session: Session, readState: StateReader | undefined) {
    this.demo = demo;
    this.session = session;
    this.#readState = readState;
    this.#readScene = observeScenes(session.cluster, readState);
    this.#off = demo.controls.filter((one) => 'startsOff' in one).map(({ id }) => id);
    if (demo.rule === undefined) return;
    this.meter = new TrialMeter(session.cluster, demo.rule.name, demo.measures!);
    this.ruleText = readRuleFiles()[demo.rule.name];
  }

  /** @param pause called between the stages, so that a host can serve other demos meanwhile */
  static async open(demo: Demo, parts: Parts, pause?: () => Promise<void>): Promise<DemoRun> {
    const runStage = async (task: HostTask): Promise<void> => {
      await runWithImports(parts.modules, task);
      await pause?.();
    };
    const lesson = findPlayground(`playground/${demo.cluster}`)!;
    const { profile: name } = lesson.topology;
    const session = new Session({ lesson, profile: await parts.profile(name) });
    await runStage(session.boot());
    const follow = name === 'etcd' ? undefined : await parts.observer?.(name);
    const startReading = follow?.(session.cluster);
    await runStage(session.complete(await parts.toolbox(name), Controls));
    const run = new DemoRun(demo, session, startReading?.());
    assertPhases(demo);
    assertActions(demo, session, demo.setup);
    for (const action of demo.setup) {
      await runStage(run.#perform([action], false));
      assertSucceeded(demo, session, action);
    }

    run.#startTraffic();
    const warmUpS = run.hasClock ? WARM_UP_S : 1;
    for (let second = 0; second < warmUpS; second++) await runStage(run.#wait(SECOND));
    run.readyUs = run.#switchedUs = run.#activeUs = session.nowUs;
    run.#judge();
    return run;
  }

  /** False for a view that replays each action in steps. */
  get hasClock(): boolean {
    return !hasSteps(this.demo.draws);
  }

  get phase(): Phase {
    return this.#phase!;
  }

  /** The multiple of real time to play at. It's 0 once there's nothing more to see. */
  get speed(): number {
    const { nowUs } = this.session;
    if (!this.hasClock || nowUs - this.#activeUs > IDLE_MAX_US) return 0;
    return nowUs - this.#usedUs < WAIT_MAX_US ? (this.#phase?.speed ?? 1) : 1;
  }

  get state(): DemoState {
    const { session } = this;
    return {
      scene: this.#scene?.atUs === session.nowUs ? this.#scene : this.#takeScene(),
      off: this.#off,
      used: this.uses.map(({ id }) => id),
      hasFailed: this.#hasFailed,
      seconds: (session.nowUs - this.#usedUs) / SECOND,
    };
  }

  get status(): DemoStatus {
    const { state } = this;
    const { controls, phases } = this.demo;
    const { changes, hops = [] } = this.#tracer?.read() ?? {};
    const isDisabled = (control: Control): boolean =>
      'press' in control && control.isEnabled?.(state) === false;
    return {
      text: this.#text,
      isGoalMet: this.#isGoalMet,
      disabled: controls.filter(isDisabled).map(({ id }) => id),
      monitors: this.#monitors.map(({ report }) => report),
      verdicts: this.#verdicts,
      levels: this.#levels,
      marks: this.#marks,
      milestones: phases
        .flatMap(({ milestone }) => milestone ?? [])
        .map((label) => {
          const seconds = this.#milestones.get(label);
          return { label, ...(seconds !== undefined && { seconds }) };
        }),
      trace: { hops, ...(changes && { changes }) },
      firstStep: this.#firstStep,
    };
  }

  get record(): DemoRecord {
    const { endUs, record, seed } = this.session.recording(0);
    return { endUs, record, seed };
  }

  /** Whether the run can still become the one that a log describes. */
  leadsTo({ endUs, uses }: DemoLog): boolean {
    const isSoFar = this.uses.every(
      ({ atUs, id, source }, at) =>
        uses[at]?.id === id && uses[at].atUs === atUs && uses[at].source === source,
    );
    return isSoFar && this.session.nowUs <= (uses[this.uses.length]?.atUs ?? endUs);
  }

  /** The tasks that take the run to the end of a log. Finish each before taking the next. */
  *replay({ endUs, uses }: DemoLog): Generator<HostTask, void> {
    for (const { atUs, id, source } of uses.slice(this.uses.length)) {
      while (this.session.nowUs < atUs) yield this.tick();
      yield this.use(id, source);
    }
    while (this.session.nowUs < endUs) yield this.tick();
  }

  /**
   * Flips a switch or presses a button. A disabled button does nothing.
   *
   * @param source the rule's new text, for `EDIT_RULE`
   */
  *use(id: string, source?: string): HostTask {
    const control = findControl(this.demo, id, source);
    const atUs = this.session.nowUs;
    while (this.#paused) yield* this.#resume();
    const { state } = this;
    const wasOff = this.#off.includes(id);
    if ('press' in control && control.isEnabled?.(state) === false) return;
    if ('off' in control)
      this.#off = wasOff ? this.#off.filter((one) => one !== id) : [...this.#off, id];
    this.uses.push({ id, atUs, ...(id === EDIT_RULE && { source: source! }) });
    this.wake();
    if ('off' in control) this.#switchedUs = this.session.nowUs;
    if ('off' in control && !wasOff) this.#milestones.clear();
    this.#firstStep = Math.max(0, (this.#tracer?.read().hops.length ?? 0) - 1);
    this.#mark(markUse(control, wasOff, this.session.nowUs));
    const actions = 'press' in control ? control.press : wasOff ? control.on : control.off;
    const earlier = this.session.commands.at(-1);
    const planned = listActions(actions, state);
    assertActions(this.demo, this.session, planned);
    this.meter?.start(planned.filter((action) => typeof action === 'object' && 'writer' in action));
    yield* this.#perform(planned, this.demo.draws.type === 'trace');
    const latest = this.session.commands.at(-1);
    this.#hasFailed = latest !== earlier && latest!.code !== 0;
    this.#judge();
  }

  *tick(): HostTask {
    yield* this.#wait(TICK_US);
    if (this.#paused && this.session.nowUs >= this.#paused.untilUs) yield* this.#resume();
    this.#judge();
  }

  /** Restarts a clock that has stopped because nothing was happening. */
  wake(): void {
    this.#activeUs = this.session.nowUs;
  }

  get #usedUs(): number {
    return this.uses.at(-1)?.atUs ?? this.readyUs;
  }

  #startTraffic(): void {
    const { draws, monitors = [] } = this.demo;
    if (hasSteps(draws)) return;
    const { cluster } = this.session;
    const onRequest = (request: ClientRequest): void => {
      this.meter?.noteRequest(request);
      if (draws.traffic.includes(request.kind)) this.onRequest?.(request);
    };
    this.#monitors = monitors.map((name) => new Monitor(cluster, name, onRequest));
    if (draws.traffic.includes('raft')) sampleHeartbeats(cluster.kernel, onRequest);
    else if (draws.traffic.some((kind) => !monitors.some((name) => name === kind)))
      this.calls = new ComponentCalls(cluster.kernel, onRequest, this.meter && TRIAL_CALLS);
  }

  #mark(mark: Mark): void {
    this.#marks = [...this.#marks.slice(1 - MARKS_MAX), mark];
  }

  *#resume(): HostTask {
    const { actions } = this.#paused!;
    this.#paused = undefined;
    yield* this.#perform(actions, false);
  }

  *#perform(actions: readonly ControlAction[], isTraced: boolean): HostTask {
    const { session } = this;
    for (const [at, action] of actions.entries()) {
      if (typeof action === 'object' && 'pauseSeconds' in action) {
        const untilUs = session.nowUs + action.pauseSeconds * SECOND;
        this.#paused = { untilUs, actions: actions.slice(at + 1) };
        break;
      }

      const isWait = parseWait(action) !== undefined;
      if (isSavedFile(action)) this.#noteSave(action);
      else if (isTraced && !isWait && commandOf(action) !== undefined) this.#startTrace();
      // The tracer notices a blocked hop only if it's read while the cluster runs.
      const between = (): void => void (isWait && this.#tracer?.read());
      yield* playTask(session, [action], { hidesWaits: isWait, between });
      if (typeof action === 'object' && 'writer' in action) {
        this.meter!.noteWrite(action, session.commands.at(-1)!.code === 0);
      }
    }
    // Nobody reads the terminal.
    session.takeOutput('workstation');
  }

  #noteSave({ path, text }: SavedFile): void {
    const { rule } = this.demo;
    if (!rule || path !== pathOfRule(rule.name) || text === this.ruleText) return;
    this.ruleText = text;
    this.meter!.forgetDecisions();
  }

  #startTrace(): void {
    this.#tracer?.stop();
    this.#firstStep = 0;
    this.#tracer = new Tracer(this.session.cluster, this.#readState);
    this.#tracer.noteCommand(this.session.record.length + 1);
  }

  #wait(us: number): HostTask {
    return this.session.cluster.kernel.runTask(this.session.nowUs + us);
  }

  #takeScene(): Scene {
    const scene = this.#readScene(this.#readState && findEntry(this.session.cluster).name);
    this.#scene = this.meter ? { ...scene, trial: this.meter.trial } : scene;
    return this.#scene;
  }

  #judge(): void {
    const scene = this.#takeScene();
    // The scene has the meter's own list of events, so it gets the new ones too.
    this.meter?.update(scene);
    const { state } = this;
    const phase = choosePhase(this.demo, state);
    const isWaiting = phase.speed !== undefined && state.seconds * SECOND < WAIT_MAX_US;
    if (isWaiting) this.wake();
    this.#phase = phase;
    this.#text = formatPhase(phase, state.scene);
    this.#noteVerdicts(state);
    this.#isGoalMet ||= phase.isGoal === true;

    const label = phase.milestone;
    if (label === undefined || this.#milestones.has(label)) return;
    const atUs = this.session.nowUs;
    this.#milestones.set(label, Math.floor((atUs - this.#switchedUs) / SECOND));
    this.#mark({ atUs, kind: 'event', label, text: label });
  }

  #noteVerdicts({ scene }: DemoState): void {
    const { monitors = [], strip } = this.demo;
    // A write is drawn as yours, under the same label as a read.
    const labelled = monitors.filter((name) => name !== 'write');
    this.#verdicts = Object.fromEntries(
      labelled.map((name) => [name, verdictFor(scene, TARGETS[name]) ?? 'fails']),
    );
    const level = strip && LEVELS[this.#verdicts[strip]!];
    if (!level || level === this.#levels.at(-1)?.level) return;
    const atUs = this.#levels.length > 0 ? scene.atUs : 0;
    this.#levels = [...this.#levels.slice(1 - MARKS_MAX), { atUs, level }];
  }
}

function findControl({ controls, id: demo, rule }: Demo, id: string, source?: string): Control {
  if (id === EDIT_RULE && rule && source !== undefined)
    return {
      id,
      label: 'Edit the rule',
      press: [{ path: pathOfRule(rule.name), text: source }],
    };
  const control = controls.find((known) => known.id === id);
  if (control === undefined) throw new Error(`The demo '${demo}' has no '${id}'.`);
  return control;
}

/** A control's id is its short name: `cp-2 off`. */
function markUse(control: Control, wasOff: boolean, atUs: number): Mark {
  const { id, label } = control;
  if ('press' in control) return { atUs, kind: 'command', label: id, text: label };
  const position = wasOff ? 'on' : 'off';
  const power = { name: id, isOn: wasOff };
  return { atUs, kind: 'fault', label: `${id} ${position}`, text: `${label}: ${position}`, power };
}
