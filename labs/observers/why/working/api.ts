/* Why the API answers kubectl. */
import type { BalancerView } from '../../../cluster/balancer/index.ts';
import { formatList, present, type Finding } from '../finding.ts';
import { whyCannotLead, whyNoLeader } from '../rules/leases.ts';
import { whyBackendFails } from '../rules/load-balancers.ts';
import { whyNotRunning } from '../rules/processes.ts';
import { formatSentence } from '../statement.ts';
import type { Inquiry } from '../subjects.ts';
import type { World } from '../world.ts';
import { describeQuorum, describeStorage, findRetiredMembers, noteFirst } from './etcd.ts';
import { causesOf, findVitalHosts, formatHosts } from './inquiries.ts';
import { findApiPath, findClient, findQuorum, type ApiPath } from './paths.ts';

export const ELECTED = [
  ['kube-controller-manager', 'controller manager'],
  ['kube-scheduler', 'scheduler'],
] as const;

/** For an API in which `findApiOutage` finds nothing. */
export function whyApiWorks(world: World): Inquiry {
  const [quorum, path] = [findQuorum(world)!, findApiPath(world)];
  const count = path.servers.length;
  const virtualIp = describeVirtualIp(world, path);
  const retired = findRetiredMembers(world);
  const findings = [
    describeQuorum(world, quorum),
    ...retired,
    quorum.leader.role === 'etcd' && !virtualIp ? describeStorage(path.servers) : undefined,
    virtualIp,
    describeEntry(world, path),
    describeLeaders(world),
  ];
  const isShort = quorum.members.length < quorum.voters;
  const members = `${quorum.members.length} of ${quorum.voters} members`;
  const etcd = quorum.voters === 1 ? 'is up' : `has a quorum with ${members}`;
  const servers =
    world.hostsOf('kube-apiserver').length === 1
      ? 'the API server'
      : path.balancer
        ? `${count} of ${world.hostsOf('kube-apiserver').length} API servers`
        : 'kubectl’s API server';
  const holder = virtualIp ? `${path.balancer!.name} holds the virtual IP, ` : '';
  const { hosts, format } = findVitalHosts(
    world,
    (lost) => findApiPath(world, lost).servers.length > 0,
  );
  return {
    question: `Why does the API ${isShort || causesOf(findings).length > 0 ? 'still ' : ''}work?`,
    summary: `${holder}etcd ${etcd}, and ${servers} can read and write.`,
    ...noteFirst(retired),
    findings,
    healthy: '',
    survivor: 'the API',
    wouldStop: { hosts, format: (subject) => format(subject) + describeUnchecked(world, path) },
  };
}

function describeUnchecked(world: World, { balancer, servers }: ApiPath): string {
  const view = balancer && world.view<BalancerView>(balancer, 'haproxy');
  const backend = view?.backendAt(findClient(world)!.port);
  const unchecked = backend?.usable.flatMap(({ config }) => (config.isChecked ? [] : config)) ?? [];
  if (servers.length < 2 || unchecked.length === 0) return '';
  return ` HAProxy has no health check for ${formatHosts(unchecked)}, so it would miss a loss.`;
}

function describeVirtualIp(world: World, { balancer }: ApiPath): Finding | undefined {
  const { address } = findClient(world)!;
  if (!balancer || address !== world.cluster.topology.virtual?.address) return undefined;
  const faults = world
    .hostsOf('keepalived')
    .flatMap((host) => [
      whyNotRunning(world, host, 'keepalived'),
      whyNotRunning(world, host, 'haproxy'),
    ]);
  const [fault] = present(faults);
  const holder = `${balancer.name} holds the virtual IP ${address}, which clients connect to.`;
  return {
    text: fault ? formatSentence(fault) : holder,
    remarks: fault ? [...(fault.remarks ?? []), holder] : [],
    place: `${balancer.name}/keepalived`,
    topic: 'virtualIp',
    evidence: [`ssh ${balancer.name} ip -br address`, address],
    causes: causesOf(faults),
  };
}

function describeEntry(world: World, { balancer, servers }: ApiPath): Finding {
  const names = formatHosts(servers);
  if (!balancer) {
    return {
      text: `kubectl connects straight to the API server on ${names}.`,
      place: `${names}/kube-apiserver`,
      topic: 'balancer',
      evidence: ['kubectl config view --minify', 'server:'],
    };
  }
  const down = world.view<BalancerView>(balancer, 'haproxy')!.servers.filter(({ isUp }) => !isUp);
  return {
    text: down[0]
      ? `The load balancer has marked ${formatHosts(down)} down, and uses only ${names}.`
      : `The load balancer sends requests to the API server${servers[1] ? 's' : ''} on ${names}.`,
    place: `${balancer.name}/haproxy`,
    topic: 'balancer',
    evidence: down[0]
      ? [`ssh ${balancer.name} journalctl -u haproxy | grep DOWN`, `/${down[0].name} is DOWN`]
      : ['kubectl get --raw /readyz', 'ok'],
    causes: causesOf(down.flatMap((server) => whyBackendFails(world, balancer, server))),
  };
}

function describeLeaders(world: World): Finding {
  const all = ELECTED.map(([name, noun]) => {
    const hosts = world.hostsOf(name);
    const able = hosts.filter((host) => !whyCannotLead(world, host, name));
    const leader = able.find((host) => world.component(host, name)?.role === 'leader');
    const faults = hosts.map((host) => whyCannotLead(world, host, name));
    return {
      name,
      noun,
      leader,
      faults,
      hasStandby: able.length > 0,
      host: leader ?? able[0] ?? hosts[0],
    };
  });
  const idle = all.filter(({ leader }) => !leader);
  const { host, name } = idle[0] ?? all[0]!;
  const nouns = idle.map(({ noun }) => noun).join(' or ');
  const [manager, scheduler] = present(all.map(({ leader }) => leader?.name));
  let text = `No ${nouns} is active, but the API answers without one.`;
  if (idle.length === 0) {
    text =
      manager === scheduler
        ? `The active ${formatList(all.map(({ noun }) => noun))} are on ${manager}.`
        : `The active controller manager is on ${manager}, and the scheduler on ${scheduler}.`;
  } else if (idle.every(({ hasStandby }) => hasStandby))
    text = `No ${nouns} is active until the old Lease runs out and a standby acquires it.`;
  return {
    text,
    place: host && `${host.name}/${name}`,
    topic: 'leases',
    evidence: ['kubectl get leases -n kube-system', idle.length > 0 ? 'HOLDER' : `${manager}_`],
    causes: causesOf(all.flatMap(({ faults }) => faults)),
    next: whyNoLeader(world, name)[0]?.next,
  };
}
