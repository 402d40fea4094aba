import { SECOND } from '../../cluster/kernel/index.ts';
import type { LabView } from '../../lessons/kit/definition/lesson.ts';
import type { StepText } from '../../lessons/kit/definition/steps.ts';
import type { InsideQuery, Story } from '../../observers/inside/inside-shape.ts';
import { parseWait } from '../../topology/action.ts';
import type { KeepInsideRequest, KeptInside } from '../protocol/history.ts';
import { findKeyTask } from '../protocol/key-task.ts';
import type { Input } from '../protocol/protocol.ts';
import type { Session } from '../session.ts';
import { canShowPoint, countLinesAfter } from '../steps/point-times.ts';
import type { Reporter } from './reporter.ts';

interface Context {
  readonly session: Session;
  readonly reporter: Reporter;
  readonly tell: (query: InsideQuery) => Story;
  readonly reply: (kept: KeptInside) => void;
}

/**
 * Sends an Inside view as it is at the end of a step's key task, since a story can only be told in
 * the present. As in steps/task-moments.ts, the task includes the wait that its solution ends with.
 * A view isn't sent unless the facts that the step asserts hold in it.
 */
export class KeyMomentReport {
  readonly #context: Context;
  readonly #step: StepText;
  readonly #view: KeptInside['view'];
  readonly #key: number;
  readonly #waitUs: number;
  readonly #linesAfter: number;
  #doneUs: number;
  /** The task has ticked, but hasn't ended. */
  #isOpen = false;
  #wasSolving = false;

  constructor(context: Context, { step, view }: KeepInsideRequest) {
    this.#context = context;
    this.#step = context.session.lesson.words.steps.find(({ id }) => id === step)!;
    this.#view = view;
    const { tasks = [] } = this.#step;
    this.#key = findKeyTask(tasks);
    this.#waitUs = (parseWait(tasks[this.#key]?.solution?.at(-1)) ?? 0) * SECOND;
    this.#linesAfter = countLinesAfter(tasks, this.#key);
    // It's too late for a task that has already ticked.
    this.#doneUs = this.#readDoneUs() ?? -1;
  }

  /** Call before a command or fault takes effect. */
  noteAction(input: Input): void {
    const { lines, step } = this.#context.session.peekRecorded().solving;
    this.#wasSolving = step === this.#step.id;
    this.#noteTick(this.#readDoneUs());
    if (!this.#isOpen) return;
    this.#isOpen = this.#wasSolving ? lines.length > this.#linesAfter : isWait(input);
    this.#send(input.type === 'fault');
  }

  /** `noteAction` for a replay, which has no reports in between. It ends without an input. */
  noteReplayed(view: LabView, input: Input | undefined): void {
    this.#noteTick(this.#readDoneUs(view));
    if (!this.#isOpen || isWait(input)) return;
    this.#isOpen = false;
    this.#send(input?.type === 'fault');
  }

  report(): void {
    const { reporter, session } = this.#context;
    const result = reporter.steps.find(({ id }) => id === this.#step.id);
    const isNew = this.#noteTick(result?.tasksDoneUs?.[this.#key]);
    if (!this.#isOpen) return;
    this.#isOpen = this.#wasSolving
      ? session.isSolving
      : session.nowUs < this.#doneUs + this.#waitUs;
    if (isNew || !this.#isOpen) this.#send();
  }

  #noteTick(doneUs = -1): boolean {
    if (doneUs <= this.#doneUs) return false;
    this.#doneUs = doneUs;
    this.#isOpen = true;
    return true;
  }

  #readDoneUs(view?: LabView): number | undefined {
    const { session } = this.#context;
    const { id } = this.#step;
    return session.lesson.tasksDoneUs?.[id]?.(view ?? session.repairContextOf(id).view)[this.#key];
  }

  #send(isBeforeFault = false): void {
    const { reply, reporter, session, tell } = this.#context;
    const view = this.#view;
    const hasServices = !this.#step.hides?.includes('kube-proxy');
    // The history's entry for this microsecond will include the fault.
    const scene = { ...reporter.readScene(), atUs: session.nowUs - Number(isBeforeFault) };
    if (!canShowPoint(session.lesson, this.#step.id, scene)) return;
    reply({
      type: 'kept-inside',
      step: this.#step.id,
      view,
      doneUs: this.#doneUs,
      scene,
      ...(view !== 'apiserver' && { story: tell({ view, hasServices }) }),
    });
  }
}

function isWait(input: Input | undefined): boolean {
  return input?.type === 'type' && parseWait(input.text.trimEnd()) !== undefined;
}
