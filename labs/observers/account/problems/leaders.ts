/* A scheduler or a controller manager of which no replica is working. */
import type { Scene } from '../../scene-shape.ts';
import { componentsOf, conditionOf, lacksApi } from '../components.ts';
import { appsOf, hasReplicas, isLive, replicasOf } from '../workloads.ts';
import type { Backlog, ElectedName, Problem } from './problem-shape.ts';

const ELECTED: readonly ElectedName[] = ['kube-controller-manager', 'kube-scheduler'];
/** A standby that hasn't taken an expired Lease after this long is unable to. */
const TAKEOVER_US_MAX = 10_000_000;

export function* findLeaderProblems(scene: Scene): Generator<Problem> {
  for (const name of ELECTED) {
    const all = componentsOf(scene).filter(
      (replica) => replica.name === name && replica.status !== 'absent',
    );
    const running = all.filter(({ status }) => status === 'running');
    if (all.length === 0 || running.some(({ role }) => role !== 'standby')) continue;

    const broken = all.find((replica) => !running.includes(replica)) ?? all[0]!;
    const valid = running.filter(({ problem }) => problem !== 'cert expired');
    const standby = valid.find((replica) => !lacksApi(scene.cluster, replica));
    const takeoverUs = (standby?.leaseExpiryUs ?? -Infinity) + TAKEOVER_US_MAX;
    const isTakingOver = standby?.isLeaseUnread === true || takeoverUs >= scene.atUs;

    const backlog = name === 'kube-scheduler' ? findUnscheduled(scene) : findUnreconciled(scene);
    const victims = victimsOf(backlog);
    yield {
      kind: 'leaderless',
      impact: isTakingOver && all.length > 1 && !victims ? 'failover' : 'harmful',
      name,
      replicas: all.length,
      condition: standby ? 'standby' : conditionOf(scene, valid[0] ?? broken),
      isTakingOver,
      backlog,
      place: { host: broken.host, name },
      victims,
    };
  }
}

function victimsOf(backlog: Backlog | undefined): string[] | undefined {
  if (backlog?.kind === 'unscheduled') return appsOf(backlog.pods);
  return backlog?.kind === 'uncreated' ? [backlog.workload.name] : undefined;
}

function findUnscheduled({ cluster }: Scene): Backlog | undefined {
  const pods = cluster!.pods.filter((pod) => isLive(pod) && !pod.node && !pod.awaitedScheduler);
  return pods.length > 0 ? { kind: 'unscheduled', pods } : undefined;
}

function findUnreconciled(scene: Scene): Backlog | undefined {
  const { nodes, workloads } = scene.cluster!;
  for (const workload of workloads.filter(hasReplicas)) {
    const { desired = 0, ready } = workload;
    const missing = ready < desired ? desired - replicasOf(scene, workload).length : 0;
    if (missing > 0) return { kind: 'uncreated', workload, missing };
  }

  const hosts = scene.machines
    .filter(({ isOn, role }) => !isOn && role === 'worker')
    .map(({ name }) => name)
    .filter((host) => nodes.some(({ isReady, name }) => isReady && name === host));
  return hosts.length > 0 ? { kind: 'unnoticed', hosts } : undefined;
}
