import type { LabView } from '../../lessons/kit/definition/lesson.ts';
import type { StepText } from '../../lessons/kit/definition/steps.ts';
import type { InsideQuery, Story } from '../../observers/inside/inside-shape.ts';
import type { KeptInside } from '../protocol/history.ts';
import { findKeyTask, keyInsideOf, keyStoryOf } from '../protocol/key-task.ts';
import type { Input } from '../protocol/protocol.ts';
import type { Reporter } from '../reporter/reporter.ts';
import type { Session } from '../session.ts';
import { canShowPoint } from './index.ts';
import { TaskEndWatch } from './task-end.ts';

interface Context {
  readonly session: Session;
  readonly reporter: Reporter;
  readonly tell: (query: InsideQuery) => Story;
  readonly reply: (kept: KeptInside) => void;
}

/** Sends a step's Inside view when its key task ticks, and again when that task ends. */
export class InsideKeeper {
  readonly #context: Context;
  readonly #step: StepText;
  readonly #key: number;
  #doneUs: number;
  #watch: TaskEndWatch | undefined;

  /** @param step Its key view must be an Inside view. */
  constructor(context: Context, step: StepText) {
    this.#context = context;
    this.#step = step;
    this.#key = findKeyTask(step.tasks ?? []);
    // It's too late for a task that has already ticked.
    this.#doneUs = this.#readTicks(context.session.view)?.[this.#key] ?? -1;
  }

  /** Call before a command or fault takes effect, and without one at the end of a replay. */
  noteAction(input: Input | undefined, view = this.#context.session.view): void {
    this.#maybeSend(this.#readTicks(view), input);
  }

  report(): void {
    const { steps } = this.#context.reporter;
    this.#maybeSend(steps.find(({ id }) => id === this.#step.id)?.tasksDoneUs);
  }

  #readTicks(view: LabView): readonly number[] | undefined {
    return this.#context.session.lesson.tasksDoneUs?.[this.#step.id]?.(view);
  }

  #maybeSend(ticksUs: readonly number[] | undefined, next?: Input): void {
    const { reply, reporter, session, tell } = this.#context;
    const step = this.#step;
    const doneUs = ticksUs?.[this.#key] ?? -1;
    const isNewTick = doneUs > this.#doneUs;
    if (isNewTick) {
      this.#doneUs = doneUs;
      this.#watch = new TaskEndWatch(step.tasks![this.#key]!, session);
    }
    const hasEnded = this.#watch?.hasJustEnded(this.#doneUs, next !== undefined);
    if (!isNewTick && !hasEnded) return;

    // The history's entry for this microsecond will include the fault.
    const scene = { ...reporter.readScene(), atUs: session.nowUs - Number(next?.type === 'fault') };
    if (!canShowPoint(session.lesson, step.id, scene)) return;
    const query = keyStoryOf(step);
    reply({
      type: 'kept-inside',
      step: step.id,
      view: keyInsideOf(step)!,
      doneUs: this.#doneUs,
      scene,
      ...(query && { story: tell(query) }),
    });
  }
}
