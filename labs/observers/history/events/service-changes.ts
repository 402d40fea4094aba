import { isCutOff, type Condition } from '../../account/components.ts';
import type { RuleDrift, ServiceChange } from '../../account/event-shape.ts';
import type { ClusterState, ServiceState } from '../../state/state-shape.ts';
import type { ClusterEvent } from '../history-shape.ts';
import { nameKey, pairWithPrevious, RANK, without } from './change.ts';
import { toEvent } from './event.ts';

/** Changes to Services, their endpoints and each node's rules for them. */
export function* serviceChanges(
  before: ClusterState,
  after: ClusterState,
  loopingIps: ReadonlySet<string | undefined>,
): Generator<ClusterEvent> {
  for (const service of without(after.services, before.services, nameKey)) {
    const { clusterIP } = service;
    yield changed(RANK.cause, service, { change: 'created', ...(clusterIP && { clusterIP }) });
  }
  for (const service of without(before.services, after.services, nameKey))
    yield changed(RANK.cause, service, { change: 'gone' });
  yield* ruleChanges(before, after);
  for (const pair of pairWithPrevious(before.services, after.services, nameKey)) {
    const [old = [], ready = []] = pair.map(readyIps);
    const [, service] = pair;
    // Ignore crash-looping pods, whose endpoints are ready for a moment after each restart.
    const steady = (ips: string[]): string => ips.filter((ip) => !loopingIps.has(ip)).join();
    if (steady(old) === steady(ready) || nameKey(service) === 'default/kubernetes') continue;
    const rank = old.length === 0 ? RANK.workload : RANK.detail;
    yield changed(ready[0] ? rank : RANK.reaction, service, {
      change: 'endpoints',
      ready: ready.length,
    });
  }
}

function changed(rank: number, service: ServiceState, change: ServiceChange): ClusterEvent {
  const { name, namespace } = service;
  return toEvent(rank, { kind: 'service', namespace, name, ...change });
}

function readyIps({ endpoints }: ServiceState): string[] {
  return endpoints.filter(({ isReady }) => isReady).map(({ ip }) => ip);
}

/**
 * Reports rule changes only on nodes whose kube-proxy is or was failing. A working one catches up
 * almost at once.
 */
function* ruleChanges(before: ClusterState, after: ClusterState): Generator<ClusterEvent> {
  const hasDrift = ({ services }: ClusterState): boolean =>
    services.some(({ expectedRules }) => Object.keys(expectedRules).length > 0);
  if (!hasDrift(before) && !hasDrift(after)) return;
  const known = new Map(before.services.map((service) => [nameKey(service), service]));
  for (const { name: node } of after.nodes) {
    const [oldObstacle, obstacle] = [proxyObstacle(before, node), proxyObstacle(after, node)];
    if (!oldObstacle && !obstacle) continue;
    for (const service of after.services) {
      const old = known.get(nameKey(service));
      const oldProblem = oldObstacle && old && ruleProblem(old, node);
      const problem = ruleProblem(service, node);
      const { name, namespace } = service;
      const fact = { kind: 'rules', host: node, namespace, name } as const;
      if (obstacle && problem && problem !== oldProblem)
        yield toEvent(RANK.reaction, { ...fact, drift: { rules: problem, proxy: obstacle } });
      else if (oldProblem && !problem) yield toEvent(RANK.reaction, fact);
    }
  }
}

function ruleProblem(
  { expectedRules, rules }: ServiceState,
  node: string,
): RuleDrift['rules'] | undefined {
  return expectedRules[node] && (rules[node] ? 'stale' : 'missing');
}

/** Why a node's kube-proxy can't update its rules. A host without power has no rules to update. */
function proxyObstacle(cluster: ClusterState, node: string): Condition | undefined {
  const status = cluster.components.find(
    ({ host, name }) => host === node && name === 'kube-proxy',
  )?.status;
  if (!status || status === 'off' || status === 'starting') return undefined;
  if (status !== 'running') return status;
  return isCutOff(cluster, { host: node, name: 'kube-proxy' }) ? 'no API' : undefined;
}
