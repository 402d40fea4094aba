/* Tasks and conditions that several Essentials labs use. */
import type { Scene, MachineSnapshot } from '../../../observers/scene-shape.ts';
import type { Task } from '../checklists/index.ts';
import { KUBECTL_WRITE, run, type Condition } from '../checklists/tasks.ts';
import { failed, matches } from '../checks/programs.ts';

export const CURL = /(curl|wget) .*:30080\b/;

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
  return retryWrite((moment) => {
    const missing = whileOff(count, 'control-plane')(moment);
    return missing === '' ? 'Every control-plane node is on. Do the previous task again.' : missing;
  });
}

/** A task to write to the API during a failure that it survives. */
export function retryWrite(findMissing: Condition): Task {
  return {
    ...run(KUBECTL_WRITE, findMissing),
    advise: ({ programs }) => {
      const last = programs.findLast((program) => matches(program, /kubectl /));
      if (!last || !failed(last, KUBECTL_WRITE)) return undefined;
      return 'If the connection failed or timed out, try again. Failover takes a few seconds.';
    },
  };
}
