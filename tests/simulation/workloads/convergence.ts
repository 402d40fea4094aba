import {
  asSelector,
  daemonSetKind,
  deploymentKind,
  endpointSliceKind,
  isBudgetOf,
  matchesLabels,
  nodeKind,
  podDisruptionBudgetKind,
  podKind,
  replicaSetKind,
  SERVICE_LABEL,
  serviceKind,
  type DaemonSet,
  type Deployment,
  type EndpointSlice,
  type KubeObject,
  type Node,
  type Pod,
  type PodDisruptionBudget,
  type ReplicaSet,
  type Service,
} from '../../../labs/cluster/api/index.ts';
import { controllerOf, isReady } from '../../../labs/cluster/client/pod-control/index.ts';
import { failureText, isFailure } from '../../../labs/cluster/client/rest/resource.ts';
import type { Task } from '../../../labs/cluster/kernel/index.ts';
import type { Finding } from '../kubernetes/checkers/checker.ts';
import type { ServerClient } from './workloads.ts';

/** The objects that the workloads involve, as listed by one API server. */
export interface ClusterSnapshot {
  readonly nodes: readonly Node[];
  readonly pods: readonly Pod[];
  readonly deployments: readonly Deployment[];
  readonly replicaSets: readonly ReplicaSet[];
  readonly daemonSets: readonly DaemonSet[];
  readonly services: readonly Service[];
  readonly slices: readonly EndpointSlice[];
  readonly budgets: readonly PodDisruptionBudget[];
}

const kinds = {
  nodes: nodeKind,
  deployments: deploymentKind,
  replicaSets: replicaSetKind,
  daemonSets: daemonSetKind,
  services: serviceKind,
  slices: endpointSliceKind,
  budgets: podDisruptionBudgetKind,
  pods: podKind,
};

/** Returns an error message if a list request fails. */
export function* readSnapshot(server: ServerClient): Task<ClusterSnapshot | string> {
  const snapshot: Record<string, readonly KubeObject[]> = {};
  for (const [name, kind] of Object.entries(kinds)) {
    const list = yield* server.of(kind as never).list();
    if (isFailure(list)) return `${name}: ${failureText(list)}`;
    if ('items' in list) snapshot[name] = list.items;
  }
  return snapshot as unknown as ClusterSnapshot;
}

/** Returns the first way in which the cluster hasn't converged, or undefined if it has. */
export function findFault(snapshot: ClusterSnapshot): Finding | undefined {
  return (
    findDuplicateAddress(snapshot) ??
    findOrphan(snapshot) ??
    findUnreconciled(snapshot) ??
    findWrongEndpoints(snapshot) ??
    findMiscount(snapshot)
  );
}

function findDuplicateAddress({ pods, services }: ClusterSnapshot): Finding | undefined {
  const known = new Map<string, string>();
  const own = pods.filter(({ spec }) => !spec.hostNetwork);
  const addresses = [
    ...services.map(({ metadata, spec }) => [`service ${metadata.name}`, spec.clusterIP]),
    ...services.flatMap(({ metadata, spec }) =>
      (spec.ports ?? []).map(({ nodePort }) => [`service ${metadata.name}`, nodePort?.toString()]),
    ),
    ...own.map(({ metadata, status }) => [`pod ${metadata.name}`, status?.podIP]),
  ];
  for (const [who = '', address] of addresses) {
    if (!address || address === 'None') continue;
    const other = known.get(address);
    if (other !== undefined) {
      return { rule: 'no IP is allocated twice', what: `${address}: ${other} and ${who}` };
    }
    known.set(address, who);
  }
  return undefined;
}

function findOrphan({
  daemonSets,
  deployments,
  pods,
  replicaSets,
}: ClusterSnapshot): Finding | undefined {
  const owners = new Set([...daemonSets, ...deployments, ...replicaSets].map(uidOf));
  for (const { kind, metadata } of [...replicaSets, ...pods]) {
    const lost = metadata.ownerReferences?.find(({ kind: of, uid }) => {
      return of !== 'Node' && !owners.has(uid);
    });
    if (!lost) continue;
    const what = `${kind} ${metadata.name} of ${lost.kind} ${lost.name}, which is gone`;
    return { rule: 'orphans are garbage collected', what };
  }
  return undefined;
}

