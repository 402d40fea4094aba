import type { Host, NetworkNamespace } from '../../cluster/kernel/index.ts';
import type { Backend } from '../../cluster/proxy/rules.ts';
import type { ObservedHost } from '../state/hosts.ts';
import { proxyRulesOn } from '../state/services.ts';
import { checkPath, isPartitioned } from './network.ts';
import { combine, down, UP, type Outcome } from './outcome.ts';

export const NO_ENDPOINTS = down('its Service has no ready endpoints');
export const NO_RULES = down('kube-proxy hasn’t written its Service’s rules');
const POD_GONE = down('the Service’s rules still point to a pod that’s gone');

const listKeys = new WeakMap<readonly Backend[], string>();

/**
 * Follows a Service's requests from each worker that's up, as a load balancer with health checks
 * would spread them: to the node port if there is one, and otherwise to the cluster IP.
 */
export function checkService(
  hosts: readonly ObservedHost[],
  address: string,
  port: number,
): Outcome {
  const client = (hosts.find(({ role }) => role === 'workstation') ?? hosts[0]!).machine.netns;
  const isNetworkHealthy =
    hosts.every(({ machine }) => machine.netns.filter.isOpen) &&
    client.host.kernel.network.changedLinks().length === 0;
  const nodes = hosts.filter(({ machine }) => machine.netns.filter.translations.size > 0);
  if (nodes.length === 0) return NO_RULES;
  const reachable = preferring(
    nodes,
    ({ machine }) => isNetworkHealthy || !isPartitioned(client, machine.netns),
  );
  // On a healthy network, nodes with the same rules get the same result.
  const known = new Map<string, Outcome>();
  const checkNode = ({ machine }: ObservedHost): Outcome | undefined => {
    const rule = proxyRulesOn(machine)?.find((one) => one.address === address && one.port === port);
    if (!rule) return NO_RULES;
    const isLocal = rule.nodePort ? rule.isExternalLocal : rule.isInternalLocal;
    const backends = isLocal ? rule.localBackends : rule.backends;
    if (rule.nodePort && isLocal && backends.length === 0) return undefined;
    if (!isNetworkHealthy) {
      const blocked = rule.nodePort && checkPath(client, machine.netns, rule.nodePort);
      return blocked || checkBackends(machine.netns, backends);
    }
    if (!listKeys.has(backends)) listKeys.set(backends, JSON.stringify(backends));
    const key = listKeys.get(backends)!;
    if (!known.has(key)) known.set(key, checkBackends(machine.netns, backends));
    return known.get(key);
  };
  const paths = preferring(reachable, ({ role }) => role === 'worker')
    .map(checkNode)
    .filter((path) => path !== undefined);
  return paths.length > 0 ? combine(paths) : NO_ENDPOINTS;
}

function preferring<T>(all: readonly T[], isPreferred: (one: T) => boolean): readonly T[] {
  const preferred = all.filter(isPreferred);
  return preferred.length > 0 ? preferred : all;
}

export function checkBackends(from: NetworkNamespace, backends: readonly Backend[]): Outcome {
  if (backends.length === 0) return NO_ENDPOINTS;
  const { network } = from.host.kernel;
  const reached = new Set<Host>();
  const checkBackend = ({ address, port }: Backend): Outcome => {
    const pod = network.peek(address, from);
    if (!pod?.isUp) {
      const node = pod?.host ?? network.routerTo(address);
      if (!node || node.isOn) return POD_GONE;
      return down(`requests still go to ${node.name}, which is powered off`, node.name);
    }
    if (!reached.has(pod.host)) {
      const failure = checkPath(from, pod, port);
      if (failure) return failure;
      if (from.filter.isOpen) reached.add(pod.host);
    }
    const listener = pod.listeners.get(port);
    if (!listener?.isBoundTo(address)) {
      return down(
        `a pod on ${pod.host.name} isn’t listening on port ${port}`,
        undefined,
        `its pods aren’t listening on port ${port}`,
      );
    }
    if (listener.process.state === 'running') return UP;
    return down(`a pod on ${pod.host.name} is frozen`, undefined, 'its pods are frozen');
  };
  const paths: Outcome[] = [];
  for (const backend of backends) {
    const path = checkBackend(backend);
    if (path !== paths.at(-1)) paths.push(path);
    // One success and one failure settle it, however many pods there are.
    if (paths.length > 1 && paths.includes(UP)) break;
  }
  return combine(paths);
}
