/* What the scheduler sees of a drill's cluster, taken after admission has filled in the pods. */
import {
  claimNamesOf,
  isBudgetOf,
  milliValueOf,
  type Node,
  type PersistentVolumeClaim,
  type Pod,
  type PodDisruptionBudget,
  type ResourceQuota,
  type StorageClass,
} from '../../cluster/api/index.ts';
import type { Design } from '../../designer/design.ts';
import type { Baseline } from '../../designer/results.ts';
import { lookUp } from '../../designer/workload-rules.ts';
import { formatWorkload, type WorkloadName, type Workloads } from '../../designer/workloads.ts';
import { objectsAt } from '../../observers/objects.ts';
import type { DrillCluster } from '../drill-cluster.ts';

export interface Claim {
  /** `namespace/name` */
  readonly key: string;
  /** False if its volume is tied to the first node that uses it. */
  readonly isShared: boolean;
  readonly topologies: NonNullable<StorageClass['allowedTopologies']>;
  /** `ReadWriteOncePod` */
  readonly isExclusive: boolean;
}

export interface Replica {
  /** Its `nodeName` is where the simulation put it. */
  readonly pod: Pod;
  readonly group: Group;
  readonly claims: readonly Claim[];
  readonly budgets: readonly PodDisruptionBudget[];
}

/** The pods of one workload. */
export interface Group {
  readonly workload: WorkloadName;
  readonly replicas: Replica[];
  /** True if the scheduler has no choice of node, or if it's part of the cluster itself. */
  readonly isFixed: boolean;
  /** The fewest replicas that keep it working. Zero if it isn't judged. */
  readonly needed: number;
}

export interface Model {
  readonly design: Design;
  readonly nodes: readonly Node[];
  readonly groups: readonly Group[];
  /** How many more pods each namespace's `count/pods` quotas allow. */
  readonly sparePods: ReadonlyMap<string, number>;
  readonly budgets: readonly PodDisruptionBudget[];
}

export function readModel(lab: DrillCluster, workloads: Workloads, baseline: Baseline): Model {
  const list = <T>(resource: string): T[] =>
    objectsAt(lab.cluster, `/registry/${resource}/`) as T[];
  const budgets = list<PodDisruptionBudget>('poddisruptionbudgets');
  const claims = readClaims(list('persistentvolumeclaims'), list('storageclasses'));
  const { availability = [], pods: states } = lab.readState();
  const majorities = new Map(availability.map((one) => [formatWorkload(one), one.majority]));
  const healthy = new Map(baseline.judged.map((one) => [formatWorkload(one.workload), one.nodes]));
  const groups = new Map<string, Group>();
  for (const pod of list<Pod>('pods')) {
    const { name = '', namespace = '', deletionTimestamp, ownerReferences = [] } = pod.metadata;
    if (deletionTimestamp || ['Succeeded', 'Failed'].includes(pod.status?.phase ?? '')) continue;
    const state = states.find((one) => one.name === name && one.namespace === namespace);
    const owner = state?.owner ?? ownerReferences[0] ?? { kind: 'Pod', name };
    const workload = { kind: owner.kind, namespace, name: owner.name };
    const key = formatWorkload(workload);
    const needed = Math.min(healthy.get(key)?.length ?? 0, majorities.get(key) ?? 1);
    const group = groups.get(key) ?? makeGroup(workload, workloads, needed);
    groups.set(key, group);
    group.replicas.push({
      pod,
      group,
      claims: claimNamesOf(pod).flatMap((claim) => claims.get(`${namespace}/${claim}`) ?? []),
      budgets: budgets.filter((budget) => isBudgetOf(budget, pod)),
    });
  }
  const sparePods = countSparePods(list('resourcequotas'));
  return {
    sparePods,
    design: lab.design,
    nodes: list('minions'),
    groups: [...groups.values()],
    budgets,
  };
}

function makeGroup(workload: WorkloadName, workloads: Workloads, needed: number): Group {
  const { object, pod } = lookUp(workload, workloads);
  return {
    workload,
    replicas: [],
    isFixed: !object || workload.kind === 'DaemonSet' || Boolean(pod.nodeName),
    needed,
  };
}

/** Other quotas stop counting a lost pod after its grace period, so they only cause a delay. */
function countSparePods(quotas: readonly ResourceQuota[]): Map<string, number> {
  const spare = new Map<string, number>();
  for (const { metadata, status } of quotas) {
    const [hard, used = '0'] = [status?.hard?.['count/pods'], status?.used?.['count/pods']];
    if (hard === undefined) continue;
    const left = (milliValueOf(hard) - milliValueOf(used)) / 1_000;
    spare.set(metadata.namespace!, Math.min(left, spare.get(metadata.namespace!) ?? left));
  }
  return spare;
}

function readClaims(
  claims: readonly PersistentVolumeClaim[],
  classes: readonly StorageClass[],
): Map<string, Claim> {
  return new Map(
    claims.map(({ metadata, spec: { accessModes = [], storageClassName } }) => {
      const key = `${metadata.namespace}/${metadata.name}`;
      const { allowedTopologies: topologies = [] } =
        classes.find((one) => one.metadata.name === storageClassName) ?? {};
      const isShared = storageClassName === 'nfs';
      const isExclusive = accessModes.includes('ReadWriteOncePod');
      return [key, { key, isShared, isExclusive, topologies }];
    }),
  );
}
