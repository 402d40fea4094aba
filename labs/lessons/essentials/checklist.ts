/*
 * Turns a list of tasks into a step's check. Progress is worked out afresh from the lab's history
 * and the present, so nothing about it is stored, and a reload or an undo can't put it out of step.
 */
import type { Scene } from '../../observers/scene-shape.ts';
import type { CommandRecord, LabView, Lesson } from '../lesson.ts';
import type { LessonText } from '../steps.ts';
import { isShopMissing } from './shop.ts';

/** The cluster as a command ended, just before a fault, or now, with the commands so far. */
export interface Moment extends Pick<LabView, 'scene' | 'commands'> {
  readonly command?: CommandRecord;
}

export interface Task {
  /** The command that does the task. Without one, `findMissing` alone decides. */
  readonly isCommand?: (command: CommandRecord) => boolean;
  /**
   * Tells the reader what the task still needs. An empty string means that the task's own text is
   * enough. `before` is the cluster when the previous task was done.
   */
  readonly findMissing?: (moment: Moment, before: Scene) => string | undefined;
  /** Advice for when `findMissing` has none. */
  readonly advise?: (view: LabView) => string | undefined;
}

export interface Checklist {
  readonly tasks: readonly Task[];
  /** Hosts and components that the step breaks. Any other fault is pointed out to the reader. */
  readonly breaks?: RegExp;
  /** Ignores everything that happened before this condition first became true. */
  readonly since?: (scene: Scene) => boolean;
}

/** The checks of a lab, by step id. Its steps can be done in any order, unless it adds `needs`. */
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
      // One command does one task, even if the next asks for the same command.
      if (task.isCommand) command = undefined;
      before = moment.scene;
    }
  }
  return { done, before };
}

/** A state that the reader reached and then ended in the diagram still counts. */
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

/** Something left broken from exploring or from a skipped step, which would confuse this one. */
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
