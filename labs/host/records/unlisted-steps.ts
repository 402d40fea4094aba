/*
 * Completes the list of passed steps in a record from before release 0.2.0. A listed step is never
 * judged, and today's checks judge the others. But that would lose a step which was passed with an
 * answer that they refuse, and which the record fails to list. That happens in two ways:
 *
 * - An input was saved before its result was judged, and those releases accepted any target.
 * - The list wasn't kept up to date, in a release whose steps asked for less than today's.
 */
import type { LabView, Lesson, ProgramRun } from '../../lessons/kit/definition/lesson.ts';
import { isRunCheck, type TaskCheck, type Verdict } from '../../lessons/kit/tasks/check.ts';
import { checksOf, declareLab, type Step, type Task } from '../../lessons/kit/tasks/declare.ts';
import { LATER_TASKS } from './later-tasks.ts';

const LAST_GENERATION = 5;
const LAST_GENERATION_WITHOUT_CHECKLISTS = 4;

/** Follows a replay with other tasks than the lesson's. */
interface Follower {
  readonly observe: (view: LabView, program?: ProgramRun) => void;
  readonly findDone: (view: LabView) => string[];
}

export class UnlistedSteps {
  readonly #lesson: Lesson;
  readonly #listed: readonly string[];
  readonly #onAnyTarget: Follower;
  readonly #withoutLaterTasks: Follower | undefined;
  readonly #withoutLooks: Follower | undefined;
  #doneBeforeLastAction: readonly string[] | undefined;
  #isListStale = false;

  /** Undefined unless the lab can have such a record. */
  static follow(
    lesson: Lesson,
    generation: number,
    listed: readonly string[],
  ): UnlistedSteps | undefined {
    const isAffected = lesson.declared !== undefined && generation <= LAST_GENERATION;
    return isAffected ? new UnlistedSteps(lesson, generation, listed) : undefined;
  }

  private constructor(lesson: Lesson, generation: number, listed: readonly string[]) {
    this.#lesson = lesson;
    this.#listed = listed;
    this.#onAnyTarget = follow(lesson, ({ tasks }) => tasks.map(acceptAnyTarget));
    if (generation > LAST_GENERATION_WITHOUT_CHECKLISTS) return;
    this.#withoutLaterTasks = follow(lesson, (step) => dropLaterTasks(lesson, step));
    this.#withoutLooks = follow(lesson, dropLooks);
  }

  observe(view: LabView, program?: ProgramRun): void {
    this.#onAnyTarget.observe(view, program);
    this.#withoutLaterTasks?.observe(view, program);
    this.#withoutLooks?.observe(view, program);
  }

  /** Call just before the record's last command or fault. */
  noteLastAction(view: LabView): void {
    const { declared, tasksDone } = this.#lesson;
    this.#doneBeforeLastAction = this.#onAnyTarget.findDone(view);
    this.#isListStale = declared!.some(
      ({ edition, id, tasks }) =>
        edition === undefined &&
        !this.#listed.includes(id) &&
        tasksDone![id]!(view) === tasks.length,
    );
  }

  /** Call at the end of the replay. */
  find(view: LabView): string[] {
    const before = this.#doneBeforeLastAction;
    if (before === undefined) return [];
    const byLastAction = this.#onAnyTarget.findDone(view).filter((id) => !before.includes(id));
    const unsaved = this.#isListStale ? (this.#withoutLooks?.findDone(view) ?? []) : [];
    return [...byLastAction, ...(this.#withoutLaterTasks?.findDone(view) ?? []), ...unsaved];
  }
}

function follow(lesson: Lesson, change: (step: Step) => readonly Task[]): Follower {
  const steps = lesson.declared!.map((step): Step => ({ ...step, tasks: change(step) }));
  const { observe, tasksDone } = declareLab({ ...lesson.words, steps });
  const progress = new Map<string, unknown>();
  return {
    observe: (view, program) => observe!({ ...view, progress }, program),
    findDone: (view) =>
      steps
        .filter(({ id, tasks }) => tasksDone![id]!({ ...view, progress }) === tasks.length)
        .map(({ id }) => id),
  };
}

function acceptAnyTarget(task: Task): Task {
  const accept = (verdict: Verdict): Verdict =>
    typeof verdict === 'object' && verdict.isOtherTarget ? 'done' : verdict;
  const check = checksOf(task).map((original): TaskCheck => {
    if (isRunCheck(original)) {
      return { ...original, judgeRun: (program, view) => accept(original.judgeRun(program, view)) };
    }
    const { holds, judge } = original;
    return {
      ...original,
      judge: (view, since) => accept(judge(view, since)),
      ...(holds && { holds: (view) => accept(holds(view)) }),
    };
  });
  return { ...task, check };
}

function dropLaterTasks({ words }: Lesson, { id, tasks }: Step): readonly Task[] {
  const later = LATER_TASKS[`${words.id}/${id}`] ?? [];
  return tasks.filter((task) => !later.includes(task.id));
}

/** Keeps the tasks that change the cluster, unless the step has none. */
function dropLooks({ tasks }: Step): readonly Task[] {
  const isLook = (check: TaskCheck): boolean => isRunCheck(check) && check.isReadOnly === true;
  const changes = tasks.filter((task) => !checksOf(task).every(isLook));
  return changes.length > 0 ? changes : tasks;
}
