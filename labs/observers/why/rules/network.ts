/* Partitions, firewall rules and netem. */
import { MILLISECOND, type Link, type Ports } from '../../../cluster/kernel/index.ts';
import type { ObservedHost } from '../../state/hosts.ts';
import { reachability } from '../../state/reachability.ts';
import { listFaults } from '../blame/actions.ts';
import { describeFileChange, listFileChanges } from '../blame/files.ts';
import { causeOf, formatList, present, type Cause, type Finding } from '../finding.ts';
import { aboutHost } from '../statement.ts';
import type { World } from '../world.ts';

/** A link that's any better than this slows requests down, but doesn't fail them. */
const HARMFUL_LOSS = 0.3;
const HARMFUL_LATENCY_US = 500 * MILLISECOND;

/** Everything that keeps one host from connecting to another's port, if both are on. */
export function whyBlocked(
  world: World,
  client: ObservedHost,
  server: ObservedHost,
  port: number,
): Finding[] {
  if (reachability(client.machine, server.machine, port) === 'ok') return [];
  const directions = [
    [client, server, { destination: port }],
    [server, client, { source: port }],
  ] as const;
  const found = directions.flatMap(([from, to, ports]) => [
    whyLinkFails(world, from, to),
    whyFiltered(world, from, to, ports, 'OUTPUT'),
    whyFiltered(world, from, to, ports, 'INPUT'),
    whyNetem(world, from),
  ]);
  return present(found);
}

function whyLinkFails(world: World, from: ObservedHost, to: ObservedHost): Finding | undefined {
  const isBetween = (ends: { from: string; to: string; isOneWay?: boolean }): boolean =>
    (ends.from === from.name && ends.to === to.name) ||
    (!ends.isOneWay && ends.from === to.name && ends.to === from.name);
  const faults = (['cut', 'slow', 'lossy', 'mend'] as const)
    .flatMap((kind) => listFaults(world, kind))
    .filter(({ what }) => isBetween(what))
    .sort((a, b) => a.number - b.number);
  const standing = faults.slice(faults.findLastIndex(({ what }) => what.kind === 'mend') + 1);
  const fault =
    standing.find(({ what }) => what.kind === 'cut') ??
    standing.findLast(({ what }) => what.kind === 'lossy' && what.percent >= 100 * HARMFUL_LOSS) ??
    standing.findLast(
      ({ what }) => what.kind === 'slow' && what.delayMs * MILLISECOND >= HARMFUL_LATENCY_US,
    );
  if (!fault) return undefined;
  const { what } = fault;
  const link = what.isOneWay
    ? `from ${what.from} to ${what.to}`
    : `between ${what.from} and ${what.to}`;
  const [text, did] =
    what.kind === 'lossy'
      ? [`${what.percent}% of the packets ${link} are lost.`, `made the link ${link} lose packets`]
      : what.kind === 'slow'
        ? [`Packets ${link} take ${what.delayMs} ms longer.`, `slowed down the link ${link}`]
        : [`No packets get through ${link}.`, `partitioned the network ${link}`];
  const ping = `ssh ${from.name} ping -c 1 -W 1 ${to.name}`;
  const evidence = what.kind === 'cut' ? ([ping, ' 0 received'] as const) : undefined;
  const local =
    from.role === 'workstation' &&
    evidence &&
    ([`ping -c 1 -W 1 ${to.name}`, evidence[1]] as const);
  return {
    text,
    place: what.from,
    topic: 'network',
    evidence: local || evidence,
    causes: [causeOf(fault, did)],
  };
}

function whyFiltered(
  world: World,
  from: ObservedHost,
  to: ObservedHost,
  ports: Ports,
  chain: 'INPUT' | 'OUTPUT',
): Finding | undefined {
  const [host, peer] = chain === 'INPUT' ? [to, from] : [from, to];
  const { filter } = host.machine.netns;
  const rule = filter.match(chain, from.machine.netns, to.machine.netns, ports);
  if ((rule?.verdict ?? filter.policies[chain]) !== 'DROP') return undefined;
  const port = rule?.tcp?.destination ?? rule?.tcp?.source;
  const side = rule?.tcp?.destination === undefined ? 'source port' : 'port';
  const isForAll = !(chain === 'INPUT' ? rule?.source : rule?.destination);
  const way = chain === 'INPUT' ? 'incoming' : 'outgoing';
  const where = port === undefined ? '' : ` on ${side} ${port}`;
  const describe = (hosts: string, peers: string): string => {
    const direction = isForAll ? '' : ` ${chain === 'INPUT' ? 'from' : 'to'} ${peers}`;
    return `${rule ? 'A firewall rule' : 'The firewall'} on ${hosts} drops ${way} packets${direction}${where}.`;
  };
  const statement = isForAll
    ? aboutHost(host.name, (hosts) => describe(hosts, ''))
    : aboutHost(peer.name, (peers) => describe(host.name, peers));
  const match = formatList(
    present([isForAll ? undefined : peer.name, port === undefined ? undefined : `${side} ${port}`]),
  );
  const did = rule
    ? `added a DROP rule${match && ` for ${match}`} to the ${chain} chain on ${host.name}`
    : `set the ${chain} policy on ${host.name} to DROP`;
  return {
    ...statement,
    reason: rule ? undefined : 'no rule accepts them',
    place: host.name,
    topic: 'firewall',
    evidence: [`ssh ${host.name} iptables -S ${chain}`, rule ? '-j DROP' : `-P ${chain} DROP`],
    causes: [blameSetting(world, host, rule ?? chain, did)],
  };
}

function whyNetem(world: World, host: ObservedHost): Finding | undefined {
  const { netem } = host.machine;
  if (!netem || !isHarmful({ latencyUs: netem.delayUs, loss: netem.loss })) return undefined;
  return {
    text:
      `${host.name} ${netem.loss >= HARMFUL_LOSS ? 'drops' : 'delays'} the packets ` +
      'that it sends.',
    place: host.name,
    topic: 'network',
    evidence: netem.loss > 0 ? undefined : [`ssh ${host.name} tc qdisc show`, 'netem'],
    causes: [blameSetting(world, host, netem, `added a netem queueing discipline on ${host.name}`)],
  };
}

function isHarmful({ latencyUs, loss }: Pick<Link, 'latencyUs' | 'loss'>): boolean {
  return loss >= HARMFUL_LOSS || latencyUs >= HARMFUL_LATENCY_US;
}

/** A service may have made the setting, from a file that someone saved. */
function blameSetting(
  world: World,
  host: ObservedHost,
  setting: object | string,
  did: string,
): Cause | undefined {
  const changes = world.changes.read('network').get(host.name) ?? [];
  const origin = changes.findLast(({ what }) => what === setting);
  const file = origin?.argv?.find((word, at) => at > 0 && word.startsWith('/'));
  const saved = listFileChanges(world, host, (path) => path === file).at(-1);
  return saved ? describeFileChange(saved) : causeOf(origin, did);
}
