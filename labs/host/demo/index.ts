/*
 * One run of a demo: a playground session, the observers that its view needs, and its controls.
 * Everything that changes the cluster is a recorded input, so the playground can continue from it.
 * demo-server.ts plays runs for a page, and figure.ts for the build and the tests.
 */
import { SECOND, type HostTask } from '../../cluster/kernel/index.ts';
import type { Action, Control, Demo, DemoState, Phase } from '../../demos/demo.ts';
import { findPlayground } from '../../lessons/playground/lesson.ts';
import { readBackends } from '../../observers/clients/backends.ts';
import type { ClientRequest } from '../../observers/clients/client-shape.ts';
import { tellStory } from '../../observers/inside/index.ts';
import type { Story } from '../../observers/inside/inside-shape.ts';
import type { StateReader } from '../../observers/state/index.ts';
import { Tracer } from '../../observers/trace/index.ts';
import { runWithImports } from '../modules/index.ts';
import type { Parts } from '../parts.ts';
import type { DemoFrame, DemoMoment, DemoRecord } from '../protocol/demo.ts';
import type { Mark } from '../protocol/history.ts';
import { SAMPLES_KEPT } from '../protocol/incident.ts';
import { Controls } from '../server/controls.ts';
import { Session } from '../session.ts';
import { scriptTask } from '../steps/play-script.ts';
import { DemoHistory } from './demo-history.ts';
import { Monitor } from './monitors.ts';

/** Phases are judged at this interval, so their times don't depend on the speed of the host. */
export const TICK_US = SECOND / 4;
/** The playground has to replay all of a run, so the clock stops this long after a change. */
const IDLE_MAX_US = 90 * SECOND;
/** No wait lasts this long, unless the reader has broken whatever would end it. */
const WAIT_MAX_US = 600 * SECOND;

/** The charts need a few requests to show a change, so those are played faster. */
const CHARTING_US = 5 * SECOND;
const CHARTING_SPEED = 5;

/** A longer run isn't replayed, because the reader would have to wait for all of it. */
export const REPLAY_USES_MAX = 100;
export const REPLAY_MAX_US = 600 * SECOND;

/** What it takes to repeat a run on a new cluster. */
export interface DemoLog {
  readonly uses: readonly { readonly id: string; readonly atUs: number }[];
  readonly endUs: number;
  /** When the clock was last woken. */
  readonly activeUs: number;
}

export class DemoRun {
  readonly demo: Demo;
  readonly session: Session;
  readonly #readState: StateReader | undefined;
  #monitors: readonly Monitor[] = [];
  #history: DemoHistory | undefined;
  #tracer: Tracer | undefined;
  #off: readonly string[];
  #used: readonly string[] = [];
  /** The time of each use, up to `REPLAY_USES_MAX`. */
  readonly #useTimesUs: number[] = [];
  #readyUs = 0;
  #usedUs = 0;
  #switchedUs = 0;
  #firstStep = 0;
  #activeUs = 0;
  #phase: Phase | undefined;
  #isGoalMet = false;
  readonly #milestones = new Map<string, number>();

