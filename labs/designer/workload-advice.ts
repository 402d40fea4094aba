/* The smallest change that keeps a workload serving, given what its manifest rules out. */
import { hostsOf, type Design } from './design.ts';
import type { Level } from './failures.ts';
import { count } from './phrases.ts';
import type { Drill, WorkloadImpact } from './results.ts';
import { describeChange, withWorkers } from './suggestions.ts';
import {
  hasAllowedTopologies,
  hasAttraction,
  hasSingleWriter,
  isRestricted,
  lookUp,
  type Manifest,
} from './workload-rules.ts';
import { AUTOSCALED } from './workloads.ts';

export interface Advice {
  /** The smallest change that removes a finding, with `code` in backticks. */
  readonly advice: string;
  /** The design with that change, if it's a change to the cluster. */
  readonly design?: Design;
}

const [ZONE, HOST] = ['`topology.kubernetes.io/zone`', '`kubernetes.io/hostname`'];
const SINGLE_WRITER =
  'More replicas won’t help while they share a `ReadWriteOnce` volume, which attaches to one ' +
  'node. Use a StatefulSet that replicates its data, or a `ReadWriteMany` volume that survives ' +
  'a zone failure if writers can share one. Then run at least 2 replicas.';
export const PER_REVISION =
  'A Deployment also needs `matchLabelKeys: [pod-template-hash]`, to stay spread after a rollout.';
const REPLICATION =
  'Set up replication first, because a new replica starts with no data. If it uses a quorum, ' +
  'run 3.';

/** @param larger the design to move to, if a lack of room is what bunches its replicas up */
export function adviseWorkload(
  { design, workloads }: Drill,
  level: Level,
  { effect, workload }: Pick<WorkloadImpact, 'effect' | 'workload'>,
  replicas: number,
  larger?: Design,
): Advice {
  if (workload.kind === 'DaemonSet') return { advice: 'Let it run on more nodes.' };
  const manifest = lookUp(workload, workloads);
  if (hasSingleWriter(manifest)) return { advice: SINGLE_WRITER };
  if (workload.kind === 'Pod') return { advice: 'Run it as a Deployment with two replicas.' };
  const isStateful = workload.kind === 'StatefulSet';
  const isZonal = level === 'zone';
  const losses = level === 'maintenance' && replicas > 1 ? 2 : 1;
  // A StatefulSet needs a majority once it has three replicas, even if it has fewer now.
  const isQuorum = effect === 'majority' || (isStateful && Math.max(replicas, losses + 1) >= 3);
  const places = isQuorum ? 2 * losses + 1 : losses + 1;
  // With four replicas, one of three zones has half of them.
  const wanted = isQuorum && isZonal && replicas === 4 ? 5 : places;
  const isShort = replicas < wanted;
  const workers = withWorkers(larger ?? design, places, isZonal);
  const change = describeChange(design, workers);
  const isLimited = hasAllowedTopologies(manifest);
  const hasOtherFix = isShort || change !== '' || isLimited || isRestricted(manifest);
  const where = count(places, isZonal ? 'zone' : 'node');
  // Causes come first, since spreading does nothing until they're removed.
  const parts = [
    larger && 'Other pods can fill the nodes that it needs.',
    change,
    // With only two nodes, a drain would put every replica on the other.
    isRestricted(manifest) &&
      'It’s confined to certain nodes. Its node selector and affinity must allow at least ' +
        `${Math.max(3, places)} nodes${isZonal ? ` in ${where}` : ''}.`,
    isLimited && `Its StorageClass’s \`allowedTopologies\` must cover at least ${where}.`,
    isShort && adviseOnAutoscaler(manifest, replicas),
    isShort
      ? `If the application supports it, run at least ${wanted} replicas.`
      : `Spread its replicas over at least ${where}.`,
    isQuorum &&
      isShort &&
      `That keeps a majority. If it doesn’t use a quorum, ${losses + 1} replicas are enough, ` +
        'and you can accept the finding that remains.',
    isStateful && replicas === 1 && REPLICATION,
    adviseConstraints(workers, manifest, places, hasOtherFix),
    isShort &&
      manifest.neighbours.some(({ kind }) => kind === 'ResourceQuota') &&
      'Its namespace’s quota must allow the extra pods.',
    ...(isStateful ? adviseOnVolumes(manifest, Math.max(replicas, wanted), isShort) : []),
  ];
  return { advice: parts.filter(Boolean).join(' '), ...(change !== '' && { design: workers }) };
}

