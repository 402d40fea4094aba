import type {
  ClusterState,
  PodState,
  RequestState,
  Scene,
  ServiceState,
} from '../../../../labs/host/protocol/protocol.ts';
import { compareRules } from '../../../diagram/network/rule-drift.ts';
import { findComponent } from '../../../../labs/observers/account/components.ts';
import { formatClock } from '../../../ui/format-clock.ts';
import { kubectl, onHost, type Action } from '../actions/action.ts';
import { componentActions } from '../actions/component-actions.ts';
import { scaleActions } from '../actions/workload-actions.ts';
import { componentLogs } from './component-logs.ts';
import {
  badValue,
  componentLink,
  eventFeed,
  fact,
  podLink,
  type Details,
  type FactValue,
} from './details.ts';

const REQUESTS_MAX = 12;

export function serviceDetails(cluster: ClusterState, service: ServiceState): Details {
  const { namespace, name, clusterIP, portMappings, selector, type } = service;
  const status = type === 'ExternalName' ? { text: type } : endpointStatus(service);
  const rules = (clusterIP ? cluster.nodes : []).map(({ name: node }): FactValue => ({
    text: node,
    target: { type: 'rules', node, namespace, name },
    ...(compareRules(service, node).problem && { note: 'differs', isBad: true }),
  }));
  return {
    status,
    summary: serviceSummary(service),
    facts: [
      fact('Type', type),
      fact('ClusterIP', clusterIP),
      fact('Ports', ...portMappings),
      fact('Selector', selector),
      fact(
        'Endpoints',
        type !== 'ExternalName' && { ...status, target: { type: 'endpoints', namespace, name } },
      ),
      fact('iptables', ...rules),
    ],
    command: kubectl(`describe service ${name}`, namespace),
    events: eventFeed('Service', name, namespace),
    actions: [
      ...backendActions(cluster, service),
      { label: 'Delete Service', command: kubectl(`delete service ${name}`, namespace) },
    ],
  };
}

function serviceSummary({ type, clusterIP }: ServiceState): string {
  if (type === 'ExternalName') return 'An ExternalName Service is a DNS alias for another name.';
  return clusterIP
    ? 'A Service gives a changing set of pods one stable IP address.'
    : 'A headless Service has no virtual IP: DNS returns the pod IPs directly.';
}

export function endpointDetails(cluster: ClusterState, service: ServiceState): Details {
  const { namespace, name, endpoints } = service;
  const slices = `endpointslices -l kubernetes.io/service-name=${name}`;
  const link = addressLinker(cluster, service);
  return {
    status: endpointStatus(service),
    summary: 'Lists the IP addresses behind a Service, and whether each is ready for traffic.',
    facts: [
      fact('Service', { text: name, target: { type: 'service', namespace, name } }),
      fact('Selector', service.selector),
      fact('Ready', ...endpoints.map(({ ip, isReady }) => isReady && link(ip))),
      fact('Not ready', ...endpoints.map(({ ip, isReady }) => !isReady && link(ip))),
    ],
    command: kubectl(`describe ${slices}`, namespace),
    events: eventFeed('Service', name, namespace),
    actions: [
      ...backendActions(cluster, service),
      { label: 'Delete EndpointSlices', command: kubectl(`delete ${slices}`, namespace) },
    ],
  };
}

