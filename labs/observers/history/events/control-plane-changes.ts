import {
  componentsOf,
  conditionOf,
  detailsOf,
  findComponent,
  findLeader,
  isCutOff,
  linksBetween,
} from '../../account/components.ts';
import type { BackendCause, EventFact } from '../../account/event-shape.ts';
import { quorumOf } from '../../account/quorum.ts';
import type { Scene } from '../../scene-shape.ts';
import type { ClusterState, NodeState } from '../../state/state-shape.ts';
import type { ClusterEvent } from '../history-shape.ts';
import { componentKey, nameKey, pairWithPrevious, RANK, without } from './change.ts';
import { toEvent } from './event.ts';

/** Changes to quorum, leaders, load balancer backends and nodes. */
export function* controlPlaneChanges(before: Scene, after: Scene): Generator<ClusterEvent> {
  yield* quorumChanges(before, after);
  yield* etcdChanges(before, after);
  yield* leaderChanges(before, after);
  yield* virtualIpChanges(before, after);
  yield* backendChanges(before, after);
  if (!before.cluster || !after.cluster) return;
  yield* registrationChanges(before.cluster, after.cluster);
  for (const [old, now] of pairWithPrevious(before.cluster.nodes, after.cluster.nodes, nameKey))
    yield* nodeChanges(old, now, after);
}

function reaction(fact: EventFact): ClusterEvent {
  return toEvent(RANK.reaction, fact);
}

function* quorumChanges(before: Scene, after: Scene): Generator<ClusterEvent> {
  const [old, { available, hasQuorum, members }] = [quorumOf(before), quorumOf(after)];
  if (members === 0) return;
  if (old.members === 0) {
    const change = hasQuorum ? 'started' : 'waiting';
    yield toEvent(RANK.outage, { kind: 'quorum', change, available, members });
  } else if (old.hasQuorum !== hasQuorum) {
    const change = hasQuorum ? 'regained' : 'lost';
    yield toEvent(RANK.outage, { kind: 'quorum', change, available, members });
  } else if (old.members !== members) yield reaction({ kind: 'membership', members });
}

function* etcdChanges(before: Scene, after: Scene): Generator<ClusterEvent> {
  const isFull = (scene: Scene): boolean =>
    componentsOf(scene).some(
      (one) =>
        one.name === 'etcd' && one.status === 'running' && detailsOf(scene, one)?.etcd?.hasNoSpace,
    );
  const leader = findLeader(after, 'etcd');
  if (!leader && findLeader(before, 'etcd') && quorumOf(after).hasQuorum)
    yield reaction({ kind: 'no-etcd-leader' });
  if (leader && isFull(before) !== isFull(after))
    yield toEvent(RANK.outage, { kind: 'alarm', isRaised: isFull(after) });
}

function* leaderChanges(before: Scene, after: Scene): Generator<ClusterEvent> {
  const components = componentsOf(after);
  for (const [old, now] of pairWithPrevious(componentsOf(before), components, componentKey)) {
    const { host, name, role } = now;
    if (role === 'learner' && old.role !== role)
      yield reaction({ kind: 'member', host, isVoter: false });
    if (role === 'follower' && old.role === 'learner')
      yield reaction({ kind: 'member', host, isVoter: true });
    // A process that was frozen may wrongly believe that it still leads.
    if (role !== 'leader' || old.role === 'leader' || old.status === 'frozen') continue;
    if (now.status !== 'running' || name === 'haproxy' || name === 'keepalived') continue;
    // A leader hands over as it stops, even if that leaves its successor without a quorum.
    if (name === 'etcd' && !quorumOf(after).hasQuorum) continue;
    const term = detailsOf(after, now)?.etcd?.term;
    const hasPeers = components.some((one) => one.name === name && one.host !== host);
    yield reaction({ kind: 'leader', host, name, hasPeers, ...(term !== undefined && { term }) });
  }
}

