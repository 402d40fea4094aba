/*
 * Finds the pod or host that a task's hint refers to in the current cluster. See `ChecklistTask`.
 */
import type { Scene } from '../../../labs/host/protocol/protocol.ts';
import type { Target } from '../../diagram/target.ts';

/** Undefined if the command needs a pod and none is running. */
export function fillInCommand(command: string, scene: Scene | undefined): string | undefined {
  if (!command.includes('POD')) return command;
  const pod = scene?.cluster?.pods.find(
    ({ isRunning, owner, status }) => owner?.name === 'shop' && isRunning && status === 'Running',
  );
  return pod && command.replace('POD', pod.name);
}

export function findTarget(select: string, scene: Scene | undefined): Target | undefined {
  const [where = '', name] = select.split('/');
  if (name === undefined) {
    // If the task lists several hosts to power off, pick the first one that's still on.
    const hosts = where.split(' ');
    const isOn = (host: string): boolean | undefined =>
      scene?.machines.find((machine) => machine.name === host)?.isOn;
    return { type: 'host', host: hosts.find(isOn) ?? hosts[0]! };
  }
  const component = scene?.cluster?.components.find(
    (one) => one.name === name && [one.host, one.role, one.status].includes(where),
  );
  return component && { type: 'component', host: component.host, name: component.name };
}