export function rulesDetails(
  scene: Scene,
  cluster: ClusterState,
  service: ServiceState,
  node: string,
): Details {
  const { namespace, name } = service;
  const { targets, stale, missing, problem } = compareRules(service, node);
  const proxy = findComponent(scene, { host: node, name: 'kube-proxy' });
  const link = addressLinker(cluster, service);
  const status = problem ? badValue('differs from the API') : { text: 'in sync' };
  return {
    status: proxy?.status === 'off' ? badValue('powered off') : status,
    summary:
      'The kernel uses these rules to send each new connection to one of the Service’s pods.',
    facts: [
      fact('Stale', ...stale.map((ip) => ({ ...badValue(ip), note: 'not a ready endpoint' }))),
      fact(
        'Missing',
        ...missing.map((ip) => ({ ...badValue(ip), note: 'ready, but has no rule' })),
      ),
      fact('DNAT to', ...targets.map(link), targets.length === 0 && 'nothing'),
      fact('Written by', proxy && componentLink(scene, proxy)),
      fact('Source', {
        text: `EndpointSlices of ${name}`,
        target: { type: 'endpoints', namespace, name },
      }),
    ],
    command: `${onHost(node, 'iptables-save')} | grep ${namespace}/${name}`,
    logs: proxy && componentLogs(scene, proxy),
    actions: proxy ? componentActions(scene, proxy) : [],
  };
}

export function requestDetails(scene: Scene, cluster: ClusterState, host: string): Details {
  const requests = cluster.requests.filter((request) => request.host === host);
  const count = (result: RequestState['result']): number =>
    requests.filter((one) => one.result === result).length;
  const proxy = findComponent(scene, { host, name: 'kube-proxy' });
  return {
    status: { text: `${count('ok')} of ${requests.length} OK`, isBad: count('failed') > 0 },
    summary: 'Recent connections and DNS lookups from this host and its pods, newest first.',
    facts: requests
      .slice(-REQUESTS_MAX)
      .toReversed()
      .map(({ atUs, pod, program, query, service, target, result }) =>
        fact(formatClock(atUs), {
          text: [pod ?? program, query ?? service, target].filter(Boolean).join(' → '),
          note: result,
          isBad: result === 'failed',
        }),
      ),
    command: onHost(host, repeatCommand(cluster, requests.at(-1))),
    actions: proxy ? componentActions(scene, proxy) : [],
  };
}

/** Builds a command that sends another request to the same destination. */
function repeatCommand({ services }: ClusterState, request: RequestState | undefined): string {
  const service = services.find(
    ({ namespace, name }) => `${namespace}/${name}` === request?.service,
  );
  const address = service?.clusterIP ?? request?.target;
  if (address === undefined) return 'ss -tn';
  if (request?.query && /^\w[\w.-]*$/.test(request.query))
    return `nslookup ${request.query} ${address}`;
  return service ? `nc -zv -w 2 ${address} ${service.ports[0] ?? 80}` : `ping -c 3 ${address}`;
}

function endpointStatus({ endpoints }: ServiceState): FactValue {
  if (endpoints.length === 0) return badValue('no endpoints');
  const ready = endpoints.filter(({ isReady }) => isReady).length;
  return { text: `${ready} of ${endpoints.length} ready`, isBad: ready < endpoints.length };
}

/** Maps IPs to pods. An IP that several host-network pods share maps to undefined. */
function podsByIP(
  { pods }: ClusterState,
  { namespace }: ServiceState,
): Map<string, PodState | undefined> {
  const found = new Map<string, PodState | undefined>();
  for (const pod of pods) {
    if (pod.namespace === namespace && pod.ip)
      found.set(pod.ip, found.has(pod.ip) ? undefined : pod);
  }
  return found;
}

function addressLinker(cluster: ClusterState, service: ServiceState): (ip: string) => FactValue {
  const pods = podsByIP(cluster, service);
  return (ip) => {
    const pod = pods.get(ip);
    return { ...(pod && podLink(pod)), text: ip };
  };
}

/** Scales the workload behind a Service. */
function backendActions(cluster: ClusterState, service: ServiceState): Action[] {
  const [endpoint] = service.endpoints;
  // Without endpoints, guess that the workload has the Service's name, as after `kubectl expose`.
  const fallback = service.name === 'kube-dns' ? 'coredns' : service.name;
  const owner = endpoint ? podsByIP(cluster, service).get(endpoint.ip)?.owner?.name : fallback;
  const workload = cluster.workloads.find(
    ({ custom, namespace, name }) => !custom && namespace === service.namespace && name === owner,
  );
  return workload ? scaleActions(workload, `Scale ${workload.name}`) : [];
}