/**
 * Reports moves of the virtual IP. It checks the hosts' addresses rather than keepalived's state,
 * because a frozen keepalived keeps the address.
 */
function* virtualIpChanges(before: Scene, after: Scene): Generator<ClusterEvent> {
  const [old = [], holders = []] = [before, after].map(({ machines }) =>
    machines
      .filter(({ heldAddresses, isOn }) => isOn && heldAddresses?.length)
      .map(({ name }) => name),
  );
  if (old.join() === holders.join()) return;
  const isMoved = holders.length === 1 && !old.includes(holders[0]!);
  yield reaction({ kind: 'virtual-ip', holders, isMoved });
}

function* registrationChanges(before: ClusterState, after: ClusterState): Generator<ClusterEvent> {
  // An empty node list means that the API objects couldn't be read, not that they were deleted.
  if (before.nodes.length === 0 || after.nodes.length === 0) return;
  for (const { name: host } of without(before.nodes, after.nodes, nameKey))
    yield toEvent(RANK.cause, { kind: 'node', host, change: 'deleted' });
  for (const { name: host } of without(after.nodes, before.nodes, nameKey))
    yield reaction({ kind: 'node', host, change: 'registered' });
}

function* backendChanges(before: Scene, after: Scene): Generator<ClusterEvent> {
  const balancers = after.machines.filter(({ role }) => role === 'balancer');
  for (const { name: balancer } of balancers) {
    const [earlier = [], servers = []] = [before, after].map(
      (scene) => detailsOf(scene, { host: balancer, name: 'haproxy' })?.balancer?.servers,
    );
    for (const [old, { name: host, isUp }] of pairWithPrevious(earlier, servers, nameKey)) {
      if (old.isUp === isUp) continue;
      if (!isUp && after.machines.some((one) => one.name === host && one.isEmpty)) continue;
      const cause = !isUp && findBackendCause(after, balancer, host);
      yield reaction({
        kind: 'backend',
        host,
        isUp,
        backends: servers.length,
        backendsUp: servers.filter((one) => one.isUp).length,
        ...(balancers[1] && { balancer }),
        ...(cause && { cause }),
      });
    }
  }
}

function findBackendCause(scene: Scene, balancer: string, host: string): BackendCause | undefined {
  const server = findComponent(scene, { host, name: 'kube-apiserver' });
  if (!server) return undefined;
  if (server.status !== 'running') return conditionOf(scene, server);
  if (linksBetween(scene, balancer, host).some(({ state }) => state === 'cut'))
    return 'partitioned';
  if (scene.cluster?.etcd.hasQuorum === false) return 'no quorum';
  return isCutOff(scene.cluster, server) ? 'no etcd' : undefined;
}

function* nodeChanges(old: NodeState, now: NodeState, scene: Scene): Generator<ClusterEvent> {
  const { isCordoned, isReady, name: host } = now;
  if (isReady && !old.isReady) yield reaction({ kind: 'node', host, change: 'ready' });
  if (old.isReady && !isReady) {
    const status = findComponent(scene, { host, name: 'kubelet' })?.status;
    const isSilent = status === 'off' || status === 'stopped' || status === 'frozen';
    yield reaction({ kind: 'node', host, change: 'not-ready', ...(isSilent && { isSilent }) });
  }
  if (old.isCordoned !== isCordoned)
    yield toEvent(RANK.cause, { kind: 'cordon', host, isCordoned });
  for (const condition of without(now.conditions, old.conditions, String))
    yield reaction({ kind: 'condition', host, condition });
  // Built-in taints only repeat a condition or a cordon.
  const custom = ({ taints }: NodeState): string[] =>
    taints.filter((taint) => !taint.startsWith('node.kubernetes.io/'));
  for (const taint of without(custom(now), custom(old), String))
    yield reaction({ kind: 'taint', host, taint, isAdded: true });
  for (const taint of without(custom(old), custom(now), String))
    yield reaction({ kind: 'taint', host, taint, isAdded: false });
}
