/* Tasks and conditions that several labs use. */
import type { MachineSnapshot, Scene } from '../../../observers/scene-shape.ts';
import {
  controlPlane,
  countInRotation,
  desiredReplicas,
  findObject,
  podsNamed,
} from '../checks/checks.ts';
import type { Check, LabView, ProgramRun } from '../definition/lesson.ts';
import { showedPodNodes } from '../checks/pod-nodes.ts';
import { failed, GET_PODS, matches, ran } from '../checks/programs.ts';
import type { Checklist, Moment, Task } from './index.ts';

export type Condition = (moment: Moment) => string | undefined;
type Matcher = RegExp | ((program: ProgramRun) => boolean);

export const KUBECTL_READ = /kubectl (get|describe) /;
export const KUBECTL_WRITE = /kubectl (scale|run|create|apply|delete|label) /;

/** Turns a predicate into a condition. Without a message, the task's own text is shown. */
export function when(isSo: (scene: Scene) => boolean, message = ''): Condition {
  return ({ scene }) => (isSo(scene) ? undefined : message);
}

/** A task to run a program successfully, optionally while a condition holds. */
export function run(pattern: RegExp, findMissing?: Condition): Task {
  return { isProgram: (program) => ran(program, pattern), ...(findMissing && { findMissing }) };
}

/** A task to find out which nodes the pods run on, optionally while a condition holds. */
export function seePodNodes(findMissing?: Condition): Task {
  return { isProgram: showedPodNodes, advise: adviseWide, ...(findMissing && { findMissing }) };
}

export function adviseWide({ programs }: LabView): string | undefined {
  const last = programs.findLast((program) => matches(program, /kubectl /));
  if (!last || !ran(last, GET_PODS) || showedPodNodes(last)) return undefined;
  return 'That list doesn’t show the pods’ nodes. Add `-o wide` to get the `NODE` column.';
}

/** A task to run a kubectl command that tries to reach the API, and fails. */
export function seeKubectlFail(findMissing: Condition): Task {
  return {
    isProgram: (program) =>
      program.addresses.length > 0 &&
      (failed(program, KUBECTL_READ) || failed(program, KUBECTL_WRITE)),
    findMissing,
  };
}

export function stateTask(findMissing: Condition): Task {
  return { findMissing };
}

/** True if every instance of a control plane component is stopped or frozen. */
export function isDown(scene: Scene, component: string): boolean {
  return podsNamed(scene, component).every(({ isFrozen }) => isFrozen);
}

export function whileDown(component: string): Condition {
  return when((scene) => isDown(scene, component), `\`${component}\` is running. Stop it first.`);
}

/** The powered-on control-plane nodes on which a component isn't running, or is frozen. */
export function hostsWithout(scene: Scene, component: string): MachineSnapshot[] {
  return controlPlane(scene).filter(
    ({ isOn, pods }) =>
      isOn &&
      pods.some((pod) => pod.name === component && (pod.state === 'absent' || pod.isFrozen)),
  );
}

/** Like `hostsWithout`, but leaves out a component that has exited and is about to be restarted. */
export function hostsThatStopped(scene: Scene, component: string): MachineSnapshot[] {
  return hostsWithout(scene, component).filter(({ pods }) =>
    pods.some((pod) => pod.name === component && (!pod.hasManifest || pod.isFrozen)),
  );
}

/** A task to stop one instance of a static pod. */
export function stop(component: string): Task {
  return stateTask(({ scene }) => {
    if (hostsThatStopped(scene, component).length > 0) return undefined;
    const isStopping = podsNamed(scene, component).some(({ hasManifest }) => !hasManifest);
    return isStopping ? 'It’s shutting down.' : '';
  });
}

/** A task to start a static pod again. It's done once `isWorking` returns true. */
export function start(component: string, isWorking: (moment: Moment) => boolean): Task {
  const isStarted = (scene: Scene): boolean =>
    controlPlane(scene)
      .flatMap((machine) => machine.pods)
      .every((pod) => pod.name !== component || (pod.hasManifest && !pod.isFrozen));
  return {
    isWaiting: isStarted,
    findMissing: (moment) => {
      if (!isStarted(moment.scene)) return '';
      const isUp = hostsWithout(moment.scene, component).length === 0 && isWorking(moment);
      return isUp ? undefined : 'It’s starting, which can take up to half a minute.';
    },
  };
}

