/* Power, the network and disks, and hosts that aren't set up yet. */
import type { Scene } from '../../../../labs/host/protocol/protocol.ts';
import { quorumOf } from '../../../../labs/observers/account/quorum.ts';
import { componentsOf, linksBetween, raftStateOf } from '../../../diagram/scene/scene-queries.ts';
import { describeOperation, formatOperated, operationsOf } from './operations.ts';
import { formatWhatWorks } from './outages.ts';
import { formatHosts, formatQuorum, formatTakeover, formatWorks, hostsAre } from './phrases.ts';
import type { Moment, Sentence } from './sentence.ts';

const KUBELET_PORT = 10250;

export function* missingParts(moment: Moment): Generator<Sentence> {
  const { scene } = moment;
  const components = componentsOf(scene);
  const joining = scene.machines.find(({ isJoining }) => isJoining);
  const rest = 'The diagram fills in as components start.';
  const tone = 'waiting';
  if (joining) yield { lead: `kubeadm is setting up ${joining.name}`, rest, tone };
  const lacksNetwork = components.some(({ problem }) => problem === 'no CNI yet');
  const initialized = formatOperated(moment, 'init') && describeOperation(moment);
  if (lacksNetwork && initialized) yield { ...initialized, tone };
  if (lacksNetwork)
    yield {
      lead: 'There’s no pod network yet',
      rest: 'Nodes stay NotReady until a CNI plugin is installed.',
      tone,
    };
  if (quorumOf(scene).members === 0 && components.some(({ status }) => status === 'absent'))
    yield { lead: 'The hosts are empty', rest, tone, ...describePreparation(moment) };
  const servers = components.filter(({ name }) => name === 'kube-apiserver');
  const hasLeader = components.some(({ name, role }) => name === 'etcd' && role === 'leader');
  if (hasLeader && servers[0] && servers.every(({ status }) => status === 'absent'))
    yield {
      lead: 'A majority of etcd’s members have started, and elected a leader',
      rest: `${formatQuorum(scene)}.`,
      tone,
    };
}