function findUnreconciled(snapshot: ClusterSnapshot): Finding | undefined {
  const rule = 'desired state is reached';
  const silent = snapshot.nodes.find(({ status }) => {
    return !status?.conditions?.some(({ status: is, type }) => type === 'Ready' && is === 'True');
  });
  if (silent) return { rule, what: `node ${silent.metadata.name} is not ready` };
  const going = [...snapshot.pods, ...snapshot.deployments, ...snapshot.replicaSets].find(
    ({ metadata }) => metadata.deletionTimestamp !== undefined,
  );
  if (going) return { rule, what: `${going.kind} ${going.metadata.name} is still there` };
  for (const deployment of snapshot.deployments) {
    const sets = snapshot.replicaSets.filter((set) => controllerOf(set)?.uid === uidOf(deployment));
    const pods = snapshot.pods.filter((pod) =>
      sets.some((set) => controllerOf(pod)?.uid === uidOf(set)),
    );
    const { replicas = 0, template } = deployment.spec;
    const version = versionOf(template.spec.containers);
    const right = pods.filter((pod) => isReady(pod) && versionOf(pod.spec.containers) === version);
    const { readyReplicas = 0 } = deployment.status ?? {};
    if ([pods.length, right.length, readyReplicas].every((count) => count === replicas)) continue;
    const counts = `${pods.length} pods, ${right.length} correct, ${readyReplicas} ready`;
    return { rule, what: `deployment ${deployment.metadata.name} wants ${replicas}: ${counts}` };
  }
  for (const set of snapshot.daemonSets) {
    const pods = snapshot.pods.filter((pod) => controllerOf(pod)?.uid === uidOf(set));
    const places = new Set(pods.filter(isReady).map(({ spec }) => spec.nodeName));
    const open = snapshot.nodes.filter(({ spec }) => !spec?.taints?.length);
    if (pods.length === open.length && places.size === open.length) continue;
    const what = `daemon set ${set.metadata.name}: ${places.size} of ${open.length} nodes`;
    return { rule, what: `${what}, ${pods.length} pods` };
  }
  return undefined;
}

const versionOf = (containers: Pod['spec']['containers']): string =>
  containers.flatMap(({ env = [] }) => env.map(({ value }) => value)).join();

function findWrongEndpoints({ pods, services, slices }: ClusterSnapshot): Finding | undefined {
  for (const { metadata, spec } of services) {
    if (!spec.selector) continue;
    const selector = asSelector({ matchLabels: spec.selector });
    const wanted = pods.filter(
      (pod) => isReady(pod) && matchesLabels(selector, pod.metadata.labels),
    );
    const own = slices.filter(({ metadata: of }) => of.labels?.[SERVICE_LABEL] === metadata.name);
    const found = own.flatMap(({ endpoints = [] }) => {
      return endpoints.flatMap(({ addresses, conditions }) => (conditions?.ready ? addresses : []));
    });
    const [here, there] = [wanted.map(({ status }) => status?.podIP ?? ''), found].map((all) => {
      return all.toSorted().join(' ');
    });
    if (here === there) continue;
    const what = `${metadata.name} routes to [${there}], but ready pods are [${here}]`;
    return { rule: 'a Service routes to its ready pods', what };
  }
  return undefined;
}

/** Finds a PodDisruptionBudget with the wrong `disruptionsAllowed`. */
function findMiscount({ budgets, deployments, pods }: ClusterSnapshot): Finding | undefined {
  for (const budget of budgets) {
    const covered = pods.filter((pod) => isBudgetOf(budget, pod));
    const wanted = deployments.find(({ metadata }) => metadata.name === budget.metadata.name);
    const spare = Number(budget.spec?.maxUnavailable ?? 0);
    const missing = (wanted?.spec.replicas ?? 0) - covered.filter(isReady).length;
    const right = covered.length === 0 ? 0 : Math.max(0, Math.min(spare - missing, covered.length));
    const { disruptionsAllowed = -1 } = budget.status ?? {};
    if (disruptionsAllowed === right) continue;
    const what = `${budget.metadata.name} allows ${disruptionsAllowed}, and ${right} may go`;
    return { rule: 'disruption budgets are respected', what };
  }
  return undefined;
}

function uidOf({ metadata }: KubeObject): string {
  return metadata.uid ?? '';
}
