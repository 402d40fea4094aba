/* Why etcd accepts writes. */
import { quorum as majorityOf } from '../../../rules/quorum.ts';
import { etcdctlOn } from '../../../topology/empty-host.ts';
import { CLIENT_PORT } from '../../health/etcd.ts';
import type { ObservedHost } from '../../state/hosts.ts';
import { PEER_PORT } from '../../state/peer-links.ts';
import { reachability } from '../../state/reachability.ts';
import { present, type Evidence, type Finding } from '../finding.ts';
import { whyMemberRetired } from '../rules/members.ts';
import { whyBlocked } from '../rules/network.ts';
import { whyEtcdFails } from '../rules/quorum.ts';
import { formatSentence } from '../statement.ts';
import type { Inquiry } from '../subjects.ts';
import type { World } from '../world.ts';
import { causesOf, findVitalHosts, formatHosts, isEtcdLab, spell } from './inquiries.ts';
import { findQuorum, hostsRunning, reachesQuorum, type Quorum } from './paths.ts';

/** For an etcd in which `findEtcdOutage` finds nothing. */
export function whyEtcdWorks(world: World): Inquiry {
  const quorum = findQuorum(world)!;
  const { members, voters } = quorum;
  const still = members.length < voters ? 'still ' : '';
  const count = voters === 1 ? 'its one member' : `${members.length} of ${voters} members`;
  const isReachable = ({ machine }: ObservedHost): boolean =>
    !isEtcdLab(world) ||
    reachability(world.workstation.machine, machine, CLIENT_PORT) !== 'blocked';
  const retired = findRetiredMembers(world);
  return {
    question: `Why does etcd ${still}work?`,
    summary: `etcd ${still}has a quorum, with ${count}${formatRule(world, quorum)}.`,
    ...noteFirst(retired),
    findings: [
      describeQuorum(world, quorum),
      ...retired,
      describeLeader(world, quorum),
      describeClients(world, quorum),
    ],
    healthy: '',
    survivor: 'etcd',
    wouldStop: findVitalHosts(
      world,
      (lost) => findQuorum(world, lost)?.members.some(isReachable) ?? false,
    ),
  };
}

export const findRetiredMembers = (world: World): Finding[] =>
  present(world.sources.hosts.map((host) => whyMemberRetired(world, host)));

/** Unlike a member that's down, a retired one won't come back, so the summary has to say so. */
export const noteFirst = ([retired]: readonly Finding[]): Pick<Inquiry, 'note'> =>
  retired ? { note: formatSentence(retired) } : {};

/** Empty unless the quorum isn't a majority. */
function formatRule({ kernel }: World, { needed, voters }: Quorum): string {
  const isChanged = kernel.rules.isEdited('quorum') && needed !== majorityOf(voters);
  return isChanged ? ' under the changed rule in `quorum.ts`' : '';
}

export function describeQuorum(world: World, quorum: Quorum): Finding {
  const { leader, members, needed, voters } = quorum;
  const missing = world.hostsOf('etcd').filter((host) => !members.includes(host));
  const state = missing.some((host) => hostsRunning(world, 'etcd').includes(host))
    ? 'up and connected'
    : 'up';
  const all = voters === 2 ? 'Both' : `All ${spell(voters)}`;
  const need = `${spell(needed)} etcd member${needed > 1 ? 's' : ''}${formatRule(world, quorum)}`;
  const left =
    members.length > 1
      ? `those on ${formatHosts(members)} are`
      : `the one on ${formatHosts(members)} is`;
  const text =
    members.length < voters
      ? `A write needs ${need}, and ${left} ${state}.`
      : `${voters === 1 ? 'etcd’s one member is' : `${all} etcd members are`} up, ` +
        'so writes succeed.';
  const faults = missing.flatMap((host) => {
    const own = present([whyEtcdFails(world, host)]);
    return own.length > 0 ? own : whyBlocked(world, leader, host, PEER_PORT);
  });
  return {
    text,
    place: `${leader.name}/etcd`,
    topic: 'quorum',
    evidence: etcdctl(
      world,
      leader,
      `endpoint health${members.length < voters ? '' : ' --cluster'}`,
      'is healthy',
    ),
    causes: members.length < voters ? causesOf(faults) : [],
  };
}

function describeLeader(world: World, { leader, members }: Quorum): Finding {
  const followers = formatHosts(members.filter((host) => host !== leader));
  const work = followers
    ? `sends each write to ${followers}, and commits it once a majority has it on disk`
    : 'commits each write once that’s on its disk';
  return {
    text: `${leader.name} is the leader. It ${work}.`,
    place: `${leader.name}/etcd`,
    topic: 'quorum',
    evidence: etcdctl(world, leader, 'endpoint status', 'true'),
  };
}

function describeClients(world: World, quorum: Quorum): Finding | undefined {
  if (isEtcdLab(world)) {
    const text = 'etcdctl has every member’s address, and uses one that accepts its connection.';
    return {
      text,
      place: world.workstation.name,
      evidence: ['cat /etc/environment', 'ETCDCTL_ENDPOINTS'],
    };
  }
  const servers = hostsRunning(world, 'kube-apiserver').filter((host) =>
    reachesQuorum(world, host, quorum),
  );
  return describeStorage(servers);
}

export function describeStorage(servers: readonly ObservedHost[]): Finding | undefined {
  const [first, second] = servers;
  if (!first) return undefined;
  const isLocal = servers.every((host) =>
    host
      .process('kube-apiserver')
      ?.argv.some((word) => /^--etcd-servers=\S*\/127\.[^,]*$/.test(word)),
  );
  const who = `The API server${second ? 's' : ''} on ${formatHosts(servers)}`;
  const how = isLocal
    ? `${second ? 'each use' : 'uses'} the etcd member on the same node`
    : `can use any working member in ${second ? 'their' : 'its'} \`--etcd-servers\``;
  return {
    text: `${who} ${how}.`,
    place: `${first.name}/kube-apiserver`,
    topic: 'storage',
    evidence: [`ssh ${first.name} pgrep -a kube-apiserver`, '--etcd-servers='],
  };
}

function etcdctl(world: World, host: ObservedHost, words: string, shows: string): Evidence {
  return [`ssh ${host.name} ${etcdctlOn(world.cluster.topology, host.machine)} ${words}`, shows];
}
