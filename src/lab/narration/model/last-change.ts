/*
 * What to say while nothing is broken. An event only chooses the topic: whatever is in the present
 * tense comes from the scene, so that it can't go out of date.
 */
import type { EventRanks } from '../../../../labs/host/protocol/history.ts';
import type {
  ActionState,
  ComponentState,
  PodState,
  RequestState,
  Scene,
} from '../../../../labs/host/protocol/protocol.ts';
import { quorumOf } from '../../../../labs/observers/account/quorum.ts';
import { componentsOf } from '../../../diagram/scene/scene-queries.ts';
import { plural } from '../../../ui/plural.ts';
import { actionsOf, describeAction, describeLogRequest } from './actions.ts';
import { formatVersions } from './api-servers.ts';
import { describeLookup } from './lookups.ts';
import {
  appWorkload,
  componentName,
  findNewerPods,
  formatAppReplicas,
  formatHosts,
  formatPods,
  formatQuorum,
  formatReplicas,
  hasReplicas,
  hostsAre,
  isLive,
  podName,
  qualifiedName,
  replicasOf,
} from './phrases.ts';
import { describePod } from './pod-changes.ts';
import {
  isAside,
  isDrawn,
  LAG_US,
  news,
  type Moment,
  type Sentence,
  type TimedEvent,
} from './sentence.ts';
import { topicOfEvent, topicOfObject } from './topics.ts';
import { describeWorkload } from './workload-changes.ts';

const CAUSE: EventRanks['cause'] = 4;
/** Subjects of a lower rank that only change because someone asked. */
const DELIBERATE = /^(taint\/|member|outcome\/|alarm|certificates)/;
/** Subjects that are news if nothing else is. */
const NOTABLE = /^(leader\/etcd|node\/|virtual-ip)/;
/** Components that start this soon after their host are part of its boot. */
const BOOT_US = 60_000_000;
/** This many requests, the last ones this evenly spaced, weren't typed one by one. */
const LOOP_REQUESTS_MIN = 4;
const LOOP_JITTER_US = 50_000;

/** The latest comes first. */
export function* lastChanges(moment: Moment): Generator<Sentence> {
  const { events = [], scene, sinceUs = 0, untaught } = moment;
  const request = findOwnRequest(scene, sinceUs);
  const routed = request && !isAside('Service', untaught) ? describeRouting(scene, request) : [];
  const vacant =
    request?.result === 'failed' && !request.service && findVacantWorker(scene, request.target);
  const latestFirst = events.toSorted((a, b) => b.atUs - a.atUs);
  const lookup = describeLookup(moment, latestFirst.find(({ rank }) => rank > 0)?.atUs ?? sinceUs);
  if (lookup) yield lookup;
  const stopped = describeStopped(moment);
  for (const event of inOrder(moment)) {
    if (request && request.atUs > event.atUs) yield* routed;
    if ('request' in event) {
      const action = describeAction(moment, event);
      if (action) yield action;
      continue;
    }
    if (stopped && event.subject.startsWith('stopped/')) yield stopped;
    const told = event.pod ? describePod(moment, event) : describeChange(moment, event);
    const change = told && { ...told, topic: topicOfEvent(scene, event) };
    if (change && vacant && request.atUs > event.atUs)
      yield {
        ...change,
        rest: `The request to ${vacant} failed: no application pod runs there now.`,
      };
    else if (change) yield change;
  }
  yield* routed;
  // A crashed server's restart has no cause among the events.
  const restart = latestFirst.find(({ text }) => /^kube-apiserver on \S+ is running\.$/.test(text));
  const back = restart && describeChange(moment, { ...restart, rank: CAUSE });
  if (back) yield back;
  const notable = latestFirst.find(({ subject }) => NOTABLE.test(subject));
  if (notable && !/NotReady|no leader/.test(notable.text))
    yield news(notable.text, formatOverview(moment));
  const log = describeLogRequest(moment);
  if (log) yield log;
}

function describeRouting({ cluster }: Scene, request: RequestState): Sentence[] {
  const { result, service, target, via } = request;
  const pod = cluster!.pods.find(({ ip }) => ip && ip === target);
  if (result !== 'ok' || !pod || !service) return [];

  const [namespace = '', name = ''] = service.split('/');
  const lead = `The request to Service ${qualifiedName({ name, namespace })} reached one of its pods`;
  const rest =
    via?.startsWith('cp-') && via !== pod.node
      ? `${via} forwarded it to ${podName(pod)} on ${pod.node}.`
      : `This time, it was ${podName(pod)} on ${pod.node}.`;
  return [{ ...news(lead, rest), topic: topicOfObject('Service', namespace, name) }];
}

