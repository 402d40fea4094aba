/* Why a node isn't Ready, or takes no pods. */
import type { Lease, Node } from '../../../cluster/api/index.ts';
import { SECOND } from '../../../cluster/kernel/index.ts';
import type { KubeletView } from '../../../cluster/kubelet/index.ts';
import { KUBELET_CONF } from '../../../topology/empty-host.ts';
import type { ObservedHost } from '../../state/hosts.ts';
import { blameField, keyOf } from '../blame/objects.ts';
import { formatTime, present, type Finding } from '../finding.ts';
import { aboutHost, formatSentence, formatStatement, type Statement } from '../statement.ts';
import type { World } from '../world.ts';
import { isOverdue, lastProgressUs, stuck } from './overdue.ts';
import { awaiting } from './recovery.ts';
import { whyNoApi } from './api-clients.ts';
import { whyShortOfDisk } from './disks.ts';
import { wasRetimed, whyGivenUpEarly, whyNotGivenUp } from './edited-workloads.ts';
import { findLeader, whyNoLeader } from './leases.ts';
import { whyShortOfMemory } from './memory.ts';
import { aboutComponent, whyNotRunning } from './processes.ts';
import { withPendingRepairs } from './repairs.ts';
import { whyNoPodNetwork, whyNoRuntime } from './runtime.ts';
import { isMisdirected } from './restores.ts';
import { whyDeaf } from './stale-watches.ts';
import { isRebooting } from './power.ts';
import { formatTimeout, readNodeMonitorSeconds } from './timeouts.ts';

const MANAGER = 'kube-controller-manager';
const GRACE = 'node-monitor-grace-period';
/** A kubelet that still hasn't reported this long after its start has some other problem. */
const FIRST_REPORT_US = 15 * SECOND;

export const findNode = (world: World, name: string | undefined): Node | undefined =>
  world.sources.stored.nodes().find(({ metadata }) => metadata.name === name);

export const readyOf = ({ status }: Node) =>
  status?.conditions?.find(({ type }) => type === 'Ready');

/**
 * Why a node's kubelet can't report to the API or hear from it.
 *
 * @param localPort Judges only its connection from this port.
 */
export function whyKubeletSilent(world: World, host: ObservedHost, localPort?: number): Finding[] {
  const down = whyNotRunning(world, host, 'kubelet');
  const isSetUp = host.machine.files.isFile(KUBELET_CONF);
  const path = down && !isSetUp ? [] : whyNoApi(world, host, 'kubelet', localPort);
  // A control plane node's API server is down with its host or kubelet, which is no second cause.
  const because = path.filter((finding) => {
    if (!down) return true;
    return host.machine.isOn ? !followsFrom(finding, down) : finding.topic === 'network';
  });
  if (because.length === 0) return present([down]);
  const { clientPort, heartbeatPort } = world.view<KubeletView>(host, 'kubelet') ?? {};
  const isPartial = [clientPort, heartbeatPort].some(
    (port) => whyNoApi(world, host, 'kubelet', port).length === 0,
  );
  const requests = isPartial ? 'some of its requests' : 'its requests';
  const fate = isMisdirected(because) ? 'reach the wrong etcd cluster' : 'fail';
  const statement = down
    ? aboutHost(
        host.name,
        (hosts) =>
          `If the kubelet on ${hosts} were running, its requests to the API would fail too.`,
      )
    : aboutComponent(host, 'kubelet', `is running, but ${requests} to the API ${fate}`);
  return present([
    down,
    withPendingRepairs(world, { ...statement, place: `${host.name}/kubelet`, because }),
  ]);
}

/** Whether every branch leads to this fault, or to one of those behind it. */
function followsFrom(finding: Finding, fault: Finding): boolean {
  const isPartOf = (link: Finding): boolean =>
    formatSentence(link) === formatSentence(finding) || present(link.because ?? []).some(isPartOf);
  const because = present(finding.because ?? []);
  return (
    isPartOf(fault) || (because.length > 0 && because.every((next) => followsFrom(next, fault)))
  );
}

/** A load balancer can send heartbeats and the kubelet's other requests to different servers. */
export function whyNoHeartbeats(world: World, host: ObservedHost): Finding[] {
  return whyKubeletSilent(world, host, world.view<KubeletView>(host, 'kubelet')?.heartbeatPort);
}

