import type { LabView, Lesson } from '../../lessons/kit/definition/lesson.ts';
import type { StepResult } from '../protocol/protocol.ts';
import type { Solver } from './solver.ts';

const UNSOLVED = 'The solution didn’t work on this cluster, so you may need to start over.';
const NOT_SET_UP = 'The setup didn’t work on this cluster, so you may need to start over.';

/** Tracks the reader's progress through a lesson's steps. A passed step stays passed. */
export class StepList {
  readonly #lesson: Lesson;
  readonly #passed: Set<string>;

  constructor(lesson: Lesson, passed: readonly string[]) {
    this.#lesson = lesson;
    this.#passed = new Set(passed);
  }

  get passed(): readonly string[] {
    return [...this.#passed];
  }

  /** Marks steps as passed without checking them. */
  pass(ids: readonly string[]): void {
    for (const id of ids) this.#passed.add(id);
  }

  /**
   * Checks every unfinished step whose prerequisites have passed. `unsolved` is the step that the
   * solver has just given up on. What a setup does passes no step.
   */
  check(view: LabView, solver?: Pick<Solver, 'isSettingUp' | 'unsolved'>): StepResult[] {
    const { isSettingUp, unsolved } = solver ?? {};
    const { needs, optionalSteps, tasksDone, words } = this.#lesson;
    const unfinished: string[] = [];
    return words.steps.map(({ id, tasks }): StepResult => {
      if (this.#passed.has(id)) {
        const isRetried = id === view.chosenStep && tasksDone?.[id]?.(view) !== tasks?.length;
        const open = isRetried ? runCheck(this.#lesson, id, view) : undefined;
        return { id, state: 'passed', ...(open && this.#describe(id, view, open, unsolved)) };
      }
      const waitsFor = unfinished.find((earlier) => needs?.[id]?.includes(earlier) ?? true);
      const why = waitsFor === undefined ? runCheck(this.#lesson, id, view) : undefined;
      if (waitsFor === undefined && why === undefined && !isSettingUp) {
        this.#passed.add(id);
        return { id, state: 'passed' };
      }
      const isOptional = optionalSteps?.includes(id) === true;
      const state = unfinished.length === 0 && !isOptional ? 'current' : 'later';
      const result = { id, state, ...(isOptional && { isOptional }) } as const;
      if (!isOptional) unfinished.push(id);
      if (waitsFor !== undefined) return { ...result, waitsFor };
      return why === undefined ? result : { ...result, ...this.#describe(id, view, why, unsolved) };
    });
  }

  /** How far the reader's attempt at a step has got. */
  #describe(id: string, view: LabView, why: string, unsolved?: string): Partial<StepResult> {
    const { isWaiting, needsSetup, tasksDone } = this.#lesson;
    const count = tasksDone?.[id]?.(view);
    const isUnready = needsSetup?.[id]?.(view) === true;
    return {
      why: id === unsolved ? `${isUnready ? NOT_SET_UP : UNSOLVED} ${why}` : why,
      ...(count !== undefined && { tasksDone: count }),
      ...(isWaiting?.[id]?.(view) && { isWaiting: true }),
      ...(isUnready && { needsSetup: true }),
    };
  }
}

/** Adds when each task was done, for the page's strips and key moments. */
export function addTaskTimes(lesson: Lesson, result: StepResult, view: LabView): StepResult {
  const tasksDoneUs = lesson.tasksDoneUs?.[result.id]?.(view) ?? [];
  return tasksDoneUs.length > 0 ? { ...result, tasksDoneUs } : result;
}

/**
 * Returns what is still missing for a step, or undefined if it passes. A check that throws is
 * reported as the step's message, so that it doesn't crash the reader's lab.
 */
export function runCheck(lesson: Lesson, step: string, view: LabView): string | undefined {
  try {
    for (const start of lesson.starts[step] ?? []) {
      const problem = start.kind === 'seen' ? start.findProblem?.(view) : undefined;
      if (problem !== undefined) return problem;
    }
    return lesson.checks[step]?.(view);
  } catch (error) {
    return `This step’s check has a bug: ${(error as Error).message}.`;
  }
}
