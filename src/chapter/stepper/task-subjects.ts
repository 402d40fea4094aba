/*
 * Finds the pod or host that a task's hint refers to in the current cluster. See `ChecklistTask`.
 */
import type { Scene } from '../../../labs/host/protocol/protocol.ts';
import type { Target } from '../../diagram/target.ts';
import type { LabSession } from '../../lab/session/lab-session.ts';

/** Leaves a placeholder in place if there's no such pod or Service. */
export function fillInCommand(command: string, { diagram, scene }: LabSession): string {
  const subject = diagram.highlight.value.find((one) => one.startsWith('Deployment/'));
  const name = subject?.split('/')[1] ?? 'shop';
  const pods = scene.value?.cluster?.pods.filter(
    (one) => one.owner?.name === name && one.isRunning,
  );
  const withStatus = (wanted: string) => pods?.find(({ status }) => status === wanted);
  const service = scene.value?.cluster?.services.find((one) => one.name === name);
  return command
    .replace('SERVICE_IP', service?.clusterIP ?? 'SERVICE_IP')
    .replace('POD_IP', (withStatus('Terminating') ?? withStatus('Running'))?.ip ?? 'POD_IP')
    .replace(/\bPOD\b/, withStatus('Running')?.name ?? 'POD');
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
