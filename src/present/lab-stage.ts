/* Runs one step of a chapter in its lab, a task at a time. */
import { findKeyTask } from '../../labs/host/protocol/key-task.ts';
import { linesOf } from '../../labs/lessons/kit/checklists/steps.ts';
import type { StepText } from '../../labs/lessons/kit/definition/steps.ts';
import { parseWait } from '../../labs/topology/action.ts';
import { addCustomerRequest } from '../diagram/customer-request.ts';
import { formatFault } from '../ui/format-fault.ts';
import { StuckError, type Outcome, type Stage } from './deck.ts';
import type { LabDriver, Moment } from './lab-driver.ts';
import { Pace } from './pace.ts';
import { isReadOnly, nameAction, type Screen } from './screens.ts';
import { until } from './until.ts';

/** How long a check may take to notice an action, in real time. */
const CHECK_LIMIT_MS = 1_500;
/** A cluster that's still recovering gets this many more waits. */
const WAITS_MAX = 6;
const WAIT_SECONDS = 10;

export class LabStage implements Stage {
  readonly #lab: LabDriver;
  readonly #step: StepText;
  #arrival: Moment | undefined;
  /** By task, just before it ran. */
  readonly #moments: Moment[] = [];
  readonly #podsBefore: (readonly string[])[] = [];
  /** By task, when the room saw its result. It's 0 if the presenter did the task by hand. */
  readonly #endsUs: number[] = [];
  /** The lab's count of actions when this stage last acted. Any change is the presenter's. */
  #actions = 0;

  constructor(lab: LabDriver, step: StepText) {
    this.#lab = lab;
    this.#step = step;
  }

