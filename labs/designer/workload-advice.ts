/* The smallest change that keeps a workload serving, given what its manifest rules out. */
import type { Deployment, KubeObject, Pod, PodSpec } from '../cluster/api/index.ts';
import { hostsOf, resize, ZONE_NAMES, type Design } from './design.ts';
import type { Finding, Level } from './findings.ts';
import { count } from './phrases.ts';
import type { Drill, WorkloadImpact } from './results.ts';
import { describeChange, limitPerZone } from './suggestions.ts';
import { AUTOSCALED, type WorkloadName, type Workloads } from './workloads.ts';

const SINGLE_WRITER =
  'More replicas won’t help, because its `ReadWriteOnce` volume attaches to one node. Use a ' +
  'StatefulSet that replicates its data, or a `ReadWriteMany` volume if writers can share one.';

export function adviseWorkload(
  { design, workloads }: Drill,
  level: Level,
  impact: WorkloadImpact,
  replicas: number,
): Pick<Finding, 'advice' | 'design'> {
  const { effect, workload } = impact;
  if (workload.kind === 'DaemonSet') return { advice: 'Let it run on more nodes.' };
  const { neighbours, object, pod } = lookUp(workload, workloads);
  if (workload.kind !== 'StatefulSet' && hasSingleWriter(pod, neighbours)) {
    return { advice: SINGLE_WRITER };
  }
  if (workload.kind === 'Pod') return { advice: 'Run it as a Deployment with two replicas.' };
  const losses = level === 'maintenance' && replicas > 1 ? 2 : 1;
  const needed = effect === 'majority' ? 2 * losses + 1 : losses + 1;
  const workers = withWorkers(design, needed, level === 'zone');
  const change = describeChange(design, workers);
  const parts = [
    change,
    adviseReplicas(impact, level === 'zone', replicas, needed),
    adviseConstraints(workers),
    replicas < needed && object?.metadata.annotations?.[AUTOSCALED]
      ? 'Set that as its autoscaler’s `minReplicas`.'
      : '',
    isRestricted(pod) ? 'Its node selector and affinity must allow that many nodes.' : '',
    replicas < needed && neighbours.some(({ kind }) => kind === 'ResourceQuota')
      ? 'Its namespace’s quota must allow the extra pods.'
      : '',
  ];
  return { advice: parts.filter(Boolean).join(' '), ...(change !== '' && { design: workers }) };
}

/** Whether a volume or a placement rule may keep a replacement from running on another node. */
export function mayBePinned(workload: WorkloadName, workloads?: Workloads): boolean {
  const { neighbours, pod } = lookUp(workload, workloads);
  return isRestricted(pod) || hasSingleWriter(pod, neighbours);
}

function lookUp(
  { kind, name, namespace }: WorkloadName,
  workloads: Workloads | undefined,
): { neighbours: KubeObject[]; object: KubeObject | undefined; pod: Partial<PodSpec> } {
  const neighbours = (workloads?.objects ?? [])
    .map((line) => JSON.parse(line) as KubeObject)
    .filter(({ metadata }) => metadata.namespace === namespace);
  const object = neighbours.find((one) => one.kind === kind && one.metadata.name === name);
  return { neighbours, object, pod: podSpecOf(object) };
}

function podSpecOf(object: KubeObject | undefined): Partial<PodSpec> {
  if (object === undefined) return {};
  return object.kind === 'Pod' ? (object as Pod).spec : (object as Deployment).spec.template.spec;
}

function hasSingleWriter(
  { volumes = [] }: Partial<PodSpec>,
  objects: readonly KubeObject[],
): boolean {
  const claims = volumes.map(({ persistentVolumeClaim }) => persistentVolumeClaim?.claimName);
  return objects.some(({ kind, metadata, spec }) => {
    if (kind !== 'PersistentVolumeClaim' || !claims.includes(metadata.name)) return false;
    return !(spec as { accessModes: string[] }).accessModes.some((mode) => mode.endsWith('Many'));
  });
}

function isRestricted({ affinity = {}, nodeName, nodeSelector = {} }: Partial<PodSpec>): boolean {
  const rules = [affinity.nodeAffinity, affinity.podAffinity];
  return (
    nodeName !== undefined ||
    Object.keys(nodeSelector).some((label) => label !== 'kubernetes.io/os') ||
    rules.some((rule) => rule?.requiredDuringSchedulingIgnoredDuringExecution !== undefined)
  );
}

/** @param needed how many nodes or zones must have a replica */
function adviseReplicas(
  { effect }: WorkloadImpact,
  isZonal: boolean,
  replicas: number,
  needed: number,
): string {
  // With four replicas, one of three zones has half of them.
  const wanted = effect === 'majority' && isZonal && replicas === 4 ? 5 : needed;
  if (replicas < wanted) {
    return `If the application supports it, run at least ${wanted} replicas.`;
  }
  const places = count(needed, isZonal ? 'zone' : 'node');
  return `Spread its replicas over at least ${places}.`;
}

/** `DoNotSchedule` would leave a replacement Pending while the lost node still counts. */
function adviseConstraints(design: Design): string {
  const [zone, host] = ['`topology.kubernetes.io/zone`', '`kubernetes.io/hostname`'];
  const why = 'because any constraint replaces the scheduler’s default spreading';
  if (hostsOf(design, 'worker').every((worker) => worker.zone !== undefined)) {
    const both = `both ${zone} and ${host}`;
    return `Use \`ScheduleAnyway\` topology spread constraints on ${both}, ${why}.`;
  }
  // On a node without a zone label, a zone constraint would disable the other one too.
  return (
    `Use a \`ScheduleAnyway\` topology spread constraint on ${host}. If all your nodes have ` +
    `zones, add one on ${zone} too, ${why}.`
  );
}

/** The design with at least `needed` workers, in as many zones if `isZonal`. */
function withWorkers(original: Design, needed: number, isZonal: boolean): Design {
  const design = resize(original, { workers: Math.max(original.workers, needed) });
  const zones = new Set(hostsOf(design, 'worker').map(({ zone }) => zone));
  if (!isZonal || zones.size >= needed) return design;
  const perZone = Math.ceil(design.workers / Math.min(needed, ZONE_NAMES.length));
  return limitPerZone(design, 'worker', perZone);
}