  private constructor(demo: Demo, session: Session, readState: StateReader | undefined) {
    this.demo = demo;
    this.session = session;
    this.#readState = readState;
    this.#off = demo.controls.filter((one) => 'startsOff' in one).map(({ id }) => id);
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
    for (const action of demo.setup) await runStage(run.#perform([action], false));
    run.#monitors = (demo.monitors ?? []).map(
      (one) => new Monitor(session.cluster, one, () => run.#usedUs),
    );
    const warmUpS = run.#monitors.length > 0 ? SAMPLES_KEPT : 0;
    for (let second = 0; second < warmUpS; second++) await runStage(run.#wait(SECOND));
    // The strips start a second early, so that the first frame has something to draw.
    const scene = run.hasClock && !demo.hasNoStrips && run.#takeScene(run.state);
    await runStage(run.#wait(SECOND));
    run.#readyUs = run.#usedUs = run.#switchedUs = run.#activeUs = session.nowUs;
    run.#judge();
    if (scene)
      run.#history = new DemoHistory({ scene, text: run.#describe(run.state) }, session.nowUs);
    return run;
  }

  /** False for a view that replays each action in steps. */
  get hasClock(): boolean {
    return this.demo.draws.type !== 'trace' && this.demo.draws.type !== 'inside';
  }

  get phase(): Phase {
    return this.#phase!;
  }

  /** The multiple of real time to play at. It's 0 once there's nothing more to see. */
  get speed(): number {
    const { nowUs } = this.session;
    if (!this.hasClock || nowUs - this.#activeUs > IDLE_MAX_US) return 0;
    const sinceUs = nowUs - this.#usedUs;
    const isCharting = this.#monitors.length > 0 && this.#used.length > 0 && sinceUs < CHARTING_US;
    return sinceUs < WAIT_MAX_US ? (this.#phase?.speed ?? (isCharting ? CHARTING_SPEED : 1)) : 1;
  }

  get state(): DemoState {
    const [leader] = this.session
      .takeScene()
      .machines.flatMap(({ name, pods, units }) =>
        [...units, ...pods].flatMap(({ etcd }) =>
          etcd?.role === 'leader' ? { name, ...etcd } : [],
        ),
      )
      .sort((a, b) => b.term - a.term);
    const reports = this.#monitors.map(({ report }) => [report.name, report.health]);
    return {
      cluster: this.#readState?.(),
      etcdLeader: leader?.name,
      backends: readBackends(this.session.cluster.kernel),
      off: this.#off,
      used: this.#used,
      seconds: (this.session.nowUs - this.#usedUs) / SECOND,
      health: Object.fromEntries(reports),
    };
  }

  get record(): DemoRecord {
    const { endUs, record, seed } = this.session.recording(0);
    return { endUs, record, seed };
  }

  /** For a run that's too long to replay, it only sets the switches as the page shows them. */
  get log(): DemoLog {
    const endUs = this.session.nowUs;
    if (this.#used.length <= REPLAY_USES_MAX && endUs - this.#readyUs <= REPLAY_MAX_US) {
      const uses = this.#used.map((id, at) => ({ id, atUs: this.#useTimesUs[at]! }));
      return { uses, endUs, activeUs: this.#activeUs };
    }
    const uses = this.demo.controls
      .filter((one) => 'off' in one && this.#off.includes(one.id) !== 'startsOff' in one)
      .map(({ id }) => ({ id, atUs: 0 }));
    return { uses, endUs: 0, activeUs: 0 };
  }

  /** The tasks that take a new run to the end of a log. Finish each before taking the next. */
  *replay({ uses, endUs, activeUs }: DemoLog): Generator<HostTask, void> {
    for (const { id, atUs } of uses) {
      while (this.session.nowUs < atUs) yield this.tick();
      yield this.use(id);
    }
    while (this.session.nowUs < endUs) yield this.tick();
    this.#activeUs = Math.max(this.#activeUs, activeUs);
  }

  /** Flips a switch or presses a button. A disabled button does nothing. */
  *use(id: string): HostTask {
    const control = this.demo.controls.find((one) => one.id === id);
    if (control === undefined) throw new Error(`The demo '${this.demo.id}' has no '${id}'.`);
    const { state } = this;
    const wasOff = this.#off.includes(id);
    if ('press' in control && control.isEnabled?.(state) === false) return;
    if ('off' in control)
      this.#off = wasOff ? this.#off.filter((one) => one !== id) : [...this.#off, id];
    this.#used = [...this.#used, id];
    if (this.#used.length <= REPLAY_USES_MAX) this.#useTimesUs.push(this.session.nowUs);
    this.#usedUs = this.#activeUs = this.session.nowUs;
    if ('off' in control) this.#switchedUs = this.session.nowUs;
    if ('off' in control && !wasOff) this.#milestones.clear();
    this.#firstStep = Math.max(0, (this.#tracer?.read().hops.length ?? 0) - 1);
    this.#history?.mark(markUse(control, wasOff, this.session.nowUs));
    const actions = 'press' in control ? control.press : wasOff ? control.on : control.off;
    yield* this.#perform(actions(state), this.demo.draws.type === 'trace');
    this.#judge();
  }

  *tick(): HostTask {
    yield* this.#wait(TICK_US);
    this.#judge();
  }

  /** Restarts a clock that has stopped because nothing was happening. */
  wake(): void {
    this.#activeUs = this.session.nowUs;
  }

  /** Changes nothing. Throws for a demo without strips. */
  lookBack(atUs: number): DemoMoment {
    if (!this.#history) throw new Error(`The demo '${this.demo.id}' has no clock.`);
    return this.#history.at(atUs);
  }

  /** The API monitor's requests that have finished since the last call. */
  takeRequests(): ClientRequest[] {
    return this.#monitors.flatMap(({ requests }) => requests?.take() ?? []);
  }

  takeFrame(): DemoFrame {
    const { demo, session, state } = this;
    const { controls, draws, phases } = demo;
    const { cluster } = state;
    const { changes, hops = [] } = this.#tracer?.read() ?? {};
    return {
      scene: this.#takeScene(state),
      seconds: this.#clockSeconds,
      firstStep: this.#firstStep,
      speed: this.speed,
      uses: this.#used.length,
      disabled: controls.flatMap((one) =>
        'press' in one && one.isEnabled?.(state) === false ? one.id : [],
      ),
      text: this.#describe(state),
      isGoalMet: this.#isGoalMet,
      monitors: this.#monitors.map(({ report }) => report),
      milestones: phases
        .flatMap(({ milestone }) => milestone ?? [])
        .map((label) => {
          const seconds = this.#milestones.get(label);
          return { label, ...(seconds !== undefined && { seconds }) };
        }),
      ...(this.#history && { timeline: this.#history.timeline }),
      ...(draws.type === 'inside' && {
        story: keepKeySteps(tellStory(session.cluster.kernel, cluster, draws.query), demo.keySteps),
      }),
      ...(draws.type === 'trace' && { trace: { hops, ...(changes && { changes }) } }),
    };
  }

  #takeScene({ cluster }: DemoState): DemoFrame['scene'] {
    return { ...this.session.takeScene(), ...(cluster && { cluster }) };
  }

  #describe(state: DemoState): string {
    const { text } = this.#phase!;
    return typeof text === 'string' ? text : text(state);
  }

  get #clockSeconds(): number {
    return Math.floor((this.session.nowUs - this.#switchedUs) / SECOND);
  }

  *#perform(actions: readonly Action[], isTraced: boolean): HostTask {
    const { session } = this;
    for (const action of actions) {
      if (typeof action === 'number') {
        // The tracer notices a blocked hop only if it's read while the cluster runs.
        for (let waitedUs = 0; waitedUs < action * SECOND; waitedUs += TICK_US) {
          yield* this.#wait(TICK_US);
          this.#tracer?.read();
        }
      } else if (typeof action === 'string') {
        if (isTraced) this.#startTrace();
        yield* scriptTask(session, [action], () => undefined);
      } else if ('kind' in action) {
        session.input({ type: 'fault', fault: action });
      } else {
        session.input({ type: 'write-file', machine: 'workstation', ...action });
      }
      yield* session.cluster.kernel.finishStall();
    }
    // Nobody reads the terminal.
    session.takeOutput('workstation');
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

  #judge(): void {
    const { state } = this;
    const phase = this.demo.phases.find(({ when }) => when(state))!;
    const isWaiting = phase.speed !== undefined && state.seconds * SECOND < WAIT_MAX_US;
    if (isWaiting) this.wake();
    this.#phase = phase;
    this.#isGoalMet ||= phase.isGoal === true;
    const [atUs, label] = [this.session.nowUs, phase.milestone];
    if (label !== undefined && !this.#milestones.has(label)) {
      this.#milestones.set(label, this.#clockSeconds);
      this.#history?.mark({ atUs, kind: 'event', label, text: label });
    }
    this.#history?.note(atUs, this.#describe(state), () => this.#takeScene(state));
  }
}

/** A control's id is its short name: `cp-2 off`. */
function markUse(control: Control, wasOff: boolean, atUs: number): Mark {
  const { id, label } = control;
  if ('press' in control) return { atUs, kind: 'command', label: id, text: label };
  const position = wasOff ? 'on' : 'off';
  return { atUs, kind: 'fault', label: `${id} ${position}`, text: `${label}: ${position}` };
}

function keepKeySteps(story: Story, pattern = /./): Story {
  const { frames } = story;
  return {
    ...story,
    frames: frames.filter((one) => one === frames.at(-1) || pattern.test(one.text)),
  };
}
