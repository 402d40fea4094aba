/* Why one node doesn't forward a Service's traffic: its iptables rules, or the way to the pods. */
import type { Pod, Service } from '../../../cluster/api/index.ts';
import { SECOND } from '../../../cluster/kernel/index.ts';
import type { ServiceHealth } from '../../health/health-shape.ts';
import { UNKNOWN } from '../../health/outcome.ts';
import { checkBackends, checkService, NO_RULES } from '../../health/service.ts';
import { programOf, type ObservedHost } from '../../state/hosts.ts';
import { proxyRulesOn } from '../../state/services.ts';
import { listActions } from '../blame/actions.ts';
import { blameField, sourceOf, templateOf } from '../blame/objects.ts';
import { causeOf, distinct, type Finding } from '../finding.ts';
import { aboutHost } from '../statement.ts';
import type { World } from '../world.ts';
import { awaiting, RECOVERY_US } from './recovery.ts';
import { whyNoAnswer } from './addresses.ts';
import { whyNoApi } from './api-clients.ts';
import { whyApiServerFails } from './api-servers.ts';
import { whyBlocked } from './network.ts';
import { findNode } from './nodes.ts';
import { aboutComponent, whyNotRunning } from './processes.ts';
import { matchesSelection, whyNoneSelected } from './scheduling.ts';
import { stateOf, targetPortOf } from './services.ts';
import { lastSwapUs, whyUnaware } from './stale-watches.ts';

/** An informer can back off twice, for up to a minute each: to watch again, and then to list. */
const RELIST_US = 120 * SECOND;
/** An API server that starts within this time of a restore is taken to be part of it. */
const RESTORE_US = 600 * SECOND;

/** How far back the repair may be, if every API server has lately started under kube-proxy. */
function findWatchOutage(world: World, host: ObservedHost): number | undefined {
  const startsUs = world.sources.hosts.flatMap(
    (one) => one.process('kube-apiserver')?.startedAtUs ?? [],
  );
  const backUs = Math.min(...startsUs);
  const isOlder = (host.process('kube-proxy')?.startedAtUs ?? Infinity) < backUs;
  return isOlder && world.kernel.nowUs - backUs < RELIST_US ? backUs - RECOVERY_US : undefined;
}

export function whyProxyIdle(world: World, host: ObservedHost): Finding | undefined {
  const down = whyNotRunning(world, host, 'kube-proxy');
  const because = down ? [] : whyNoApi(world, host, 'kube-proxy');
  if (because.length === 0) return down;
  return {
    ...aboutComponent(host, 'kube-proxy', 'is running, but can’t watch the API'),
    place: `${host.name}/kube-proxy`,
    because,
  };
}

/** A restore explains stale rules, unless a later outage or a pod's recent change does. */
function whyProxyUnaware(world: World, service: Service, host: ObservedHost): Finding | undefined {
  if ((findWatchOutage(world, host) ?? 0) > lastSwapUs(world) + RESTORE_US)
    return whyUnaware(world, host, 'kube-proxy');
  const { metadata, spec } = service;
  const pods = world.sources.stored
    .pods()
    .filter(
      ({ metadata: { labels, namespace } }) =>
        namespace === metadata.namespace &&
        spec.selector &&
        Object.entries(spec.selector).every(([key, value]) => labels?.[key] === value),
    );
  return whyUnaware(world, host, 'kube-proxy', service, ...pods);
}

/** Whether a node's rules, if they differ from the EndpointSlices, are only a moment behind. */
export function isProxyCurrent(world: World, service: Service, host: ObservedHost): boolean {
  const fault = whyProxyIdle(world, host) ?? whyProxyUnaware(world, service, host);
  return !fault && findWatchOutage(world, host) === undefined;
}

export function whyStaleRules(
  world: World,
  service: Service,
  host: ObservedHost,
): Finding | undefined {
  const { expectedRules, name, rules } = stateOf(world, service);
  if (!(host.name in expectedRules) || !host.machine.isOn) return undefined;
  const idle = whyProxyIdle(world, host) ?? whyProxyUnaware(world, service, host);
  const [gone] = (rules[host.name] ?? []).filter((ip) => !expectedRules[host.name]!.includes(ip));
  const state =
    host.name in rules
      ? `are out of date${gone ? `, and still lead to ${gone}` : ''}`
      : 'are missing';
  return {
    ...(!idle &&
      awaiting(
        world,
        `${host.name}/kube-proxy`,
        `${host.name} is waiting for kube-proxy to sync its rules.`,
        findWatchOutage(world, host),
      )),
    ...aboutHost(host.name, (hosts) => `The iptables rules for ${name} on ${hosts} ${state}.`),
    place: `${host.name}/kube-proxy`,
    topic: 'rules',
    evidence: gone ? [`ssh ${host.name} iptables-save | grep ${name}`, gone] : undefined,
    because: [idle],
    otherwise: 'kube-proxy is working, so it should catch up in a moment.',
  };
}