/** Latest first. Events lag, so a drain comes before those that it has just caused. */
function inOrder(moment: Moment): (ActionState | TimedEvent)[] {
  const actions = actionsOf(moment);
  const timeOf = (one: ActionState | TimedEvent): number =>
    one === actions.at(-1) && 'drain' in one ? one.atUs + LAG_US : one.atUs;
  // Starting a program is only the means to whatever it does at once.
  const isMeans = (one: ActionState | TimedEvent): number =>
    Number('subject' in one && one.subject.startsWith('program/'));
  return [...(moment.events ?? []), ...actions].sort(
    (a, b) => timeOf(b) - timeOf(a) || isMeans(a) - isMeans(b),
  );
}

function describeStopped({ events = [], scene }: Moment): Sentence | undefined {
  const hosts = new Set(events.flatMap(({ subject }) => /^stopped\/(.+)/.exec(subject)?.[1] ?? []));
  const back = [...hosts].filter((host) => events.some((one) => one.subject === `node/${host}`));
  // A host that came back is the better lead: see mechanisms.ts.
  if (!back[0] || events.some(({ subject }) => subject.startsWith('power/'))) return undefined;
  const kubelets = `The kubelet${back[1] ? 's' : ''} on ${formatHosts(back)}`;
  return news(`${kubelets} reconnected, and stopped the evicted pods`, formatAppReplicas(scene));
}

function findVacantWorker({ cluster, machines }: Scene, ip?: string): string | undefined {
  const host = machines.find(({ address, role }) => address === ip && role === 'worker')?.name;
  const hasPod = cluster!.pods.some((pod) => pod.node === host && pod.namespace !== 'kube-system');
  return hasPod ? undefined : host;
}

/** The latest request from a host, unless it's one of a loop's, which would drown out all else. */
function findOwnRequest({ cluster, machines }: Scene, sinceUs: number): RequestState | undefined {
  const all = cluster?.requests.filter(
    ({ kind, pod, result }) => kind === 'request' && !pod && result !== 'pending',
  );
  const [last, second, third] = all?.toReversed() ?? [];
  if (!last || last.atUs <= sinceUs) return undefined;
  if (all!.length < LOOP_REQUESTS_MIN) {
    // It's too early to see a rhythm, but a service on the workstation may have started a loop.
    const { role, units = [] } = machines.find(({ name }) => name === last.host) ?? {};
    const hasService = role === 'workstation' && units.some(({ state }) => state === 'active');
    return hasService ? undefined : last;
  }
  const isRegular = Math.abs(last.atUs - 2 * second!.atUs + third!.atUs) < LOOP_JITTER_US;
  return isRegular ? undefined : last;
}

function describeChange(moment: Moment, event: TimedEvent): Sentence | undefined {
  const { atUs, rank, subject, text } = event;
  if (rank !== CAUSE && !DELIBERATE.test(subject)) return undefined;
  const { events = [], scene, untaught } = moment;
  // kubeadm runs Jobs of its own.
  if (subject.includes('Job/kube-system/')) return undefined;
  const joined = events.flatMap((one) => /^Node (\S+) registered/.exec(one.text)?.[1] ?? []);
  if (joined[0] && text.includes('tainted node-role'))
    return news(`${formatHosts(joined)} joined the cluster`, formatOverview(moment));
  const booted = events
    .filter(
      (one) => one.text.endsWith('powered on.') && one.atUs <= atUs && one.atUs > atUs - BOOT_US,
    )
    .flatMap((one) => one.subject.split(/\/|, | and /).slice(1));
  if (subject.startsWith('power/'))
    return booted.length > 0 ? describeReturn(scene, [...new Set(booted)]) : undefined;
  const component = componentsOf(scene).find(({ host, name }) => subject === `${name} on ${host}`);
  if (component && !text.endsWith('removed.')) {
    if (booted.includes(component.host) || component.status !== 'running') return undefined;
    const assigned =
      component.name === 'kube-scheduler' &&
      events.findLast(
        (one) => one.atUs >= atUs && one.pod?.change === 'assigned' && !isAside(one.text, untaught),
      );
    const leader = componentsOf(scene).find(
      ({ name, role }) => name === component.name && role === 'leader',
    );
    const rest =
      component.role === 'standby' && leader
        ? `It’s a standby, and ${leader.host} stays the leader.`
        : component.name === 'etcd'
          ? `${formatQuorum(scene)}.`
          : formatCatchUp(moment, component) ||
            formatAppReplicas(scene) ||
            formatServers(scene, component);
    const lead = `${componentName(component)} on ${component.host} is running again`;
    return news(lead, assigned ? assigned.text : rest);
  }
  return describeObject(moment, event);
}

