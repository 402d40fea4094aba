/*
 * Turns a list of tasks into a step's check. Progress isn't stored. It's recomputed from the lab's
 * history and current state each time, so it stays correct after a reload or an undo.
 */
import type { Scene } from '../../observers/scene-shape.ts';
import type { CommandRecord, LabView, Lesson } from '../lesson.ts';
import type { LessonText } from '../steps.ts';
import { isShopMissing } from './shop.ts';

/**
 * A point at which tasks are checked: the end of a command, just before a fault, or the present.
 */
export interface Moment extends Pick<LabView, 'scene' | 'commands'> {
  readonly command?: CommandRecord;
}

export interface Task {
  /** Matches the command that completes the task. If omitted, only `findMissing` is checked. */
  readonly isCommand?: (command: CommandRecord) => boolean;
  /**
   * Tells the reader what the task still needs. An empty string means that the task's own text is
   * enough. `before` is the cluster when the previous task was done.
   */
  readonly findMissing?: (moment: Moment, before: Scene) => string | undefined;
  /** Supplies a message to show when `findMissing` returns an empty string. */
  readonly advise?: (view: LabView) => string | undefined;
}

export interface Checklist {
  readonly tasks: readonly Task[];
  /** Matches the hosts and components that the step breaks. The reader is told of other faults. */
  readonly breaks?: RegExp;
  /** Ignores everything that happened before this condition first became true. */
  readonly since?: (scene: Scene) => boolean;
}

/**
 * Builds a lab's checks from its checklists, which are keyed by step ID. The steps can be done in
 * any order, unless the lab overrides `needs`.
 */
export function checklists(
  words: LessonText,
  lists: Readonly<Record<string, Checklist>>,
): Required<Pick<Lesson, 'checks' | 'needs' | 'tasksDone'>> {
  const byStep = <T>(make: (list: Checklist, id: string) => T): Record<string, T> =>
    Object.fromEntries(Object.entries(lists).map(([id, list]) => [id, make(list, id)]));
  return {
    needs: byStep(() => []),
    tasksDone: byStep((list) => (view: LabView) => follow(list, view).done),
    checks: byStep((list, id) => (view: LabView) => {
      const { before, done } = follow(list, view);
      const task = list.tasks[done];
      if (task === undefined) return undefined;
      const { text } = words.steps.find((step) => step.id === id)!.tasks![done]!;
      const advice = task.findMissing?.(view, before) || task.advise?.(view);
      return findObstacle(view, list.breaks) ?? (advice || text);
    }),
  };
}

function follow({ since, tasks }: Checklist, view: LabView): { done: number; before: Scene } {
  const moments = momentsOf(view);
  const first = since ? moments.findIndex(({ scene }) => since(scene)) : 0;
  let done = 0;
  let before = view.scene;
  for (const moment of first === -1 ? [] : moments.slice(first)) {
    let { command } = moment;
    for (let task = tasks[done]; task !== undefined; task = tasks[++done]) {
      if (task.isCommand && !(command && task.isCommand(command))) break;
      if (task.findMissing?.(moment, before) !== undefined) break;
      // A command completes at most one task, even if the next task asks for the same command.
      if (task.isCommand) command = undefined;
      before = moment.scene;
    }
  }
  return { done, before };
}

/**
 * Lists the moments at which to check tasks. These include the state just before each fault, so
 * that a task counts even if the reader undid it in the diagram without running a command.
 */
function momentsOf({ commands, scene: now, scenesBeforeFaults = [] }: LabView): Moment[] {
  const past: Moment[] = [
    ...commands.map((command, at) => ({
      scene: command.scene,
      commands: commands.slice(0, at + 1),
      command,
    })),
    ...scenesBeforeFaults.map((scene) => ({
      scene,
      commands: commands.filter(({ atUs }) => atUs <= scene.atUs),
    })),
  ];
  return [...past.toSorted((a, b) => a.scene.atUs - b.scene.atUs), { scene: now, commands }];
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
  if (!isShopMissing(view)) return undefined;
  return 'The shop is gone. Bring it back with `kubectl apply -f shop.yaml`.';
}
