/* Power, the network and disks, and hosts that aren't set up yet. */
import type { Scene } from '../../scene-shape.ts';
import { componentsOf, findHost, findLeader } from '../components.ts';
import type { ProblemOf } from '../problems/problem-shape.ts';
import { quorumOf } from '../quorum.ts';
import {
  formatFailingApp,
  formatMembers,
  formatStillWorks,
  formatWhatWorks,
  hostsAre,
  isApiUp,
  joinSentences,
  nameHosts,
  toPhrase,
  type Phrase,
  type Words,
} from './phrases.ts';

type SetupGap = ProblemOf<'joining' | 'no-pod-network' | 'empty-hosts' | 'no-control-plane'>;
type HostFault = ProblemOf<
  'split-virtual-ip' | 'network' | 'no-space' | 'full-disk' | 'slow-disk' | 'closed-port'
>;

const KUBELET_PORT = 10250;

export function describeSetup(scene: Scene, problem: SetupGap): Words {
  const waiting = (lead: string, rest = 'The diagram fills in as components start.'): Words => ({
    lead,
    rest,
    tone: 'waiting',
  });
  switch (problem.kind) {
    case 'joining':
      return waiting(`kubeadm is setting up ${problem.host}`);
    case 'no-pod-network':
      return waiting(
        'There’s no pod network yet',
        'Nodes stay NotReady until a CNI plugin is installed.',
      );
    case 'no-control-plane':
      return waiting(
        'A majority of etcd’s members have started, and elected a leader',
        `${formatMembers(scene)}.`,
      );
    case 'empty-hosts': {
      const standalone = listStandaloneKubelets(scene);
      if (standalone.length === 0) return waiting('The hosts are empty');
      return waiting(
        `The kubelet runs with no API server on ${nameHosts(standalone)}`,
        'It’s waiting for a static pod manifest.',
      );
    }
  }
}

/** The hosts outside any cluster whose kubelet's unit is in this state. */
export function listUnconfiguredKubelets(scene: Scene, wanted: 'active' | 'activating'): string[] {
  return scene.machines
    .filter(({ isEmpty, isOn }) => isOn && isEmpty)
    .filter(({ units }) => units.some(({ name, state }) => name === 'kubelet' && state === wanted))
    .map(({ name }) => name);
}

/** The etcd hosts whose kubelet runs without an API server. */
export function listStandaloneKubelets(scene: Scene): string[] {
  const hosts = listUnconfiguredKubelets(scene, 'active');
  return hosts.filter((host) => findHost(scene, host)?.role === 'etcd');
}

export function describeHostFault(scene: Scene, problem: HostFault): Words {
  const fault = (phrase: Phrase, rest = formatWhatWorks(scene)): Words => ({
    ...phrase,
    rest,
    tone: 'bad',
  });
  switch (problem.kind) {
    case 'split-virtual-ip':
      return fault(toPhrase(`${nameHosts(problem.hosts)} both hold the virtual IP`));
    case 'network': {
      const { available, members } = quorumOf(scene);
      const rest = available < members ? `${formatMembers(scene)}.` : undefined;
      return fault(phraseLinks(problem), rest);
    }
    case 'no-space':
      return fault(toPhrase('etcd has a NOSPACE alarm'), 'It rejects new data.');
    case 'full-disk':
      return fault(toPhrase(`disk on ${problem.host} is full`, 'The'));
    case 'slow-disk': {
      const { host, syncMs } = problem;
      return fault(toPhrase(`disk on ${host} is slow: each fsync takes ${syncMs} ms`, 'The'));
    }
    case 'closed-port':
      return fault(
        toPhrase(`firewall rule on ${problem.host} blocks port ${problem.port}`, 'A'),
        problem.port === KUBELET_PORT
          ? 'Logs and exec fail, but heartbeats still get out.'
          : undefined,
      );
  }
}

function phraseLinks({ host, links }: ProblemOf<'network'>): Phrase {
  const { from, state, to } = links[0]!;
  const peers = nameHosts(links.map((link) => (link.from === host ? link.to : link.from)));
  if (state !== 'cut') return toPhrase(`network from ${host} to ${peers} is ${state}`, 'The');
  if (links.length > 1) return toPhrase(`${host} is partitioned from ${peers}`);
  const dropped = `from ${from} to ${to} are being dropped`;
  return { lead: `Packets ${dropped}`, clause: `packets ${dropped}` };
}

export function phrasePower({ hosts }: ProblemOf<'power'>): Phrase {
  return toPhrase(`${hostsAre(hosts)} powered off`);
}

export function describePower(scene: Scene, problem: ProblemOf<'power'>): Words {
  const lead = isApiUp(scene)
    ? `${formatStillWorks(scene)} without ${nameHosts(problem.hosts)}`
    : phrasePower(problem).lead;
  const rest = joinSentences(formatWhatIsLeft(scene, problem.hosts), formatFailingApp(scene));
  return { lead, rest, tone: 'good' };
}

/** Those of these hosts whose member has been removed from etcd. */
export function listRemovedMembers(scene: Scene, hosts: readonly string[]): string[] {
  return componentsOf(scene)
    .filter(({ host, problem }) => problem === 'removed' && hosts.includes(host))
    .map(({ host }) => host);
}

function formatWhatIsLeft(scene: Scene, off: readonly string[]): string {
  const quorum = `${formatMembers(scene)}.`;
  const removed = listRemovedMembers(scene, off);
  if (removed.length > 1) return `${removed.length} members were removed: ${quorum}`;
  if (removed.length > 0) return `${removed[0]}’s member was removed: ${quorum}`;

  const { available, members } = quorumOf(scene);
  const leader = findLeader(scene, 'etcd');
  if (available < members) return joinSentences(quorum, leader && `Its leader is ${leader.host}.`);

  if (off.some((host) => findHost(scene, host)?.role === 'control-plane')) {
    const isExternal = scene.machines.some(({ role }) => role === 'etcd');
    return isExternal ? 'One API server is enough, and etcd has lost no member.' : quorum;
  }
  const holder = scene.machines.find(({ heldAddresses, isOn }) => isOn && heldAddresses?.length);
  return holder ? `${holder.name} holds the virtual IP.` : '';
}
