import type { Container, Pod, Probe } from '../../api/index.ts';
import { isSidecar, longRunningContainers, portOf } from '../probes/index.ts';

export interface PlaceholderPlan {
  readonly image: string;
  /** The TCP ports to listen on, and whether each serves TLS. */
  readonly ports: ReadonlyMap<number, boolean>;
  /** True if the container is expected to run to completion, so the placeholder should exit. */
  readonly completes: boolean;
  readonly hasCommand: boolean;
}

export function planPlaceholder(pod: Pod, container: Container): PlaceholderPlan {
  const { args = [], command = [], image = '' } = container;
  const ports = portsOf(container);
  // A probe can target a port of another container in the pod. Leave such ports free for it.
  for (const other of longRunningContainers(pod)) {
    for (const port of tcpPortsOf(other)) {
      if (!tcpPortsOf(container).includes(port)) ports.delete(port);
    }
  }
  const completes = mustComplete(pod, container, ports.size > 0);
  return { image, ports, completes, hasCommand: command.length + args.length > 0 };
}

function mustComplete({ metadata, spec }: Pod, container: Container, isServer: boolean): boolean {
  const isIn = (list: readonly Container[] = []) =>
    list.some(({ name }) => name === container.name);
  if (isIn(spec.initContainers)) return !isSidecar(container);
  if (!isIn(spec.containers) || (spec.restartPolicy ?? 'Always') === 'Always') return false;
  return !isServer || (metadata.ownerReferences ?? []).some(({ kind }) => kind === 'Job');
}

function tcpPortsOf({ ports = [] }: Container): number[] {
  return ports.filter(({ protocol = 'TCP' }) => protocol === 'TCP').map((one) => one.containerPort);
}

function portsOf(container: Container): Map<number, boolean> {
  const { lifecycle, livenessProbe, readinessProbe, startupProbe } = container;
  const ports = new Map(tcpPortsOf(container).map((port) => [port, port % 1_000 === 443]));
  const actions: (Pick<Probe, 'grpc' | 'httpGet' | 'tcpSocket'> | undefined)[] = [
    ...[lifecycle?.postStart, lifecycle?.preStop],
    ...[startupProbe, livenessProbe, readinessProbe],
  ];
  for (const { grpc, httpGet, tcpSocket } of actions.filter((action) => action !== undefined)) {
    const port = portOf((grpc ?? httpGet ?? tcpSocket)?.port ?? 0, container);
    if (typeof port === 'string' || (tcpSocket && ports.has(port))) continue;
    ports.set(port, httpGet?.scheme === 'HTTPS');
  }
  return ports;
}