/** How far the hosts have come before there's a cluster. */
function describePreparation({ events = [], scene: { machines } }: Moment): Partial<Sentence> {
  const kubelets = (wanted: string) =>
    machines.filter(
      ({ isEmpty, isOn, units }) =>
        isOn && isEmpty && units.some(({ name, state }) => name === 'kubelet' && state === wanted),
    );
  const standalone = kubelets('active')
    .filter(({ role }) => role === 'etcd')
    .map(({ name }) => name);
  if (standalone[0])
    return {
      lead: `The kubelet runs with no API server on ${formatHosts(standalone)}`,
      rest: 'It’s waiting for a static pod manifest.',
    };
  const looping = kubelets('activating').map(({ name }) => name);
  const latest = events.findLast(({ subject }) => /^(installed|backends)\//.test(subject));
  if (latest?.subject.startsWith('backends'))
    return {
      lead: latest.text.slice(0, -1),
      rest: 'No API server exists yet, so its health checks fail.',
    };
  if (!latest || !looping[0]) return {};
  return {
    lead: `The kubelet restarts in a loop on ${formatHosts(looping)}`,
    rest: 'It has no configuration until kubeadm writes one.',
  };
}

export function* hostFaults(moment: Moment): Generator<Sentence> {
  const { scene } = moment;
  const fault = (lead: string, rest = formatWhatWorks(scene)): Sentence => ({
    lead,
    rest,
    tone: 'bad',
  });
  const holders = scene.machines
    .filter(({ heldAddresses, isOn }) => isOn && heldAddresses?.length)
    .map(({ name }) => name);
  if (holders.length > 1) yield fault(`${formatHosts(holders)} both hold the virtual IP`);
  if (scene.links.length > 0) {
    const { available, members } = quorumOf(scene);
    const ends = scene.links.flatMap(({ from, to }) => [from, to]);
    yield fault(
      formatLinks(scene, ends),
      available < members ? `${formatQuorum(scene)}.` : undefined,
    );
  }
  for (const { closedPorts = [], disk, name } of scene.machines) {
    if (raftStateOf(scene, name)?.hasNoSpace)
      yield fault('etcd has a NOSPACE alarm', 'It rejects new data.');
    if (disk?.isFull) yield fault(`The disk on ${name} is full`);
    else if (disk) yield fault(`The disk on ${name} is slow: each fsync takes ${disk.syncMs} ms`);
    for (const port of closedPorts)
      yield fault(
        `A firewall rule on ${name} blocks port ${port}`,
        port === KUBELET_PORT ? 'Logs and exec fail, but heartbeats still get out.' : undefined,
      );
  }
  yield* powerFaults(moment, holders[0]);
}

/** Describes the host with the most faulty links, so that an isolated one is named as such. */
function formatLinks(scene: Scene, ends: readonly string[]): string {
  const count = (host: string): number => ends.filter((end) => end === host).length;
  const [host = '', ...others] = [...new Set(ends)].sort((a, b) => count(b) - count(a));
  const links = others.flatMap((other) => linksBetween(scene, host, other));
  const { from, state, to } = links.find((link) => link.state === 'cut') ?? links[0]!;
  const alike = links.filter((link) => link.state === state);
  const peers = formatHosts(alike.map((link) => (link.from === host ? link.to : link.from)));
  if (state !== 'cut') return `The network from ${host} to ${peers} is ${state}`;
  return alike.length === 1
    ? `Packets from ${from} to ${to} are being dropped`
    : `${host} is partitioned from ${peers}`;
}

/** How long the cluster had no active controller manager. */
function formatFailover(moment: Moment): string | undefined {
  const { events = [] } = moment;
  const at = events.findLastIndex(({ subject }) => subject === 'leader/kube-controller-manager');
  const earlier = events.slice(0, at);
  // A clean shutdown stops the process before the power goes.
  const losses = [/^kube-controller-manager on \S+ stopped/, /powered off\.$/]
    .map((pattern) => earlier.filter(({ text }) => pattern.test(text)))
    .find((found) => found[0]);
  if (losses?.length !== 1) return undefined;
  const seconds = Math.round((events[at]!.atUs - losses[0]!.atUs) / 1e6);
  return `${formatTakeover(moment).slice(0, -1)} after ${seconds} s, once the Lease had expired.`;
}

function* powerFaults(moment: Moment, holder: string | undefined): Generator<Sentence> {
  const { scene } = moment;
  const off = scene.machines.filter(({ isOn }) => !isOn);
  const names = off.map(({ name }) => name);
  if (off.length === 0) return;
  const works = formatWorks(moment);
  const lead =
    scene.health?.api?.level === 'up'
      ? `${works} without ${formatHosts(names)}`
      : `${hostsAre(names)} powered off`;
  const { available, members } = quorumOf(scene);
  const etcd = componentsOf(scene).filter(({ name }) => name === 'etcd');
  const leader = etcd.find(({ role }) => role === 'leader');
  const lost = etcd.filter(({ host }) => names.includes(host));
  const removed = lost.filter(({ problem }) => problem === 'removed').map(({ host }) => host);
  const stray = lost.find(
    ({ host, problem }) =>
      !problem &&
      off.some(
        ({ isEmpty, name, role }) => name === host && role === 'control-plane' && !isEmpty,
      ) &&
      scene.cluster?.nodes.every(({ name }) => name !== host),
  );
  const quorum = `${formatQuorum(scene)}.`;
  if (stray && available < members) {
    const text = `Node ${stray.host} is deleted, but its etcd member remains`;
    yield { lead: text, rest: quorum, tone: 'good', subject: stray.host };
  }
  const takeover =
    works.includes('still') &&
    off.some(({ role }) => role === 'control-plane') &&
    formatTakeover(moment);
  const added = operationsOf(moment, 'add-member').at(-1)?.detail;
  let rest = '';
  if (removed[1]) rest = `${removed.length} members were removed: ${quorum}`;
  else if (removed[0] && added) rest = `${removed[0]}’s member was replaced by ${added}: ${quorum}`;
  else if (removed[0]) rest = `${removed[0]}’s member was removed: ${quorum}`;
  else if (takeover && formatOperated(moment, 'read-leases'))
    rest = formatFailover(moment) ?? takeover;
  else if (takeover && available < members) rest = `${quorum} ${takeover}`;
  else if (available < members) rest = `${quorum}${leader ? ` Its leader is ${leader.host}.` : ''}`;
  else if (off.some(({ role }) => role === 'control-plane'))
    rest = scene.machines.some(({ role }) => role === 'etcd')
      ? 'One API server is enough, and etcd has lost no member.'
      : quorum;
  else if (holder) rest = `${holder} holds the virtual IP.`;
  yield { lead, rest, tone: 'good', subject: names[0]! };
}