export const startApiServer: Task = start(
  'kube-apiserver',
  ({ scene }) => countInRotation(scene) === controlPlane(scene).length,
);

/** A task to start the scheduler or the controller manager. It's done once that has the lease. */
export function startLeader(component: string): Task {
  return start(component, ({ scene }) =>
    podsNamed(scene, component).some((pod) => (pod.scheduler ?? pod.manager)?.isLeader === true),
  );
}

/**
 * A task to see something for oneself, whatever the program's exit code.
 *
 * @param look matches the commands that could show it
 * @param evidence matches their output once they do
 * @param advice is for a reader who has looked, since the previous task, without seeing it
 */
export function see(look: Matcher, evidence: Matcher, advice?: string | Check): Task {
  const isLook = (one: ProgramRun): boolean =>
    look instanceof RegExp ? matches(one, look) : look(one);
  return {
    isProgram: (one) =>
      isLook(one) && (evidence instanceof RegExp ? evidence.test(one.output) : evidence(one)),
    advise: (view, before) => {
      if (!view.programs.some((one) => one.atUs > before.atUs && isLook(one))) return undefined;
      return typeof advice === 'function' ? advice(view) : advice;
    },
  };
}

/** A task that's done while `isSo` is true of the lab. */
export function holds(isSo: (view: LabView) => boolean, advise?: Check): Task {
  return { check: (view) => (isSo(view) ? undefined : (advise?.(view) ?? '')) };
}

/** Lets a task with a `check` count once a later one is done, for a reader who went ahead. */
export function optional(task: Task): Task {
  return { ...task, isSetup: true };
}

/** Marks a task that a released step didn't have. See `Task.isAdded`. */
export function added(task: Task): Task {
  return { ...task, isAdded: true };
}

/** A task that only takes time. */
export function waitUntil(isSo: (view: LabView) => boolean): Task {
  return { ...holds(isSo), isWaiting: () => true };
}

/** A task to create the API object with this etcd key. */
export function exists(key: string): Task {
  return holds((view) => findObject(view, key) !== undefined);
}

/** A task to create a Deployment with at least this many replicas. */
export function deployed(name: string, replicas: number): Task {
  return holds(
    (view) => (desiredReplicas(view, name) ?? 0) >= replicas,
    (view) =>
      desiredReplicas(view, name) === undefined
        ? undefined
        : `It has too few replicas. Run \`kubectl scale deployment ${name} ` +
          `--replicas=${replicas}\`.`,
  );
}

/** For `Checklist.requires`: a step that uses an object from an earlier one. */
export function needsObject(key: string, description: string): Check {
  return (view) =>
    findObject(view, key) ? undefined : `This step needs ${description}, from an earlier step.`;
}

export const needsShop: Check = needsObject(
  '/registry/deployments/default/shop',
  'the Deployment `shop`',
);

/** For a step that repairs what an earlier one broke. Nothing counts until `isBroken` was true. */
export function afterFailure(
  isBroken: (scene: Scene) => boolean,
  failure: string,
): Pick<Checklist, 'isRepeatable' | 'requires' | 'since'> {
  return {
    since: isBroken,
    isRepeatable: true,
    requires: ({ programs, scene, scenesBeforeFaults = [] }) =>
      [scene, ...scenesBeforeFaults, ...programs.map((one) => one.scene)].some(isBroken)
        ? undefined
        : `This step starts with ${failure}. Go back and do that first.`,
  };
}

/** How many containers of a workload are running, whatever the API says. */
export function countRunning({ machines }: Scene, workload: string): number {
  const groups = machines.flatMap(({ userPods = [] }) => userPods);
  return groups.reduce((sum, { count, name }) => sum + (name === workload ? count : 0), 0);
}

export function hasFrozenProxy({ machines }: Scene): boolean {
  return machines.some(({ isProxyFrozen }) => isProxyFrozen);
}

export const freezeProxy: Task = stateTask(when(hasFrozenProxy));
export const resumeProxy: Task = stateTask(when((scene) => !hasFrozenProxy(scene)));
