import type {
  ClusterState,
  CustomResourceState,
  PodState,
  Scene,
  WorkloadState,
} from '../../../../labs/host/protocol/protocol.ts';
import { isBarePod } from '../../../../labs/observers/account/workloads.ts';
import { customOwnerOf, workloadAppearance } from '../../../diagram/appearance/workloads.ts';
import type { Target } from '../../../diagram/target.ts';
import { findHost } from '../../../../labs/observers/account/components.ts';
import { formatClock } from '../../../ui/format-clock.ts';
import { kubectl, onHost } from '../actions/action.ts';
import { nodeActions } from '../actions/host-actions.ts';
import { podActions, workloadActions } from '../actions/workload-actions.ts';
import {
  badValue,
  componentLink,
  eventFeed,
  fact,
  hostLink,
  podLink,
  podStatus,
  type Details,
  type Fact,
  type LogFeed,
  type FactValue,
} from './details.ts';
import { claimLink } from './storage.ts';
import { WORKLOAD_SUMMARIES } from './summary-table.ts';

export function podDetails(scene: Scene, namespace: string, name: string): Details | undefined {
  // After a force deletion, a StatefulSet's old pod can outlive its entry in the API.
  const [pod, twin] =
    scene.cluster?.pods.filter((one) => one.namespace === namespace && one.name === name) ?? [];
  if (!pod) return undefined;
  const { node, owner, replicaSet, evictionUs } = pod;
  const isStatic = owner?.kind === 'Node';
  return {
    status: podStatus(pod),
    summary: summarizePod(scene, pod),
    facts: [
      ...mismatchFacts(scene, pod),
      fact('Old pod', twin && badValue(`still running on ${twin.node}`)),
      fact(
        'Placeholder',
        pod.placeholders &&
          `stands in for ${pod.placeholders.join(', ')} and runs none of its code`,
      ),
      ...Object.entries(pod.rejections ?? {}).map(([host, reason]) => fact(host, badValue(reason))),
      fact('Reason', !pod.rejections && pod.message),
      fact(
        'Eviction',
        evictionUs !== undefined && badValue(`due at ${formatClock(evictionUs).slice(0, -2)}`),
      ),
      fact('Node', node ? hostLink(node) : 'not scheduled'),
      fact(
        'Owner',
        owner && !isStatic && workloadLink(owner.kind, namespace, owner.name),
        owner?.kind === 'Deployment' &&
          replicaSet &&
          workloadLink('ReplicaSet', namespace, replicaSet),
        !owner && !pod.isOrphan && 'none, so nothing replaces it if it’s deleted',
      ),
      fact('Claims', ...claimLinks(scene.cluster!, [pod])),
      fact('Namespace', namespace),
      fact('Pod IP', pod.ip),
      fact('Restarts', String(pod.restarts)),
    ],
    command:
      pod.isOrphan && node ? onHost(node, 'crictl ps') : kubectl(`describe pod ${name}`, namespace),
    logs: podLogs(pod),
    events: eventFeed('Pod', name, namespace),
    actions: podActions(pod),
  };
}

function summarizePod(scene: Scene, pod: PodState): string {
  if (pod.owner?.kind === 'Node')
    return 'The kubelet runs this static pod from a manifest on disk; the API only mirrors it.';
  const isNodeLost = findHost(scene, pod.node)?.isOn === false || pod.evictionUs !== undefined;
  if (isBarePod(pod) && (isNodeLost || pod.isEvicted))
    return 'This pod has no controller, such as a Deployment, so nothing will replace it.';
  return 'A pod is one or more containers that run together on a node and share an IP address.';
}

function podLogs({ node, namespace, name, isOrphan }: PodState): LogFeed | undefined {
  if (node === undefined) return undefined;
  const command = isOrphan
    ? onHost(node, `tail -n 20 /var/log/pods/${namespace}_${name}_*/*/*.log`)
    : kubectl(`logs ${name} --tail=20`, namespace);
  return { source: { type: 'pod', host: node, namespace, name }, command };
}

function mismatchFacts(
  scene: Scene,
  { status, isReady, isRunning, isOrphan, node }: PodState,
): Fact[] {
  const compare = (api: string, actual: string): Fact[] => [
    fact('In the API', api),
    fact('On the node', badValue(actual)),
  ];
  const listed = `${status}, ${isReady ? 'ready' : 'not ready'}`;
  if (isOrphan) return compare('no such pod', 'still running');
  if (findHost(scene, node)?.isOn === false)
    return compare(listed, `not running: ${node} is powered off`);
  if (status === 'Running' && !isRunning) return compare(listed, 'no container is running');
  const isUnreported = scene.cluster?.nodes.find(({ name }) => name === node)?.isReady === false;
  if (isRunning && isUnreported && !isReady) return compare(listed, 'still running');
  return [];
}