export function canReportPods(world: World, host: ObservedHost): boolean {
  const port = world.view<KubeletView>(host, 'kubelet')?.clientPort;
  return whyKubeletSilent(world, host, port).length === 0;
}

function describeSilence(world: World, node: Node): Statement {
  const isRetimed = wasRetimed(world, node);
  const markedUs = world.timeOf(readyOf(node)?.lastTransitionTime);
  const grace = formatTimeout(readNodeMonitorSeconds(world, GRACE, markedUs));
  const span = isRetimed ? 'in time' : `for ${grace}`;
  const remark = `The changed rule in \`lost.ts\` decided when, in place of the usual ${grace}.`;
  return {
    ...aboutHost(
      node.metadata.name!,
      (hosts, areMany) =>
        `No heartbeat from ${hosts} was stored ${span}, so the node controller marked ${areMany ? 'them' : 'it'} NotReady.`,
    ),
    ...(isRetimed && { remarks: [remark] }),
  };
}

export function whyNodeNotReady(world: World, node: Node): Finding | undefined {
  const { name = '' } = node.metadata;
  const host = world.host(name);
  const { status, message = '' } = readyOf(node) ?? {};
  if (status === 'True') return undefined;
  const next = describeEviction(world, name);
  const silence = host ? whyNoHeartbeats(world, host) : [];
  const early = status === 'Unknown' && whyGivenUpEarly(world, node, silence.length > 0);
  if (early) return describeEarlyMark(name, [early, ...silence]);
  if (status !== 'False') {
    const unfit = host?.machine.isOn ? whyUnfit(world, host, silence) : undefined;
    const unseen = host && silence.length === 0 && !unfit && whyHeartbeatsUnseen(world, name);
    if (unseen) return unseen;
    const ageUs = world.kernel.nowUs - (host?.process('kubelet')?.startedAtUs ?? -Infinity);
    const isWaiting = host && silence.length === 0 && !unfit;
    const sinceUs = world.kernel.nowUs - readNodeMonitorSeconds(world, GRACE) * SECOND;
    const isBack = isWaiting && ageUs < FIRST_REPORT_US;
    return {
      mechanism: isBack
        ? `The kubelet on ${name} has just started, and the node is waiting for its first report.`
        : isWaiting
          ? 'The control plane is waiting for the next heartbeat, which nothing blocks now.'
          : undefined,
      recovery: isWaiting ? { query: { subject: `${name}/kubelet` }, sinceUs } : undefined,
      ...describeSilence(world, node),
      saysNotReady: true,
      place: name,
      topic: 'heartbeats',
      evidence: status && [`kubectl describe node ${name}`, readyOf(node)!.reason!],
      because: [...silence, unfit],
      otherwise: isOverdue(world, lastProgressUs(world, node))
        ? stuck(`the kubelet’s log on ${name}`)
        : 'Nothing keeps its kubelet from reporting now, so the node should be Ready again soon.',
      next: silence.length > 0 ? next : undefined,
    };
  }
  const isNetwork = /network/i.test(message);
  const because = host && (isNetwork ? whyNoPodNetwork(world, host) : whyNoRuntime(world, host));
  const isStale = host && !because && silence.length === 0 && /network|runtime/i.test(message);
  const wait = `${name} is waiting for its kubelet’s next status update.`;
  return {
    ...(isStale && awaiting(world, `${name}/kubelet`, wait)),
    ...aboutHost(
      name,
      (hosts, areMany) =>
        `${areMany ? 'Each' : 'The'} kubelet on ${hosts} reports the node as NotReady.`,
    ),
    reason: isNetwork ? 'it has no pod network' : 'it can’t use the container runtime',
    saysNotReady: true,
    place: name,
    evidence: [`kubectl describe node ${name}`, 'KubeletNotReady'],
    because: [because, ...silence],
    otherwise:
      'If that has been fixed, the node is waiting for the kubelet’s next status update. ' +
      `If not, read the Ready condition in \`kubectl describe node ${name}\`.`,
    next: isStale ? undefined : next,
  };
}

function describeEarlyMark(node: string, because: readonly Finding[]): Finding {
  return {
    text: `The node controller marked ${node} NotReady.`,
    saysNotReady: true,
    place: node,
    topic: 'heartbeats',
    because,
  };
}

function whyHeartbeatsUnseen(world: World, node: string): Finding | undefined {
  const deaf = whyDeaf(world, findLeader(world, MANAGER), MANAGER);
  return (
    deaf && {
      text: `The node controller sees none of ${node}’s heartbeats.`,
      effect: 'it marked it NotReady',
      saysNotReady: true,
      place: node,
      topic: 'heartbeats',
      because: [deaf],
    }
  );
}

