/**
 * Turns a list of tasks into a step's check. `steps.ts` builds the step's text from the same tasks.
 *
 * Progress isn't stored. It's recomputed from the lab's history and current state each time, so it
 * stays correct after a reload or an undo.
 */
import type { Scene } from '../../../observers/scene-shape.ts';
import type { Check, LabView, Lesson, ProgramRun } from '../definition/lesson.ts';
import type { LessonText } from '../definition/steps.ts';
import { adviseAfterKill } from './kill-advice.ts';
import { adviseOnTerminal } from './terminal-advice.ts';

/** A point at which tasks are checked: a program's exit, just before a fault, or the present. */
export interface Moment {
  readonly scene: Scene;
  /** The program that has just exited. */
  readonly program?: ProgramRun;
  /** Everything that has run. Only the present has it. */
  readonly programs?: readonly ProgramRun[];
}

export interface Task {
  /**
   * Judges the task on the whole lab, so it can read API objects, and the reader may do it early.
   * An empty message means that the task's own text is enough. Without this, the task is judged at
   * each moment after the previous one was done, by `isProgram` and `findMissing`.
   */
  readonly check?: Check;
  /** Set if the task only prepares for later ones. It then counts once any of them is done. */
  readonly isSetup?: true;
  /** Set if the step was released without this task, which a lab saved back then doesn't need. */
  readonly isAdded?: true;
  /** Matches the program that completes the task. If omitted, only `findMissing` is checked. */
  readonly isProgram?: (program: ProgramRun) => boolean;
  /**
   * Tells the reader what the task still needs. An empty string means that the task's own text is
   * enough. `before` is the cluster when the previous task was done.
   */
  readonly findMissing?: (moment: Moment, before: Scene) => string | undefined;
  /** Supplies a message to show when `findMissing` returns an empty string. */
  readonly advise?: (view: LabView, before: Scene) => string | undefined;
  /** For a task with `waitSeconds`: whether time is all that it still needs. */
  readonly isWaiting?: (scene: Scene, view: LabView) => boolean;
}

export interface Checklist {
  readonly tasks: readonly Task[];
  /** Matches the hosts and components that the step breaks. The reader is told of other faults. */
  readonly breaks?: RegExp;
  /** Ignores everything that happened before this condition first became true. */
  readonly since?: (scene: Scene) => boolean;
  /** Starts over whenever `since` becomes true again, as a repair does after a new failure. */
  readonly isRepeatable?: true;
  /** Names what the step needs from an earlier one, until its first task is done. */
  readonly requires?: Check;
  /**
   * For a step that was released before it had these tasks: what passed it then, if leaving out the
   * `isAdded` ones doesn't say so. That still passes it in a lab saved by such a release, and on
   * a team's page, which may have that release's commands.
   */
  readonly formerGoal?: (view: LabView) => boolean;
}

/** A task that later ones depend on, such as stopping a component that the reader starts again. */
export function setUp(check: Check, isWaiting?: Task['isWaiting']): Task {
  return { check, isSetup: true, ...(isWaiting && { isWaiting }) };
}

/** A task to run a program that `isMatch` accepts. Until then, the reader is told `advise`. */
export function ranOnce(isMatch: (program: ProgramRun) => boolean, advise?: Check): Task {
  return { check: (view) => (view.programs.some(isMatch) ? undefined : (advise?.(view) ?? '')) };
}

/**
 * Builds a lab's checks from its checklists, which are keyed by step ID. The steps can be done in
 * any order, unless the lab overrides `needs`.
 *
 * @param findLoss reports something that every step needs, and that the reader has removed
 */
export function checklists(
  words: LessonText,
  lists: Readonly<Record<string, Checklist>>,
  findLoss?: Check,
): Required<Pick<Lesson, 'checks' | 'needs' | 'tasksDone' | 'isWaiting'>> {
  const byStep = <T>(make: (list: Checklist, id: string) => T): Record<string, T> =>
    Object.fromEntries(Object.entries(lists).map(([id, list]) => [id, make(list, id)]));
  return {
    needs: byStep(() => []),
    tasksDone: byStep((list) => (view: LabView) => follow(list, view).done),
    isWaiting: byStep(
      (list) => (view: LabView) =>
        list.tasks[follow(list, view).done]?.isWaiting?.(view.scene, view) === true &&
        (findObstacle(view, list.breaks) ?? findLoss?.(view)) === undefined,
    ),
    checks: byStep((list, id) => (view: LabView) => {
      const { before, done } = follow(list, view);
      const task = list.tasks[done];
      if (task === undefined || (!view.needsEveryTask && metFormerGoal(list, view)))
        return undefined;
      const shown = words.steps.find((step) => step.id === id)!.tasks![done]!;
      const advice =
        (done === 0 && list.requires?.(view)) ||
        adviseAfterKill(view, shown) ||
        adviseOnTerminal(view, shown) ||
        task.check?.(view) ||
        task.findMissing?.(view, before) ||
        task.advise?.(view, before);
      return findObstacle(view, list.breaks) ?? findLoss?.(view) ?? (advice || shown.text);
    }),
  };
}

