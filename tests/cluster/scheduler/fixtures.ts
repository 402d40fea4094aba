/* Pods and nodes for testing the scheduler's rules without an API server. */
import type { Node, Pod } from '../../../labs/cluster/api/index.ts';
import { NodeInfo } from '../../../labs/cluster/scheduler/node-info.ts';
import type { Cycle } from '../../../labs/cluster/scheduler/plugin.ts';

export const HOST = 'kubernetes.io/hostname';
export const ZONE = 'topology.kubernetes.io/zone';
export const WEB = { app: 'web' };

export interface PodOptions {
  readonly name?: string;
  readonly requests?: Record<string, string>;
  readonly labels?: Record<string, string>;
  readonly metadata?: object;
  readonly status?: object;
  /** Any other option is copied into the pod's spec. */
  readonly [field: string]: unknown;
}

let count = 0;

export function pod(options: PodOptions = {}): Pod {
  const { name = `pod-${count++}`, requests, labels, metadata, status, ...spec } = options;
  return {
    metadata: { name, uid: name, namespace: 'default', labels, ...metadata },
    spec: { containers: [{ name: 'app', resources: { requests } }], ...spec },
    status,
  } as Pod;
}

export function cpuPod(cpu: string, options: PodOptions = {}): Pod {
  return pod({ requests: { cpu }, ...options });
}

export interface NodeOptions {
  readonly labels?: Record<string, string>;
  readonly allocatable?: Record<string, string>;
  readonly pods?: readonly Pod[];
  readonly taints?: readonly object[];
  readonly unschedulable?: boolean;
}

/** A node with 2 CPUs and 4Gi of memory by default. */
export function node(name: string, options: NodeOptions = {}): NodeInfo {
  const { labels, allocatable, pods, ...spec } = options;
  const object = {
    metadata: { name, labels: { [HOST]: name, ...labels } },
    spec,
    status: { allocatable: { cpu: '2', memory: '4Gi', pods: '110', ...allocatable } },
  };
  return new NodeInfo(object as unknown as Node, pods);
}

export function cycleOf(
  incoming: Pod,
  nodes: readonly NodeInfo[],
  rest: Partial<Cycle> = {},
): Cycle {
  return { pod: incoming, nodes, siblings: undefined, ...rest };
}

export function webPods(amount: number, options: PodOptions = {}): Pod[] {
  return Array.from({ length: amount }, () => pod({ labels: WEB, ...options }));
}

export function taint(effect: string): object {
  return { key: 'team', value: 'a', effect };
}

export function webTerm(topologyKey = HOST, rest: object = {}): object {
  return { topologyKey, labelSelector: { matchLabels: WEB }, ...rest };
}

export function requires(kind: 'podAffinity' | 'podAntiAffinity', ...terms: object[]): PodOptions {
  return { affinity: { [kind]: { requiredDuringSchedulingIgnoredDuringExecution: terms } } };
}

export function prefers(kind: string, ...terms: object[]): PodOptions {
  return { affinity: { [kind]: { preferredDuringSchedulingIgnoredDuringExecution: terms } } };
}

/** A pod of the `web` app with one spread constraint. */
export function spreadPod(rest: object = {}, options: PodOptions = {}): Pod {
  const constraint = webTerm(HOST, { maxSkew: 1, whenUnsatisfiable: 'DoNotSchedule', ...rest });
  return pod({ labels: WEB, topologySpreadConstraints: [constraint], ...options });
}