function describeEviction(world: World, node: string): string | undefined {
  const times = world.state.pods.flatMap((pod) => (pod.node === node && pod.evictionUs) || []);
  if (times.length === 0) return undefined;
  return (
    `The pods on ${node} are evicted at ${formatTime(Math.min(...times))}, ` +
    'unless it’s Ready again by then.'
  );
}

function findGraceEndUs(world: World, node: string): number {
  const { renewTime } = world.object<Lease>(keyOf('Lease', 'kube-node-lease', node))?.spec ?? {};
  return world.timeOf(renewTime) + readNodeMonitorSeconds(world, GRACE) * SECOND;
}

/** During its grace period, a silent node would be Ready even with a controller manager. */
export function whyNotMarked(world: World, node: string): Finding[] {
  return world.kernel.nowUs > findGraceEndUs(world, node) ? whyNoLeader(world, MANAGER) : [];
}

/** For a node that the API still shows as Ready. */
export function whyNodeUnnoticed(world: World, node: Node): Finding | undefined {
  const { name = '' } = node.metadata;
  const host = world.host(name);
  const because = host ? whyNoHeartbeats(world, host) : [];
  if (because.length === 0) return undefined;
  const dueUs = findGraceEndUs(world, name);
  const isWatched = whyNoLeader(world, MANAGER).length === 0;
  const next = isWatched
    ? `The node controller marks ${name} NotReady soon after ` +
      `${formatTime(Math.max(dueUs, world.kernel.nowUs))}.`
    : `${name} stays Ready in the API for as long as no controller manager is working.`;
  return {
    text: `The API still shows ${name} as Ready, but its heartbeats have stopped.`,
    place: name,
    topic: 'heartbeats',
    because: [whyNotGivenUp(world, node), ...because, ...whyNotMarked(world, name)],
    // A reboot is over before the grace period is, and an edited rule keeps its own time.
    next: isRebooting(world, host!) || world.kernel.rules.isEdited('lost') ? undefined : next,
  };
}

export function whyCordoned(world: World, node: Node): Finding | undefined {
  if (!node.spec?.unschedulable) return undefined;
  const { name = '' } = node.metadata;
  const read = ({ spec }: Node): boolean => spec?.unschedulable === true;
  return {
    ...aboutHost(
      name,
      (hosts, areMany) => `${hosts} ${areMany ? 'are' : 'is'} cordoned against new pods.`,
    ),
    place: name,
    topic: 'placement',
    evidence: [`kubectl get node ${name}`, 'SchedulingDisabled'],
    causes: [blameField(world, node, { name: 'a cordon', read, did: () => `cordoned ${name}` })],
  };
}

export function whyUnderPressure(world: World, node: Node): Finding | undefined {
  const { name = '' } = node.metadata;
  const host = world.host(name);
  const { conditions = [] } = world.state.nodes.find((one) => one.name === name) ?? {};
  const pressure = conditions.find((one) => one.endsWith('Pressure'));
  if (!pressure || !host) return undefined;
  return {
    ...aboutComponent(host, 'kubelet', `reports ${pressure}`),
    effect: 'it evicts pods and refuses new ones',
    place: name,
    evidence: [
      `kubectl describe node ${name}`,
      pressure.replace('Pressure', '-pressure').toLowerCase(),
    ],
    because: [
      pressure === 'DiskPressure' ? whyShortOfDisk(world, host) : whyShortOfMemory(world, name),
    ],
    otherwise: `See what’s using it with \`kubectl describe node ${name}\`.`,
  };
}

/** What would keep a node NotReady even if its heartbeats were back. */
function whyUnfit(world: World, host: ObservedHost, silence: Finding[]): Finding | undefined {
  const because = host.machine.systemd.shutdownKind
    ? undefined
    : (whyNoRuntime(world, host) ?? whyNoPodNetwork(world, host));
  // If the kubelet exits for lack of a runtime, that's one reason and not two.
  const known = present(silence.flatMap((one) => one.because ?? []));
  if (!because || known.map(formatStatement).includes(formatStatement(because))) return undefined;
  return {
    text: `Even with heartbeats, ${host.name} couldn’t be Ready.`,
    refersBack: true,
    because: [because],
  };
}
