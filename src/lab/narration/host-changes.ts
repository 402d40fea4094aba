import type {
  ComponentState,
  Scene,
  MachineSnapshot,
} from '../../../labs/host/protocol/protocol.ts';
import { lacksApi } from '../../diagram/scene/failing-servers.ts';
import { componentsOf, linksBetween } from '../../diagram/scene/scene-queries.ts';
import { nameKey, pairWithPrevious, CHANGE_RANK, without, type Change } from './change.ts';
import { formatBarePods } from './bare-pods.ts';
import { formatList } from '../../ui/format-list.ts';

const LEASE_HOLDERS = new Set(['kube-scheduler', 'kube-controller-manager']);

/** Changes to power, disks, the network and processes. */
export function* hostChanges(before: Scene, after: Scene): Generator<Change> {
  const hosts = pairWithPrevious(before.machines, after.machines, nameKey);
  for (const isOn of [false, true]) {
    const names = hosts
      .filter(([old, now]) => old.isOn !== isOn && now.isOn === isOn)
      .map(([{ name }]) => name);
    if (names.length === 0) continue;
    const list = formatList(names);
    const lost = isOn ? '' : formatBarePods(after, names);
    yield cause(`power/${list}`, `${list} powered ${isOn ? 'on' : 'off'}.${lost}`);
  }
  yield* linkChanges(before, after);
  const components = pairWithPrevious(componentsOf(before), componentsOf(after), componentKey);
  for (const [old, now] of hosts)
    if (now.isEmpty && !old.isEmpty)
      yield cause(`reset/${now.name}`, `${now.name} was reset and is empty again.`);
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
    if (!isSymptom || change.rank === CHANGE_RANK.cause) yield change;
  }
  const expiry = describeExpiry(after);
  if (expiry !== undefined && expiry !== describeExpiry(before))
    yield { subject: 'certificates', rank: CHANGE_RANK.outage, text: expiry };
  const isRenewed = components.some(
    ([old, now]) => old.problem === 'cert expired' && now.status === 'running',
  );
  if (expiry === undefined && isRenewed) {
    const text = 'Every running API server has a valid certificate again.';
    yield { subject: 'certificates', rank: CHANGE_RANK.outage, text };
  }
  for (const [old, now] of hosts) if (old.isOn && now.isOn) yield* configurationChanges(old, now);
}

/** Names the API servers whose certificate has expired, if there are any. */
export function describeExpiry(scene: Scene): string | undefined {
  const expired = componentsOf(scene).filter(({ problem }) => problem === 'cert expired');
  if (expired.length === 0) return undefined;
  const list = formatList(expired.map(({ host }) => host));
  return `The API server certificate has expired on ${list}.`;
}

export function componentKey({
  host,
  name,
}: {
  readonly host: string;
  readonly name: string;
}): string {
  return `${name} on ${host}`;
}

function cause(subject: string, text: string): Change {
  return { subject, rank: CHANGE_RANK.cause, text };
}

function statusChange(old: ComponentState, now: ComponentState, { cluster }: Scene): Change {
  const subject = componentKey(now);
  const toChange = (rank: number, what: string): Change => ({
    subject,
    rank,
    text: `${subject} ${what}.`,
  });
  const exitRank = old.status === 'starting' ? CHANGE_RANK.detail : CHANGE_RANK.reaction;
  const startRank = old.status === 'stopped' ? CHANGE_RANK.cause : CHANGE_RANK.detail;
  switch (now.status) {
    case 'frozen':
      return toChange(CHANGE_RANK.cause, 'is frozen: the process exists but doesn’t respond');
    case 'running':
      if (old.status === 'frozen') return toChange(CHANGE_RANK.cause, 'resumed');
      if (lacksApi(cluster, now)) return toChange(startRank, 'is running, but can’t use the API');
      return toChange(startRank, 'is running');
    case 'starting':
      return toChange(startRank, 'is starting');
    case 'crashing':
      if (now.problem) return toChange(CHANGE_RANK.reaction, `can’t start: ${now.problem}`);
      return toChange(exitRank, 'exited and is waiting to be restarted');
    default:
      return toChange(CHANGE_RANK.cause, 'stopped');
  }
}

function* configurationChanges(old: MachineSnapshot, now: MachineSnapshot): Generator<Change> {
  const { name: host, disk, closedPorts = [] } = now;
  for (const [was, { name, hasManifest, state }] of pairWithPrevious(old.pods, now.pods, nameKey)) {
    // If the pod's state changed too, skip the manifest: that change is narrated and is more
    // useful.
    if (was.hasManifest === hasManifest || was.state !== state) continue;
    if (old.isEmpty || now.isEmpty || now.isJoining) continue;
    yield cause(
      componentKey({ host, name }),
      `The ${name} manifest on ${host} was ${hasManifest ? 'restored' : 'removed'}.`,
    );
  }
  if (describeDisk(old.disk) !== describeDisk(disk))
    yield cause(`disk/${host}`, `The disk on ${host} is ${describeDisk(disk)}.`);
  for (const port of without(closedPorts, old.closedPorts ?? [], String)) {
    yield cause(`port/${host}/${port}`, `A firewall rule on ${host} now blocks port ${port}.`);
  }
  for (const port of without(old.closedPorts ?? [], closedPorts, String)) {
    yield cause(`port/${host}/${port}`, `Port ${port} on ${host} is no longer blocked.`);
  }
  // Only a running kubelet reports on the CNI configuration.
  const hasKubelet = now.units.some(({ name, state }) => name === 'kubelet' && state === 'active');
  if (hasKubelet && old.hasLostPodNetwork !== now.hasLostPodNetwork) {
    yield cause(
      `cni/${host}`,
      `The pod network on ${host} is ${now.hasLostPodNetwork ? 'not ready' : 'ready again'}.`,
    );
  }
}

export function describeDisk(disk: MachineSnapshot['disk']): string {
  if (!disk) return 'healthy again';
  return disk.isFull ? 'full' : `slow: each fsync takes ${disk.syncMs} ms`;
}

function* linkChanges(before: Scene, after: Scene): Generator<Change> {
  const pairs = new Set(
    [...before.links, ...after.links].map(({ from, to }) => [from, to].sort().join('/')),
  );
  for (const pair of pairs) {
    const [a = '', b = ''] = pair.split('/');
    const text = describeLink(after, a, b);
    if (text !== describeLink(before, a, b)) yield cause(`link/${pair}`, text);
  }
}

export function describeLink(scene: Scene, a: string, b: string): string {
  const links = linksBetween(scene, a, b);
  const [cut, reverse] = links.filter(({ state }) => state === 'cut');
  if (cut && !reverse) return `Packets from ${cut.from} to ${cut.to} are being dropped.`;
  const faults = [...new Set(links.map(({ state }) => state))].join(' and ');
  return `The network between ${a} and ${b} is ${cut ? 'partitioned' : faults || 'restored'}.`;
}