export function whyNodesMissOut(
  world: World,
  service: Service,
  pods: readonly Pod[],
  hosts: readonly ObservedHost[],
): Finding[] {
  // A control plane node normally runs no app, which matters only once a request is sent there.
  const workers = hosts.filter(({ role }) => role === 'worker');
  return workers.flatMap((host) => whyNoLocalPod(world, service, pods, host) ?? []);
}

export function whyNoLocalPod(
  world: World,
  service: Service,
  pods: readonly Pod[],
  host: ObservedHost,
): Finding | undefined {
  const { externalTrafficPolicy, type } = service.spec;
  if (externalTrafficPolicy !== 'Local' || type === 'ClusterIP') return undefined;
  if (pods.some(({ spec }) => spec.nodeName === host.name)) return undefined;
  const source = pods[0] && sourceOf(world, pods[0]);
  const [node, template] = [findNode(world, host.name), source && templateOf(source)];
  const isLeftOut =
    source?.kind === 'DaemonSet' && node && template && !matchesSelection(template, node);
  const field = {
    name: '`externalTrafficPolicy: Local`',
    read: ({ spec }: Service) => spec.externalTrafficPolicy,
  };
  return {
    text:
      `With \`externalTrafficPolicy: Local\`, ${host.name} drops the node port’s traffic, ` +
      'because none of the pods runs there.',
    place: host.name,
    topic: 'rules',
    evidence: [
      `kubectl get pods -n ${service.metadata.namespace} -o wide -l ` +
        `${stateOf(world, service).selector}`,
      'NODE',
    ],
    because: [isLeftOut ? whyNoneSelected(world, source as Pod, [node], template) : undefined],
    causes: isLeftOut ? [] : [blameField(world, service, field)],
  };
}

export function whyPodsUnreachable(
  world: World,
  service: Service,
  pods: readonly Pod[],
  from: ObservedHost,
): Finding[] {
  const because = pods.flatMap((pod) => {
    const host = from.machine.isOn ? world.host(pod.spec.nodeName) : undefined;
    const blocked = host?.machine.isOn
      ? whyBlocked(world, from, host, targetPortOf(service, pod) ?? 0)
      : [];
    // A host's INPUT chain doesn't see the packets that it forwards to a pod.
    return blocked.filter(({ topic }) => topic === 'network' || pod.spec.hostNetwork);
  });
  const text = `${from.name} forwards requests to pods on other nodes, and can’t reach them all.`;
  return because.length > 0 ? [{ text, place: from.name, because }] : [];
}

export const ruleOn = (
  { machine }: ObservedHost,
  { spec }: Service,
  port = spec.ports?.[0]?.port,
) => proxyRulesOn(machine)?.find((one) => one.address === spec.clusterIP && one.port === port);

/** What the health observer predicts for a Service's requests. It follows only TCP. */
export function checkRequests(
  world: World,
  service: Service,
  from?: ObservedHost,
  port = service.spec.ports?.[0]?.port,
): ServiceHealth {
  const { clusterIP } = stateOf(world, service);
  const { protocol } = service.spec.ports?.find((one) => one.port === port) ?? {};
  if (!clusterIP || !port || protocol !== 'TCP') return UNKNOWN;
  if (!from) return checkService(world.sources.hosts, service, port);
  const rule = ruleOn(from, service, port);
  return rule ? checkBackends(from.machine.netns, rule.backends) : NO_RULES;
}

/** Each API server lists itself in the Service `kubernetes`, and no probe checks the way there. */
export function whyApiEndpointsFail(
  world: World,
  service: Service,
  from?: ObservedHost,
): Finding[] {
  const { name, namespace } = service.metadata;
  if (name !== 'kubernetes' || namespace !== 'default') return [];
  const clients = (from ? [from] : world.hostsOf('kube-proxy')).filter((one) => one.machine.isOn);
  const findings = clients.flatMap((client) =>
    (ruleOn(client, service)?.backends ?? []).map(({ address, port }): Finding | undefined => {
      const target = { authority: `${address}:${port}`, blame: () => undefined };
      const because = whyNoAnswer(world, client, target, ['kube-apiserver'], ({ host }) => [
        whyApiServerFails(world, host),
      ]);
      const text =
        `The Service still leads to the API server at ${address}, ` +
        `and requests from ${client.name} fail there.`;
      return because.length > 0 ? { text, topic: 'services', because } : undefined;
    }),
  );
  return distinct(findings);
}

/** Without a probe, a frozen container stays ready and keeps getting requests. */
export function whyFrozen(world: World, { metadata, spec }: Pod): Finding | undefined {
  const host = world.host(spec.nodeName);
  const frozen = host?.containersOf(metadata.uid).find((one) => one.process?.state === 'stopped');
  if (!host || !frozen) return undefined;
  const program = programOf(frozen.process!);
  const signal = listActions(world, host, program).findLast(({ what }) => what === 'SIGSTOP');
  return {
    text: `The API lists ${metadata.name} as ready, but its container is frozen.`,
    place: `Pod/${metadata.name}`,
    causes: [causeOf(signal, `froze ${program} on ${host.name}`)],
  };
}
