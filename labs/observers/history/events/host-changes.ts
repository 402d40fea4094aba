import { isSame } from '../../../cluster/api/index.ts';
import { componentsOf, lacksApi, linksBetween } from '../../account/components.ts';
import type { ComponentChange, EventFact, FactOf } from '../../account/event-shape.ts';
import type { MachineSnapshot, Scene } from '../../scene-shape.ts';
import type { ComponentState } from '../../state/state-shape.ts';
import type { ClusterEvent } from '../history-shape.ts';
import { componentKey, nameKey, pairWithPrevious, RANK, without } from './change.ts';
import { toEvent } from './event.ts';

const LEASE_HOLDERS = new Set(['kube-scheduler', 'kube-controller-manager']);

/** Changes to power, disks, the network and processes. */
export function* hostChanges(before: Scene, after: Scene): Generator<ClusterEvent> {
  const hosts = pairWithPrevious(before.machines, after.machines, nameKey);
  for (const isOn of [false, true]) {
    const names = hosts
      .filter(([old, now]) => old.isOn !== isOn && now.isOn === isOn)
      .map(([{ name }]) => name);
    if (names.length > 0) yield cause({ kind: 'power', hosts: names, isOn });
  }
  yield* linkChanges(before, after);
  yield* orphanStops(before, after);
  if (after.cluster?.etcd.members === 0)
    for (const [old, now] of hosts) yield* setupChanges(old, now);
  const components = pairWithPrevious(componentsOf(before), componentsOf(after), componentKey);
  for (const [old, now] of hosts)
    if (now.isEmpty && !old.isEmpty) yield cause({ kind: 'reset', host: now.name });
  for (const [old, now] of components) {
    if (now.status === 'absent') continue;
    // A change of power already explains what happens to the host's processes.
    if (old.status === 'off' || now.status === 'off') continue;
    const hasNewObstacle = now.status === 'crashing' && now.problem && now.problem !== old.problem;
    if (old.status === now.status && !hasNewObstacle) continue;
    const change = statusChange(old, now, after);
    // When etcd has no quorum, Lease holders restart. Don't let that symptom hide the loss of
    // quorum.
    const isSymptom = after.cluster?.etcd.hasQuorum === false && LEASE_HOLDERS.has(now.name);
    if (!isSymptom || change.rank === RANK.cause) yield change;
  }
  const expired = findExpired(after);
  const isNews = expired[0]
    ? !isSame(expired, findExpired(before))
    : components.some(([old, now]) => isExpiredServer(old) && now.status === 'running');
  if (isNews) yield toEvent(RANK.outage, { kind: 'certificates', expired });
  for (const [old, now] of hosts) if (old.isOn && now.isOn) yield* configurationChanges(old, now);
}

/** Pods that had outlived their API objects after a restore. */
function* orphanStops({ cluster }: Scene, after: Scene): Generator<ClusterEvent> {
  if (!cluster?.operations?.some(({ kind }) => kind.endsWith('restore'))) return;
  for (const pod of without(cluster.pods, after.cluster!.pods, nameKey)) {
    if (!pod.isOrphan || pod.namespace === 'kube-system') continue;
    if (after.machines.some((one) => one.name === pod.node && one.isOn))
      yield toEvent(RANK.detail, { kind: 'orphan-stopped', host: pod.node!, pod: pod.name });
  }
}

function* setupChanges(old: MachineSnapshot, now: MachineSnapshot): Generator<ClusterEvent> {
  const { isEmpty, name: host, units } = now;
  if (isEmpty && without(units, old.units, nameKey).some((one) => one.name === 'kubelet'))
    yield toEvent(RANK.detail, { kind: 'kubelet-installed', host });
  const [before, after] = [old, now].map(
    (one) => one.units.find(({ balancer }) => balancer)?.balancer?.servers,
  );
  if (!before?.length && after?.[0]) {
    const backends = after.map(({ name }) => name);
    yield toEvent(RANK.detail, { kind: 'backend-list', host, backends });
  }
}

