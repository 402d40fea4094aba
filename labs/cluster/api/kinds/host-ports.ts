// Host port conflict detection. The scheduler and the kubelet share it, so that the scheduler never
// places a pod that the kubelet would reject.
import type { Pod } from './pod.ts';

interface HostPort {
  readonly address: string;
  /** Protocol and number, such as `TCP/80`. */
  readonly port: string;
}

const ANY_ADDRESS = '0.0.0.0';

export function hostPortsOf({ spec: { containers, initContainers = [] } }: Pod): HostPort[] {
  const sidecars = initContainers.filter(({ restartPolicy }) => restartPolicy === 'Always');
  return [...sidecars, ...containers]
    .flatMap(({ ports = [] }) => ports)
    .flatMap(({ hostIP, hostPort, protocol = 'TCP' }) =>
      hostPort ? [{ address: hostIP || ANY_ADDRESS, port: `${protocol}/${hostPort}` }] : [],
    );
}

export function isHostPortTaken({ address, port }: HostPort, others: readonly Pod[]): boolean {
  return others
    .flatMap(hostPortsOf)
    .filter((other) => other.port === port)
    .some((other) => other.address === address || [other.address, address].includes(ANY_ADDRESS));
}