function formatCatchUp({ scene, sinceUs = 0 }: Moment, { host, name }: ComponentState): string {
  const { components = [], requests = [], services = [] } = scene.cluster ?? {};
  if (name === 'kube-apiserver' && components.filter((one) => one.name === name).length === 1)
    return `It keeps every object in etcd. ${formatAppReplicas(scene)}`.trimEnd();
  if (name !== 'kube-proxy' || services.some(({ expectedRules }) => expectedRules[host])) return '';
  const lookup = requests.findLast((one) => one.query && one.host === host && one.atUs > sinceUs);
  const dns = lookup?.result === 'ok' ? ', and DNS works there' : '';
  return `The node’s Service rules are up to date${dns}.`;
}

function formatServers(scene: Scene, { name }: ComponentState): string {
  if (name !== 'kube-apiserver') return '';
  const all = componentsOf(scene).filter((one) => one.name === name && one.status !== 'absent');
  const running = all.filter(({ status }) => status === 'running').length;
  return all[1]
    ? `${running} of ${all.length} API servers ${running > 1 ? 'are' : 'is'} running.`
    : '';
}

function describeObject(moment: Moment, event: TimedEvent): Sentence | undefined {
  const { rank, subject, text } = event;
  const { scene } = moment;
  const isSubject = (kind: string, one: Pick<PodState, 'name' | 'namespace'>): boolean =>
    subject.replace(/^outcome\//, '') === `${kind}/${one.namespace}/${one.name}`;
  const workload = scene.cluster?.workloads.find((one) => isSubject(one.kind, one));
  if (workload) {
    const isUnwatched = scene.cluster!.programs?.every(({ status }) => status === 'stopped');
    if (workload.custom?.owned.length === 0 && isUnwatched)
      return news(
        text,
        'The API stores this custom resource, but only a controller can act on it.',
      );
    if (!hasReplicas(workload)) return news(text);
    return rank === CAUSE ? describeWorkload(moment, workload, event) : undefined;
  }
  const service = scene.cluster?.services.find((one) => isSubject('service', one));
  if (service?.type === 'ExternalName') return news(text, 'It’s a DNS alias, with no endpoints.');
  if (service) {
    const ready = service.endpoints.filter(({ isReady }) => isReady).length;
    // One that's deleted and recreated within a second has no new event, but a new ClusterIP.
    const address = service.clusterIP ? ` with ClusterIP ${service.clusterIP}` : '';
    const lead = text.replace(/ with ClusterIP \S+$/, address);
    return news(lead, `It has ${plural(ready, 'ready endpoint')}.`);
  }
  const cordoned = scene.cluster?.nodes.find(
    ({ isCordoned, name }) => isCordoned && subject === `cordon/${name}`,
  );
  if (cordoned) {
    const app = appWorkload(scene);
    const kept = app ? replicasOf(scene, app).filter(({ node }) => node === cordoned.name) : [];
    const but = kept[0] ? `, but it still has ${plural(kept.length, `${app!.name} pod`)}` : '';
    return news(text, `The scheduler puts no new pods there${but}.`);
  }
  const [kind, ...path] = subject.split('/');
  if (kind === 'cordon') {
    if (actionsOf(moment).findLast(({ drain }) => drain)?.drain?.delayed)
      return news(text, 'The drain before that had to wait for a PodDisruptionBudget.');
    const { rest } = describeReturn(scene, path);
    const [stays] = /^Every replica stays on [^:]+/.exec(rest) ?? [];
    return stays
      ? news(`${stays}, although ${path[0]} is uncordoned`, 'The scheduler only places new pods.')
      : news(text, rest);
  }
  const left = scene.cluster?.pods.filter(
    (pod) =>
      kind === 'Deployment' &&
      isLive(pod) &&
      pod.owner?.kind === 'ReplicaSet' &&
      `${pod.namespace}/${pod.owner.name.replace(/-\w+$/, '')}` === path.join('/'),
  );
  if (left?.[0])
    return news(
      text,
      `ReplicaSet ${left[0].owner!.name} and its ${plural(left.length, 'pod')} remain.`,
    );
  return news(text, subject.startsWith('member') ? '' : formatOverview(moment));
}

/** Where the workload that last became ready in this step runs, unless it's old news. */
export function describePlacement({ events = [], scene }: Moment): Sentence | undefined {
  const subject = events.findLast((one) => one.subject.startsWith('ready/'))?.subject;
  const workload = scene.cluster?.workloads.find(
    ({ kind, name, namespace }) => subject === `ready/${kind}/${namespace}/${name}`,
  );
  if (!workload?.ready || workload.ready !== workload.desired || workload.replicaSets[1])
    return undefined;
  const pods = replicasOf(scene, workload);
  if (findNewerPods(scene, pods)[0]) return undefined;
  const nodes = formatHosts(pods.map(({ node }) => node));
  const replicas = formatReplicas(scene, workload);
  return news(`${workload.kind} ${qualifiedName(workload)} has ${replicas} on ${nodes}`);
}

export function describeReturn(scene: Scene, hosts: readonly string[]): Sentence {
  const app = appWorkload(scene);
  const [node, ...others] = app ? replicasOf(scene, app).map((pod) => pod.node) : [];
  const hasWorker = scene.machines.some(
    ({ name, role }) => role === 'worker' && hosts.includes(name),
  );
  const isLopsided =
    node && !hosts.includes(node) && others.length > 0 && others.every((one) => one === node);
  const rest = isLopsided
    ? `Every replica stays on ${node}: Kubernetes doesn’t move running pods to rebalance them.`
    : formatAppReplicas(scene);
  return news(`${hostsAre(hosts)} back`, hasWorker ? rest : formatOverview({ scene }));
}

function formatOverview(moment: Moment): string {
  const { scene, untaught } = moment;
  const isTaught = !untaught?.some(({ anchor }) => anchor === 'member');
  const isAboutEtcd =
    !scene.cluster || (quorumOf(scene).members > 1 && isTaught && isDrawn(moment, 'etcd'));
  const versions = formatVersions(scene);
  if (versions) return versions;
  return isAboutEtcd ? `${formatQuorum(scene)}.` : formatAppReplicas(scene);
}

/** In a lab that's only etcd, or that has a pair of load balancers. */
function formatLeader({ isOpening, scene }: Moment): string | undefined {
  const holder = scene.machines.find(({ heldAddresses }) => heldAddresses?.length);
  if (holder) return `${holder.name} holds the virtual IP.`;
  const leader = componentsOf(scene).find(({ role }) => !scene.cluster && role === 'leader');
  return leader && !isOpening ? `${formatQuorum(scene)}. Its leader is ${leader.host}.` : undefined;
}

/** Pods that aren't ready may only be starting, but until they are, the cluster isn't "healthy". */
export function describeHealthy(moment: Moment): Sentence {
  const { scene } = moment;
  const { pods = [], workloads = [] } = scene.cluster ?? {};
  const short = workloads.find((one) => hasReplicas(one) && one.ready < one.desired!);
  const unready = pods.filter((pod) => isLive(pod) && !pod.isReady && !pod.owner);
  const waiting = { rest: '', tone: 'waiting' } as const;
  if (short) {
    const desired = plural(short.desired!, 'pod');
    const lead = `${short.kind} ${qualifiedName(short)} has ${short.ready} of ${desired} ready`;
    return { ...waiting, lead };
  }
  if (unready[0])
    return {
      ...waiting,
      lead: `${formatPods(unready, 'isn’t', 'aren’t')} ready`,
    };
  const isUnknown =
    scene.health?.api?.level === 'unknown' || scene.health?.app?.level === 'unknown';
  return {
    ...news(
      isUnknown ? 'Every component is running' : 'The cluster is healthy',
      formatLeader(moment) ?? formatOverview(moment),
    ),
    isIdle: true,
  };
}
