import { isSame, type Node, type NodeCondition } from '../api/index.ts';
import { formatRfc3339 } from '../kernel/index.ts';
import { LINUX_RELEASE, machineOf, runningVersion, type Machine } from '../machine/index.ts';
import type { PressureCondition } from './eviction/thresholds.ts';
import type { KubeletContext } from './kubelet-context.ts';

/**
 * The Node as the kubelet registers it.
 *
 * Source: pkg/kubelet/kubelet_node_status.go `initialNode`; nodestatus/setters.go
 *
 * @param fault why the node isn't ready, or undefined if it is
 */
export function makeNode(context: KubeletContext, fault: string | undefined): Node {
  const { nodeName, labels, providerId, taints } = context.settings;
  return {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: {
      name: nodeName,
      labels: {
        'beta.kubernetes.io/arch': 'amd64',
        'beta.kubernetes.io/os': 'linux',
        'kubernetes.io/arch': 'amd64',
        'kubernetes.io/hostname': nodeName,
        'kubernetes.io/os': 'linux',
        ...labels,
      },
      annotations: { 'volumes.kubernetes.io/controller-managed-attach-detach': 'true' },
    },
    spec: {
      ...(providerId !== '' && { providerID: providerId }),
      ...(taints.length > 0 && { taints: [...taints] }),
    },
    status: makeNodeStatus(context, fault, undefined),
  };
}

export function makeNodeStatus(
  context: KubeletContext,
  fault: string | undefined,
  previous: Node['status'],
): NonNullable<Node['status']> {
  const { pressure, process, settings } = context;
  const { nodeIp, nodeName, port } = settings;
  const now = formatRfc3339(process.wallUs);
  return {
    // Keep extended resources that were patched into `capacity`, and make them allocatable too.
    capacity: { ...previous?.capacity, ...settings.capacity },
    allocatable: { ...previous?.capacity, ...settings.allocatable },
    conditions: conditionsOf(fault, pressure.conditions, previous?.conditions ?? [], now),
    addresses: [
      { type: 'InternalIP', address: nodeIp },
      { type: 'Hostname', address: nodeName },
    ],
    daemonEndpoints: { kubeletEndpoint: { Port: port } },
    nodeInfo: systemInfo(machineOf(process), runningVersion(process)),
  };
}

function conditionsOf(
  fault: string | undefined,
  pressures: readonly PressureCondition[],
  previous: readonly NodeCondition[],
  now: string,
): NodeCondition[] {
  const is = (type: string, isTrue: boolean, reason: string, message: string): NodeCondition => {
    const status = isTrue ? 'True' : 'False';
    const before = previous.find((condition) => condition.type === type);
    const since = before?.status === status ? (before.lastTransitionTime ?? now) : now;
    return { type, status, lastHeartbeatTime: now, lastTransitionTime: since, reason, message };
  };
  const memory = (amount: string): string => `kubelet has ${amount} memory available`;
  const ready = 'kubelet is posting ready status';
  return [
    pressures.includes('MemoryPressure')
      ? is('MemoryPressure', true, 'KubeletHasInsufficientMemory', memory('insufficient'))
      : is('MemoryPressure', false, 'KubeletHasSufficientMemory', memory('sufficient')),
    pressures.includes('DiskPressure')
      ? is('DiskPressure', true, 'KubeletHasDiskPressure', 'kubelet has disk pressure')
      : is('DiskPressure', false, 'KubeletHasNoDiskPressure', 'kubelet has no disk pressure'),
    is('PIDPressure', false, 'KubeletHasSufficientPID', 'kubelet has sufficient PID available'),
    fault === undefined
      ? is('Ready', true, 'KubeletReady', ready)
      : is('Ready', false, 'KubeletNotReady', fault),
  ];
}

function systemInfo(machine: Machine, kubeletVersion: string) {
  const id = (what: string): string =>
    machine.kernel.random.fork(`${machine.name}/${what}`).hex(32);
  return {
    machineID: id('machine id'),
    systemUUID: asUuid(id('system uuid')),
    bootID: asUuid(machine.journal.bootId(machine.bootCount)),
    kernelVersion: LINUX_RELEASE,
    osImage: 'Debian GNU/Linux 12 (bookworm)',
    containerRuntimeVersion: 'containerd://1.7.24',
    kubeletVersion,
    kubeProxyVersion: '',
    operatingSystem: 'linux',
    architecture: 'amd64',
  };
}

function asUuid(hex: string): string {
  return [0, 8, 12, 16, 20].map((at, i) => hex.slice(at, [8, 12, 16, 20, 32][i])).join('-');
}

/** Whether two statuses differ, ignoring heartbeat times. */
export function hasNodeChanged(a: Node['status'], b: Node['status']): boolean {
  const still = (status: Node['status']) => ({
    ...status,
    conditions: status?.conditions?.map(({ lastHeartbeatTime: _time, ...rest }) => rest),
  });
  return !isSame(still(a), still(b));
}
