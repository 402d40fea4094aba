/* Turns a lab's declaration into its text, which pages load, and the checks that a host runs. */
import type { Fact } from '../../../observers/account/facts.ts';
import { checklistStep } from '../checklists/steps.ts';
import { isExpectation, type Expectation } from '../definition/expectation.ts';
import type { Check, LabView, Lesson } from '../definition/lesson.ts';
import type { ChecklistTask, LessonText, Repeat, StepText } from '../definition/steps.ts';
import type { Start } from '../starts/starts.ts';
import { advise, type Advice } from './advice/index.ts';
import { isRunCheck, type StateCheck, type TaskCheck } from './check.ts';
import { expecting } from './kinds/expectations.ts';
import { needOf } from './kinds/needs.ts';
import { observe, type Plan, type Progress } from './progress.ts';

export interface Task extends ChecklistTask {
  /** Unique in its step. */
  readonly id: string;
  /** Several checks have to be met one after the other. */
  readonly check: TaskCheck | Expectation | readonly (TaskCheck | Expectation)[];
  /** Counts as done once the next task is, for a reader who didn't need it. */
  readonly isOptional?: true;
  /**
   * For Essentials' tests: output that the explanation refers to. Unlike `prints`, it changes
   * nothing that a reader sees.
   */
  readonly printsMatch?: RegExp;
}

export interface Step extends Omit<StepText, 'text' | 'hints' | 'solution' | 'tasks'> {
  readonly tasks: readonly Task[];
  /** How the step's starting state differs from a healthy cluster. *Solve* restores it. */
  readonly starts?: readonly Start[];
  /**
   * What must be true before any task counts. Until it is, the page offers to set the step up.
   * Default: the failures and the objects in `starts`
   */
  readonly needs?: readonly StateCheck[];
  /** Earlier steps that have to pass first. Prefer `needs`, which lets a reader skip ahead. */
  readonly after?: readonly string[];
  /** Hosts and `HOST/COMPONENT`s that may be down, besides those that its checks name. */
  readonly breaks?: RegExp;
  /**
   * The facts that the step's point asserts, if it's about a state of the cluster. The key moment
   * is when they came to hold, and the page says so if they never did, or no longer do.
   */
  readonly asserts?: readonly Fact[];
  /** Facts that the point doesn't need, but that the key moment waits for if the run had them. */
  readonly clearestWith?: readonly Fact[];
  /** Set if the step runs an experiment from Essentials again. */
  readonly repeats?: Repeat;
  /**
   * The action that the step is about: part of a command in its solution, or a fault such as
   * `power-off cp-1`. A test leaves out whatever matches, does the rest, and expects the step to
   * stay open. Every step outside Essentials needs one.
   */
  readonly essentialAction?: string;
  /**
   * Set if the prediction asks what happens when a task undoes an earlier one, such as by powering
   * a host back on. Otherwise, a test requires that the answer comes before that task.
   */
  readonly predictsReversal?: true;
}

export interface LabDeclaration extends Omit<LessonText, 'steps'> {
  readonly steps: readonly Step[];
  /** Reports something that every step needs, and that the reader has removed. */
  readonly findLoss?: Check;
}

export type DeclaredLab = Omit<Lesson, 'seed' | 'topology'>;

export function declareLab({ findLoss, steps, ...text }: LabDeclaration): DeclaredLab {
  const plans = steps.map(planOf);
  const byStep = <T>(make: (step: Step, at: number) => T): Record<string, T> =>
    Object.fromEntries(steps.map((step, at) => [step.id, make(step, at)]));
  const advice = new Map<number, Advice>();
  let observed: Pick<LabView, 'scene' | 'progress'> | undefined;
  const progressOf = (at: number, view: LabView): Progress => {
    const progress = view.progress ?? new Map<string, Progress>();
    // A host asks several questions about each step, all with the same scene.
    if (observed?.scene !== view.scene || observed.progress !== progress) {
      observe(plans, { ...view, progress });
      advice.clear();
    }
    observed = { scene: view.scene, progress };
    return progress.get(plans[at]!.id) as Progress;
  };
  const adviceOf = (step: Step, at: number, view: LabView): Advice | undefined => {
    const [plan, progress] = [plans[at]!, progressOf(at, view)];
    if (progress.at === plan.stages.length) return undefined;
    if (!advice.has(at)) {
      advice.set(at, advise({ plan, progress, view, breaks: breaksOf(step, plan), findLoss }));
    }
    return advice.get(at);
  };
  const countDone = (step: Step, at: number, view: LabView): number =>
    plans[at]!.stages[Math.max(0, progressOf(at, view).at)]?.task ?? step.tasks.length;
  return {
    words: { ...text, steps: steps.map(textOf) },
    declared: steps,
    expectations: steps
      .flatMap(({ tasks }) => tasks.flatMap(({ check }) => check))
      .filter(isExpectation),
    observe: (view, program) => observe(plans, view, program),
    starts: byStep(({ starts = [] }) => starts),
    needs: byStep(({ after = [] }) => after),
    tasksDone: byStep((step, at) => (view: LabView) => countDone(step, at, view)),
    tasksDoneUs: byStep((_, at) => (view: LabView) => {
      const { stages } = plans[at]!;
      const { doneUs = [] } = progressOf(at, view);
      return doneUs.filter((_us, stage) => stages[stage]!.task !== stages[stage + 1]?.task);
    }),
    checks: byStep((step, at) => (view: LabView) => {
      const found = adviceOf(step, at, view);
      return found && (found.why || step.tasks[countDone(step, at, view)]!.text);
    }),
    isWaiting: byStep((step, at) => (view: LabView) => !!adviceOf(step, at, view)?.isWaiting),
    needsSetup: byStep((step, at) => (view: LabView) => !!adviceOf(step, at, view)?.needsSetup),
  };
}

/** A task's checks, in the order in which they have to be met. */
export function checksOf(task: Task): TaskCheck[] {
  return [task.check].flat().map((one) => (isExpectation(one) ? expecting(one, task) : one));
}

function planOf({ id, needs, starts = [], tasks }: Step): Plan {
  const stages = tasks.flatMap(({ isOptional = false }, task) =>
    checksOf(tasks[task]!).map((check) => ({ task, check, isOptional })),
  );
  return { id, stages, needs: needs ?? starts.flatMap((start) => needOf(start) ?? []) };
}

function breaksOf({ breaks, starts = [] }: Step, { needs, stages }: Plan): RegExp[] {
  const checks = [...starts.map(needOf), ...needs, ...stages.map(({ check }) => check)];
  const own = checks.flatMap((check) => (check && !isRunCheck(check) && check.breaks) || []);
  return breaks ? [breaks, ...own] : own;
}

/** Only checks, tests and the build read these, so a page doesn't download them. */
const NOT_TEXT: readonly string[] = [
  'check',
  'isOptional',
  'printsMatch',
  'starts',
  'needs',
  'after',
  'breaks',
  'asserts',
  'clearestWith',
  'repeats',
  'essentialAction',
  'predictsReversal',
] satisfies (keyof Step | keyof Task)[];

/** Plain data, which can be built into a page without the checks. */
function textOf(step: Step): StepText {
  const strip = <T extends object>(value: T): T =>
    Object.fromEntries(Object.entries(value).filter(([key]) => !NOT_TEXT.includes(key))) as T;
  return checklistStep({ ...strip(step), tasks: step.tasks.map(strip) });
}