export function podGroupDetails(scene: Scene, host: string | undefined): Details {
  const cluster = scene.cluster!;
  const pods = cluster.pods.filter((pod) => pod.node === host);
  const node = cluster.nodes.find(({ name }) => name === host);
  const isSystem = ({ namespace }: PodState): boolean => namespace === 'kube-system';
  const schedulers = host ? [] : cluster.components.filter(({ name }) => name === 'kube-scheduler');
  const running = pods.filter(({ isRunning }) => isRunning).length;
  return {
    status: {
      text: host ? `${running} of ${pods.length} running` : `${pods.length} pending`,
      isBad: pods.some((pod) => podStatus(pod).isBad),
    },
    summary: host
      ? 'These pods are bound to this node for life: pods are replaced, never moved.'
      : 'These pods exist in the API, but the scheduler hasn’t assigned them to a node.',
    facts: [
      fact('Node', host && hostLink(host)),
      fact(
        'Scheduler',
        ...schedulers.map((one) => ({ ...componentLink(scene, one), text: one.host })),
      ),
      fact('Pods', ...pods.filter((pod) => !isSystem(pod)).map(podLink)),
      fact('System pods', ...pods.filter(isSystem).map(podLink)),
    ],
    command: `kubectl get pods -A --field-selector spec.nodeName=${host ?? ''}`,
    events: node && eventFeed('Node', node.name),
    actions: node ? nodeActions(node) : [],
  };
}

export function workloadDetails(
  cluster: ClusterState,
  { kind, namespace, name }: Extract<Target, { type: 'workload' }>,
): Details | undefined {
  const workloads = cluster.workloads.filter((one) => one.namespace === namespace);
  const isNamed = (one: { readonly name: string }): boolean => one.name === name;
  const parent = workloads.find(
    (one) => kind === 'ReplicaSet' && one.kind === 'Deployment' && one.replicaSets.some(isNamed),
  );
  const owned = parent?.replicaSets.find(isNamed);
  const workload: WorkloadState | undefined = owned
    ? { ...owned, kind, namespace, replicaSets: [] }
    : workloads.find((one) => one.kind === kind && isNamed(one));
  if (!workload) return undefined;
  if (workload.custom) return customDetails(cluster, workload, workload.custom);
  const { replicaSets } = workload;
  const owner = parent ?? customOwnerOf(cluster.workloads, workload);
  const pods = cluster.pods.filter(
    (pod) =>
      pod.namespace === namespace &&
      (owned ? pod.replicaSet === name : pod.owner?.kind === kind && isNamed(pod.owner)),
  );
  const dead = pods.filter(({ isReady, isRunning }) => isReady && !isRunning).length;
  const { details, tone } = workloadAppearance(cluster.pods, workload);
  return {
    status: { text: details[0]![0]!, isBad: tone !== 'normal' },
    summary: WORKLOAD_SUMMARIES[kind] ?? 'Owns a group of pods.',
    facts: [
      fact('On the nodes', dead > 0 && badValue(`${dead} listed as ready but not running`)),
      fact('Owner', owner && workloadLink(owner.kind, owner.namespace, owner.name)),
      fact(
        'ReplicaSets',
        ...replicaSets.map((set) => ({
          ...workloadLink('ReplicaSet', namespace, set.name),
          text: set.name,
          note: `${set.ready} of ${set.desired} ready`,
        })),
      ),
      fact('Pods', ...pods.map(podLink), pods.length === 0 && 'none'),
      fact('Claims', ...claimLinks(cluster, pods)),
    ],
    command: kubectl(`describe ${kind.toLowerCase()} ${name}`, namespace),
    events: eventFeed(kind, name, namespace),
    actions: workloadActions(workload),
  };
}

function customDetails(
  cluster: ClusterState,
  workload: WorkloadState,
  { group, isTerminating, owned, spec, status }: CustomResourceState,
): Details {
  const { kind, name } = workload;
  const namespace = workload.namespace || 'default';
  const links = owned.map((one) =>
    cluster.workloads.some((other) => other.kind === one.kind)
      ? workloadLink(one.kind, one.namespace, one.name)
      : `${one.kind} ${one.name}`,
  );
  return {
    status: { text: workloadAppearance([], workload).details[0]![0]!, isBad: isTerminating },
    summary: 'A custom resource. The API server stores it, and only an operator acts on it.',
    facts: [
      fact('API group', group),
      fact('Spec', ...spec),
      fact('Status', ...status),
      fact('Owns', ...links, links.length === 0 && 'nothing'),
    ],
    command: kubectl(`get ${kind.toLowerCase()} ${name} -o yaml`, namespace),
    events: eventFeed(kind, name, namespace),
    actions: workloadActions(workload),
  };
}

function claimLinks({ storage = [] }: ClusterState, pods: readonly PodState[]): FactValue[] {
  return storage.flatMap(({ claim }) =>
    claim &&
    pods.some(({ name, namespace }) => namespace === claim.namespace && claim.pods.includes(name))
      ? claimLink(claim)
      : [],
  );
}

function workloadLink(kind: string, namespace: string, name: string): FactValue {
  return { text: `${kind} ${name}`, target: { type: 'workload', kind, namespace, name } };
}