function metFormerGoal(list: Checklist, view: LabView): boolean {
  if (list.formerGoal) return list.formerGoal(view);
  const tasks = list.tasks.filter(({ isAdded }) => !isAdded);
  return tasks.length < list.tasks.length && follow({ ...list, tasks }, view).done === tasks.length;
}

function follow(list: Checklist, view: LabView): { done: number; before: Scene } {
  const { tasks } = list;
  const moments = momentsOf(view);
  const first = findStart(list, moments);
  let done = 0;
  let before = view.scene;
  for (const moment of first === -1 ? [] : moments.slice(first)) {
    let { program } = moment;
    for (let task = tasks[done]; task !== undefined; task = tasks[++done]) {
      if (task.check && !isChecked(tasks.slice(done), view)) return { done, before };
      if (task.isProgram && !(program && task.isProgram(program))) break;
      if (task.findMissing?.(moment, before) !== undefined) break;
      // A program completes at most one task, even if the next task asks for the same command.
      if (task.isProgram) program = undefined;
      before = moment.scene;
    }
  }
  return { done, before };
}

function findStart({ isRepeatable, since }: Checklist, moments: readonly Moment[]): number {
  if (!since) return 0;
  const isSo = moments.map(({ scene }) => since(scene));
  return isRepeatable ? isSo.findLastIndex((now, at) => now && !isSo[at - 1]) : isSo.indexOf(true);
}

/** Whether the first of these tasks passes its `check`, or prepares for another that does. */
function isChecked(tasks: readonly Task[], view: LabView): boolean {
  const passes = ({ check }: Task): boolean => check !== undefined && check(view) === undefined;
  return tasks[0]!.isSetup ? tasks.some(passes) : passes(tasks[0]!);
}

/**
 * Lists the moments at which to check tasks. These include the state just before each fault, so
 * that a task counts even if the reader undid it in the diagram without running a command.
 */
function momentsOf({ programs, scene: now, scenesBeforeFaults = [] }: LabView): Moment[] {
  const past: Moment[] = [
    ...programs.filter(isOnLiveHost).map((program) => ({ scene: program.scene, program })),
    ...scenesBeforeFaults.map((scene) => ({ scene })),
  ];
  const timeOf = ({ program, scene }: Moment): number => (program ?? scene).atUs;
  return [...past.sort((a, b) => timeOf(a) - timeOf(b)), { scene: now, programs }];
}

/** A power cut ends programs at the instant of the fault, so they can't be ordered against it. */
function isOnLiveHost({ machine, scene }: ProgramRun): boolean {
  return !scene.machines.some(({ isOn, name }) => name === machine && !isOn);
}

/**
 * Returns a message if something that this step doesn't break is off, stopped or frozen. The reader
 * may have left it that way while exploring, or by skipping a step.
 */
function findObstacle(view: LabView, breaks: RegExp | undefined): string | undefined {
  const isUnexpected = (subject: string): boolean => breaks?.test(subject) !== true;
  for (const { isOn, isProxyFrozen, isRuntimeStopped, name, pods, units } of view.scene.machines) {
    if (!isOn && isUnexpected(name)) return `\`${name}\` is off. Power it on in the diagram.`;
    if (!isOn) continue;
    const stopped = [
      ...pods.filter(({ hasManifest }) => !hasManifest).map((pod) => pod.name),
      ...units.filter(({ stoppedUs }) => stoppedUs !== undefined).map((unit) => unit.name),
      ...(isRuntimeStopped ? ['containerd'] : []),
    ].find((one) => isUnexpected(`${name}/${one}`));
    if (stopped) return `\`${stopped}\` on \`${name}\` is stopped. Start it in the diagram.`;
    const frozen = [
      ...[...pods, ...units].filter(({ isFrozen }) => isFrozen).map((one) => one.name),
      ...(isProxyFrozen ? ['kube-proxy'] : []),
    ].find((one) => isUnexpected(`${name}/${one}`));
    if (frozen) return `\`${frozen}\` on \`${name}\` is frozen. Unfreeze it in the diagram.`;
  }
  return undefined;
}