function adviseOnAutoscaler({ object }: Manifest, replicas: number): string {
  const setting = object?.metadata.annotations?.[AUTOSCALED];
  if (setting === undefined) return '';
  if (setting === 'paused-replicas') {
    return (
      `KEDA has paused it at ${count(replicas, 'replica')}. Find out why, and then remove or ` +
      'raise `autoscaling.keda.sh/paused-replicas`.'
    );
  }
  const name = /^(?:min|idle)ReplicaCount$/.test(setting) ? setting : 'minReplicas';
  return `It can be scaled down to ${replicas}, so raise its autoscaler’s \`${name}\`.`;
}

function adviseOnVolumes({ object }: Manifest, replicas: number, isShort: boolean): string[] {
  if (!('volumeClaimTemplates' in ((object?.spec ?? {}) as object))) return [];
  return [
    isShort ? '' : 'Volumes that already exist won’t move.',
    replicas < 5 ? 'If a node fails during a drain, keeping a majority takes 5 replicas.' : '',
  ];
}

/** Prefers `ScheduleAnyway`, which can't leave a replacement Pending. */
function adviseConstraints(
  design: Design,
  manifest: Manifest,
  places: number,
  hasOtherFix: boolean,
): string {
  const zones = new Set(hostsOf(design, 'worker').map(({ zone }) => zone));
  const isZoned = !zones.has(undefined);
  const constraints = manifest.pod.topologySpreadConstraints ?? [];
  const keys = constraints.map((one) => one.topologyKey);
  const needed = isZoned ? [HOST, ZONE] : [HOST];
  const missing = needed.filter((key) => !keys.includes(key.slice(1, -1)));
  const hasAll = missing.length === 0;
  const details =
    'Give each constraint `maxSkew: 1` and a `labelSelector` that matches only its own pods.';
  if (hasAttraction(manifest) || (hasAll && !hasOtherFix)) {
    const [required, preferred] = isZoned && zones.size >= places ? [ZONE, HOST] : [HOST, ZONE];
    return (
      'Other scores can outweigh a preference for spreading, so use a `DoNotSchedule` topology ' +
      `spread constraint on ${required} with \`nodeTaintsPolicy: Honor\`` +
      `${isZoned ? `, and a \`ScheduleAnyway\` one on ${preferred}` : ''}. ${details}` +
      (manifest.object?.kind === 'Deployment' ? ` ${PER_REVISION}` : '')
    );
  }
  if (hasAll) return '';
  if (constraints.some(({ whenUnsatisfiable }) => whenUnsatisfiable === 'DoNotSchedule')) {
    return (
      'Keep its `DoNotSchedule` topology spread constraint, and add a `ScheduleAnyway` one on ' +
      `${missing.join(' and on ')}. ${details}`
    );
  }
  const why = `because any constraint replaces the scheduler’s default spreading. ${details}`;
  if (isZoned) {
    return `Use \`ScheduleAnyway\` topology spread constraints on both ${ZONE} and ${HOST}, ${why}`;
  }
  // On a node without a zone label, a zone constraint would disable the other one too.
  return (
    `Use a \`ScheduleAnyway\` topology spread constraint on ${HOST}. If all your nodes have ` +
    `zones, add one on ${ZONE} too, ${why}`
  );
}
