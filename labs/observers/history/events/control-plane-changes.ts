import { quorumOf } from '../../account/quorum.ts';
import { countOf } from '../../inside/wording.ts';
import type { Scene } from '../../scene-shape.ts';
import type { ClusterState, NodeState } from '../../state/state-shape.ts';
import type { ClusterEvent } from '../history-shape.ts';
import { componentKey, nameKey, pairWithPrevious, RANK, without } from './change.ts';
import {
  componentsOf,
  detailsOf,
  findComponent,
  isCutOff,
  linksBetween,
} from './scene-facts.ts';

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

function reaction(subject: string, text: string, label?: string | false): ClusterEvent {
  return { subject, rank: RANK.reaction, text, ...(label && { label }) };
}

function* quorumChanges(before: Scene, after: Scene): Generator<ClusterEvent> {
  const [old, etcd] = [quorumOf(before), quorumOf(after)];
  const count = `${etcd.available} of ${etcd.members} members available`;
  if (etcd.members === 0) return;
  if (old.members === 0) {
    const state = etcd.hasQuorum ? 'has started' : 'is waiting for a quorum';
    yield { subject: 'quorum', rank: RANK.outage, text: `etcd ${state}: ${count}.` };
  } else if (old.hasQuorum !== etcd.hasQuorum) {
    const text = etcd.hasQuorum
      ? `etcd has quorum: ${count}.`
      : `etcd lost quorum: ${count}, so writes fail.`;
    const label = etcd.members > 1 && (etcd.hasQuorum ? 'quorum back' : 'quorum lost');
    yield { subject: 'quorum', rank: RANK.outage, text, ...(label && { label }) };
  } else if (old.members !== etcd.members) {
    yield reaction('membership', `etcd now has ${countOf(etcd.members, 'voting member')}.`);
  }
}

function* etcdChanges(before: Scene, after: Scene): Generator<ClusterEvent> {
  const members = (scene: Scene) =>
    componentsOf(scene).filter(({ name, status }) => name === 'etcd' && status === 'running');
  const hasLeader = (scene: Scene): boolean => members(scene).some(({ role }) => role === 'leader');
  const isFull = (scene: Scene): boolean =>
    members(scene).some((member) => detailsOf(scene, member)?.etcd?.hasNoSpace);
  if (hasLeader(before) && !hasLeader(after) && quorumOf(after).hasQuorum) {
    yield reaction('leader/etcd', 'etcd has no leader, so it can’t commit writes.');
  }
  if (isFull(before) !== isFull(after) && hasLeader(after)) {
    const text = isFull(after)
      ? 'etcd raised a NOSPACE alarm and rejects new data.'
      : 'etcd’s NOSPACE alarm was cleared.';
    yield { subject: 'alarm', rank: RANK.outage, text };
  }
}