function isExpiredServer({ name, problem }: ComponentState): boolean {
  return name === 'kube-apiserver' && problem === 'cert expired';
}

function findExpired(scene: Scene): string[] {
  return componentsOf(scene)
    .filter(isExpiredServer)
    .map(({ host }) => host);
}

function cause(fact: EventFact): ClusterEvent {
  return toEvent(RANK.cause, fact);
}

function statusChange(old: ComponentState, now: ComponentState, scene: Scene): ClusterEvent {
  const { host, name, problem } = now;
  const changed = (rank: number, change: ComponentChange): ClusterEvent =>
    toEvent(rank, { kind: 'component', host, name, change });
  const startRank = old.status === 'stopped' ? RANK.cause : RANK.detail;
  switch (now.status) {
    case 'frozen':
      return changed(RANK.cause, 'frozen');
    case 'running':
      if (old.status === 'frozen') return changed(RANK.cause, 'resumed');
      return changed(startRank, lacksApi(scene.cluster, now) ? 'cut-off' : 'running');
    case 'starting':
      return changed(startRank, 'starting');
    case 'crashing': {
      const change = 'cannot-start';
      if (problem)
        return toEvent(RANK.reaction, { kind: 'component', host, name, change, problem });
      return changed(old.status === 'starting' ? RANK.detail : RANK.reaction, 'exited');
    }
    default:
      return changed(RANK.cause, problem === 'shutting down' ? 'shutting-down' : 'stopped');
  }
}

function* configurationChanges(
  old: MachineSnapshot,
  now: MachineSnapshot,
): Generator<ClusterEvent> {
  const { name: host, disk, closedPorts = [] } = now;
  for (const [was, { name, hasManifest, state }] of pairWithPrevious(old.pods, now.pods, nameKey)) {
    // If the pod's state changed too, skip the manifest: that change is reported and is more
    // useful.
    if (was.hasManifest === hasManifest || was.state !== state) continue;
    if (old.isEmpty || now.isEmpty || now.isJoining) continue;
    yield cause({ kind: 'manifest', host, name, isPresent: hasManifest });
  }
  // A full disk's speed is no news.
  if (!isSame(old.disk, disk) && !(old.disk?.isFull && disk?.isFull))
    yield cause({ kind: 'disk', host, ...(disk && { fault: disk }) });
  for (const port of without(closedPorts, old.closedPorts ?? [], String))
    yield cause({ kind: 'port', host, port, isBlocked: true });
  for (const port of without(old.closedPorts ?? [], closedPorts, String))
    yield cause({ kind: 'port', host, port, isBlocked: false });
  // Only a running kubelet reports on the CNI configuration.
  const hasKubelet = now.units.some(({ name, state }) => name === 'kubelet' && state === 'active');
  if (hasKubelet && old.hasLostPodNetwork !== now.hasLostPodNetwork)
    yield cause({ kind: 'pod-network', host, isReady: !now.hasLostPodNetwork });
}

function* linkChanges(before: Scene, after: Scene): Generator<ClusterEvent> {
  const pairs = new Set(
    [...before.links, ...after.links].map(({ from, to }) => [from, to].sort().join('/')),
  );
  for (const pair of pairs) {
    const [a = '', b = ''] = pair.split('/');
    const link = readLink(after, a, b);
    if (!isSame(link, readLink(before, a, b))) yield cause(link);
  }
}

/** A partition hides any other fault. */
function readLink(scene: Scene, a: string, b: string): FactOf<'link'> {
  const links = linksBetween(scene, a, b);
  const [cut, reverse] = links.filter(({ state }) => state === 'cut');
  const faults = cut ? [cut.state] : [...new Set(links.map(({ state }) => state))];
  return { kind: 'link', hosts: [a, b], faults, ...(cut && !reverse && { blockedFrom: cut.from }) };
}
