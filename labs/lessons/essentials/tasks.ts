/* Tasks and conditions that several Essentials labs use. */
import type { Scene, MachineSnapshot } from '../../observers/scene-shape.ts';
import { controlPlane, countInRotation, podsNamed, succeeded } from '../checks.ts';
import type { Moment, Task } from './checklist.ts';

type Condition = (moment: Moment) => string | undefined;

export const KUBECTL_READ = /kubectl\b.*\b(get|describe)\b/;
export const KUBECTL_WRITE = /kubectl\b(?!.*--dry-run).*\s(scale|run|create|apply|delete|label)\s/;
export const CURL = /\bcurl\b.*:30080\b/;

/** Turns a predicate into a condition. Without a message, the task's own text is shown. */
export function when(isSo: (scene: Scene) => boolean, message = ''): Condition {
  return ({ scene }) => (isSo(scene) ? undefined : message);
}

/** A task to run a command successfully, optionally while a condition holds. */
export function run(line: RegExp, findMissing?: Condition): Task {
  return { isCommand: (command) => succeeded(command, line), ...(findMissing && { findMissing }) };
}

/** Like `run`, but the command also counts if the reader ran it before the previous task. */
export function haveRun(line: RegExp, times = 1): Task {
  return {
    findMissing: ({ commands }) => {
      const count = commands.filter((command) => succeeded(command, line)).length;
      if (count >= times) return undefined;
      return count === 0 ? '' : `That’s ${count} of ${times}. Press the Up arrow, then Enter.`;
    },
  };
}

/** A task to run a kubectl command that fails. */
export function seeKubectlFail(findMissing: Condition): Task {
  return {
    isCommand: ({ code, line }) =>
      code !== 0 && (KUBECTL_READ.test(line) || KUBECTL_WRITE.test(line)),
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

/** The powered-on control-plane nodes on which a component is stopped or frozen. */
export function hostsWithout(scene: Scene, component: string): MachineSnapshot[] {
  return controlPlane(scene).filter(
    ({ isOn, pods }) =>
      isOn &&
      pods.some((pod) => pod.name === component && (pod.state === 'absent' || pod.isFrozen)),
  );
}

/** A task to stop one instance of a static pod. */
export function stop(component: string): Task {
  return stateTask(({ scene }) => {
    if (hostsWithout(scene, component).length > 0) return undefined;
    const isStopping = podsNamed(scene, component).some(({ hasManifest }) => !hasManifest);
    return isStopping ? 'It’s shutting down.' : '';
  });
}

/** A task to start a static pod again. It's done once `isWorking` returns true. */
export function start(component: string, isWorking: (moment: Moment) => boolean): Task {
  return stateTask((moment) => {
    const pods = controlPlane(moment.scene).flatMap((machine) => machine.pods);
    if (pods.some((pod) => pod.name === component && (!pod.hasManifest || pod.isFrozen))) return '';
    const isUp = hostsWithout(moment.scene, component).length === 0 && isWorking(moment);
    return isUp ? undefined : 'It’s starting, which can take up to half a minute.';
  });
}

export const startApiServer: Task = start(
  'kube-apiserver',
  ({ scene }) => countInRotation(scene) === controlPlane(scene).length,
);

export function countPoweredOff({ machines }: Scene, role: MachineSnapshot['role']): number {
  return machines.filter((machine) => machine.role === role && !machine.isOn).length;
}

/** A condition that holds while exactly `count` hosts with the given role are powered off. */
export function whileOff(count: number, role: 'control-plane' | 'etcd'): Condition {
  return ({ scene }) => {
    const off = countPoweredOff(scene, role);
    if (off === count) return undefined;
    const hosts = role === 'etcd' ? 'etcd hosts' : 'Control-plane nodes';
    return off === 0 ? '' : `${hosts} powered off: ${off}. This task needs ${count}.`;
  };
}

/** A task to write to the API while `count` control-plane nodes are powered off. */
export function writeWhileOff(count: number): Task {
  return {
    ...run(KUBECTL_WRITE, (moment) => {
      const missing = whileOff(count, 'control-plane')(moment);
      return missing === ''
        ? 'Every control-plane node is on. Do the previous task again.'
        : missing;
    }),
    advise: ({ commands }) => {
      const last = commands.at(-1);
      if (!last || last.code === 0 || !KUBECTL_WRITE.test(last.line)) return undefined;
      return 'If the connection failed or timed out, try again. Failover takes a few seconds.';
    },
  };
}