function* leaderChanges(before: Scene, after: Scene): Generator<ClusterEvent> {
  for (const [old, now] of pairWithPrevious(
    componentsOf(before),
    componentsOf(after),
    componentKey,
  )) {
    const { host, name, role, status } = now;
    if (role === 'learner' && old.role !== role)
      yield reaction(`member/${host}`, `${host} joined etcd as a learner, without a vote.`);
    if (role === 'follower' && old.role === 'learner')
      yield reaction(`member/${host}`, `${host} was promoted to a voting etcd member.`);
    // A process that was frozen may wrongly believe that it still leads.
    if (
      role !== 'leader' ||
      status !== 'running' ||
      old.role === 'leader' ||
      old.status === 'frozen'
    )
      continue;
    // A leader hands over as it stops, even if that leaves its successor without a quorum.
    if (name === 'etcd' && !quorumOf(after).hasQuorum) continue;
    const subject = `leader/${name}`;
    const term = detailsOf(after, now)?.etcd?.term;
    // A lone replica that leads again after a restart is no turning point.
    const hasPeers = componentsOf(after).some((one) => one.name === name && one.host !== host);
    const short = name === 'kube-controller-manager' ? 'controller' : name.replace('kube-', '');
    const label = hasPeers && `new ${short} leader`;
    if (name === 'etcd')
      yield reaction(subject, `${host} was elected etcd leader for term ${term}.`, label);
    else if (name !== 'haproxy' && name !== 'keepalived')
      yield reaction(
        subject,
        `${componentKey(now)} acquired the Lease and is now the leader.`,
        label,
      );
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
  const [first] = holders;
  const toEvent = (text: string, label?: string): ClusterEvent =>
    reaction('virtual-ip', text, label);
  if (!first) yield toEvent('No load balancer holds the virtual IP.');
  else if (holders.length > 1) yield toEvent(`${holders.join(' and ')} both hold the virtual IP.`);
  else if (old.includes(first)) yield toEvent(`Only ${first} holds the virtual IP now.`);
  else yield toEvent(`${first} took the virtual IP.`, 'virtual IP moved');
}

function* registrationChanges(before: ClusterState, after: ClusterState): Generator<ClusterEvent> {
  // An empty node list means that the API objects couldn't be read, not that they were deleted.
  if (before.nodes.length === 0 || after.nodes.length === 0) return;
  for (const { name } of without(before.nodes, after.nodes, nameKey))
    yield {
      subject: `node/${name}`,
      rank: RANK.cause,
      text: `Node ${name} was deleted from the API.`,
    };
  for (const { name } of without(after.nodes, before.nodes, nameKey))
    yield reaction(`node/${name}`, `Node ${name} registered with the API server.`);
}

function* backendChanges(before: Scene, after: Scene): Generator<ClusterEvent> {
  const balancers = after.machines.filter(({ role }) => role === 'balancer');
  for (const { name: host } of balancers) {
    const servers = (scene: Scene) =>
      detailsOf(scene, { host, name: 'haproxy' })?.balancer?.servers ?? [];
    const who = balancers.length === 1 ? 'The load balancer' : `Load balancer ${host}`;
    const isOutage = servers(after).every(({ isUp }) => !isUp);
    for (const [old, { name, isUp }] of pairWithPrevious(
      servers(before),
      servers(after),
      nameKey,
    )) {
      if (
        old.isUp === isUp ||
        (!isUp && after.machines.some((one) => one.name === name && one.isEmpty))
      )
        continue;
      const state = isUp ? 'up' : `down${backendProblem(after, host, name)}`;
      const rest = isOutage && servers(after).length > 1 ? ' No backends are left.' : '';
      yield reaction(
        `backend/${name}`,
        `${who} marked ${name} ${state}.${rest}`,
        // With only one backend, requests have nowhere else to go, so nothing turns on it.
        !isUp && servers(after).length > 1 && `${name} marked down`,
      );
    }
  }
}

/** Returns a clause that starts with a colon, or nothing if the scene shows no reason. */
function backendProblem(scene: Scene, balancer: string, host: string): string {
  const server = findComponent(scene, { host, name: 'kube-apiserver' });
  if (!server) return '';
  if (server.status === 'off') return ': the host is powered off';
  if (server.status === 'absent') return ': it has no API server';
  if (server.status !== 'running') return `: its API server is ${server.status}`;
  if (linksBetween(scene, balancer, host).some(({ state }) => state === 'cut'))
    return ': the network is partitioned';
  if (scene.cluster?.etcd.hasQuorum === false) return ': etcd has no quorum';
  return isCutOff(scene.cluster, server)
    ? ': its API server can’t reach a working etcd member'
    : '';
}

function* nodeChanges(old: NodeState, now: NodeState, scene: Scene): Generator<ClusterEvent> {
  const { name } = now;
  if (old.isReady !== now.isReady) {
    const status = findComponent(scene, { host: name, name: 'kubelet' })?.status;
    const isSilent = status === 'off' || status === 'stopped' || status === 'frozen';
    const reason = isSilent ? ': its kubelet stopped sending heartbeats' : '';
    yield reaction(
      `node/${name}`,
      now.isReady ? `Node ${name} is Ready.` : `Node ${name} is NotReady${reason}.`,
      `${name} ${now.isReady ? 'Ready' : 'NotReady'}`,
    );
  }
  if (old.isCordoned !== now.isCordoned) {
    const text = `Node ${name} was ${now.isCordoned ? 'cordoned' : 'uncordoned'}.`;
    yield { subject: `cordon/${name}`, rank: RANK.cause, text };
  }
  for (const condition of without(now.conditions, old.conditions, String)) {
    yield reaction(`condition/${name}`, `Node ${name} reports ${condition}.`);
  }
  // Built-in taints only repeat a condition or a cordon.
  const custom = ({ taints }: NodeState): string[] =>
    taints.filter((taint) => !taint.startsWith('node.kubernetes.io/'));
  for (const taint of without(custom(now), custom(old), String))
    yield reaction(`taint/${name}`, `Node ${name} was tainted ${taint}.`);
  for (const taint of without(custom(old), custom(now), String))
    yield reaction(`taint/${name}`, `Taint ${taint} was removed from ${name}.`);
}