  async prepare(): Promise<void> {
    const [lab, { id }] = [this.#lab, this.#step];
    await lab.whenReady();
    this.#arrival = lab.now;
    for (let earlier; (earlier = lab.resultOf(id)?.waitsFor);) {
      if (!(await lab.solve(earlier)))
        throw new StuckError('An earlier step has to be done first.');
    }
    // Even in order, because a solution assumes more than the checks do, such as who leads.
    await lab.setUp(id);
    this.#actions = lab.actions;
    this.#maybeHoldClock(0);
  }

  async run(task: number, onProgress: (outcome: Outcome) => void): Promise<Outcome> {
    const lab = this.#lab;
    await lab.whenReady();
    this.#moments[task] = lab.now;
    this.#endsUs[task] = 0;
    lab.expectRewind(this.#moments[task]);
    this.#podsBefore[task] = lab.highlighter.listPods();
    this.show(task + 1, 'result');
    if (lab.actions !== this.#actions) {
      if (this.#isDone(task)) return [{ note: 'You’ve already done this.' }];
      await lab.freeTerminal();
    }
    const { needsSetup, why = '' } = lab.resultOf(this.#step.id)!;
    if (needsSetup) throw new StuckError(why);
    lab.session.leaveTrace();
    const outcome = await this.#play(task, onProgress);
    this.#endsUs[task] = lab.session.clock.value.nowUs;
    this.#actions = lab.actions;
    if (!this.#isDone(task)) throw new StuckError(lab.resultOf(this.#step.id)?.why ?? '', outcome);
    this.#maybeHoldClock(task + 1);
    return outcome;
  }

  async rewind(task?: number): Promise<void> {
    const moment = task === undefined ? this.#arrival : this.#moments[task];
    if (moment && (task !== undefined || moment.actions !== this.#lab.actions)) {
      await this.#lab.rewind(moment);
    }
    this.#lab.expectRewind(this.#moments[(task ?? 0) - 1]);
    this.#actions = this.#lab.actions;
    if (task !== undefined) this.#maybeHoldClock(task);
  }

  /** What a task waits for would otherwise happen while the room is still talking. */
  #maybeHoldClock(next: number): void {
    const task = this.#step.tasks?.[next];
    const [line] = task ? linesOf(task) : [];
    if (line !== undefined && parseWait(line) !== undefined) this.#lab.holdClock();
  }

  show(tasksDone: number, kind: Screen['kind']): void {
    const { highlighter, keyPicture, session } = this.#lab;
    const { highlight = [], id, isDiagramSpoiler, isUnguided, suspects, tasks = [] } = this.#step;
    const root = document.documentElement;
    const isKey = kind === 'point' && !isUnguided;
    const task = isKey ? findKeyTask(tasks) : tasksDone - 1;
    if (!isKey) keyPicture.hide();
    session.showStep(id);
    const showsCustomer = tasks[task]?.presenting?.showsCustomer;
    session.diagram.annotation.value = showsCustomer ? addCustomerRequest : undefined;
    // A question is about the whole step, and a task's ring could point at its answer.
    const subjects = (kind !== 'ask' && tasks[Math.max(0, task)]?.highlight) || highlight;
    const ring = (): void => highlighter.show(subjects, this.#podsBefore[task]);
    if (isKey) void keyPicture.show(this.#step, this.#endsUs[task] ?? 0, ring);
    else ring();
    root.toggleAttribute('data-diagram-spoiler', isDiagramSpoiler === true && tasksDone === 0);
    const isMystery = suspects !== undefined && tasksDone > 0 && tasksDone < tasks.length;
    root.toggleAttribute('data-diagram-hidden', isMystery);
  }

  async #play(at: number, onProgress: (outcome: Outcome) => void): Promise<Outcome> {
    const [lab, task, pace] = [this.#lab, this.#step.tasks![at]!, new Pace(this.#lab)];
    const isSecret = this.#step.suspects !== undefined && at === 0;
    const { evidence, settleSeconds } = task.presenting ?? {};
    const outcome: Outcome[number][] = [];
    const begin = (act: Outcome[number]): void =>
      onProgress([...outcome, { ...act, isRunning: true }]);
    const end = (act: Outcome[number]): void => {
      outcome.push(act);
      onProgress([...outcome]);
    };
    const type = async (command: string): Promise<void> => {
      begin({ command });
      if (!isReadOnly(command)) await pace.beforeChange();
      end({ command, output: await lab.type(command, (output) => begin({ command, output })) });
    };
    try {
      for (const line of linesOf(task)) {
        const seconds = parseWait(line);
        if (seconds !== undefined) {
          if (outcome.length === 0 && !isSecret) begin({ note: nameAction([line]) });
          await pace.wait(seconds);
        } else if (typeof line === 'string') {
          if (task.isTraced && line === task.command)
            lab.session.ask({ type: 'trace', isOn: true });
          await type(line);
        } else if (isSecret) await lab.inject(line);
        else {
          begin({ note: formatFault(line) });
          await pace.beforeChange();
          await lab.inject(line);
          end({ note: `✓ ${formatFault(line)}` });
        }
      }
      if (outcome.length === 0 && linesOf(task).length > 0) {
        end({ note: `✓ ${nameAction(linesOf(task))}` });
      }
      await this.#awaitCheck(at, pace);
      if (settleSeconds) await pace.wait(settleSeconds);
      if (evidence && this.#isDone(at)) {
        end({ note: evidence.note });
        await type(evidence.command);
      }
      return outcome;
    } finally {
      pace.endSlowMotion();
    }
  }

  /** Skips ahead while the task's check is only waiting for the cluster. */
  async #awaitCheck(task: number, pace: Pace): Promise<void> {
    const result = () => this.#lab.resultOf(this.#step.id);
    const isDone = (): boolean => this.#isDone(task);
    for (let waits = 0; waits < WAITS_MAX; waits++) {
      if (await until(isDone, CHECK_LIMIT_MS)) return;
      if (!result()?.isWaiting && waits > 0) break;
      await pace.wait(this.#step.tasks![task]!.waitSeconds ?? WAIT_SECONDS);
    }
  }

  #isDone(task: number): boolean {
    const { state, tasksDone } = this.#lab.resultOf(this.#step.id) ?? {};
    return tasksDone === undefined ? state === 'passed' : tasksDone > task;
  }
}
