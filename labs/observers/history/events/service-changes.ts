import { countOf } from '../../inside/wording.ts';
import type { ClusterState, ServiceState } from '../../state/state-shape.ts';
import type { ClusterEvent } from '../history-shape.ts';
import { nameKey, pairWithPrevious, qualifiedName, RANK, without } from './change.ts';
import { isCutOff } from './scene-facts.ts';

/** Changes to Services, their endpoints and each node's rules for them. */
export function* serviceChanges(
  before: ClusterState,
  after: ClusterState,
  loopingIps: ReadonlySet<string | undefined>,
): Generator<ClusterEvent> {
  const toEvent = (service: ServiceState, rank: number, what: string): ClusterEvent => ({
    subject: `service/${nameKey(service)}`,
    rank,
    text: `Service ${qualifiedName(service)} ${what}.`,
  });
  for (const service of without(after.services, before.services, nameKey)) {
    const { clusterIP } = service;
    yield toEvent(
      service,
      RANK.cause,
      `was created${clusterIP ? ` with ClusterIP ${clusterIP}` : ''}`,
    );
  }
  for (const service of without(before.services, after.services, nameKey))
    yield toEvent(service, RANK.cause, 'is gone from the API');
  yield* ruleChanges(before, after);
  for (const pair of pairWithPrevious(before.services, after.services, nameKey)) {
    const [old = [], ready = []] = pair.map(readyIps);
    const [, service] = pair;
    // Ignore crash-looping pods, whose endpoints are ready for a moment after each restart.
    const steady = (ips: string[]): string => ips.filter((ip) => !loopingIps.has(ip)).join();
    if (steady(old) === steady(ready) || nameKey(service) === 'default/kubernetes') continue;
    if (ready.length === 0) yield toEvent(service, RANK.reaction, 'has no ready endpoints');
    else {
      const rank = old.length === 0 ? RANK.workload : RANK.detail;
      yield toEvent(service, rank, `has ${countOf(ready.length, 'ready endpoint')}`);
    }
  }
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
      const toEvent = (what: string): ClusterEvent => ({
        subject: `rules/${node}/${nameKey(service)}`,
        rank: RANK.reaction,
        text: `The rules for Service ${qualifiedName(service)} on ${node} are ${what}.`,
      });
      if (obstacle && problem && problem !== oldProblem)
        yield toEvent(`${problem}: kube-proxy ${obstacle}`);
      else if (oldProblem && !problem) yield toEvent('up to date again');
    }
  }
}

function ruleProblem({ expectedRules, rules }: ServiceState, node: string): string | undefined {
  return expectedRules[node] && (rules[node] ? 'stale' : 'missing');
}

/** Why a node's kube-proxy can't update its rules. A host without power has no rules to update. */
function proxyObstacle(cluster: ClusterState, node: string): string | undefined {
  const status = cluster.components.find(
    ({ host, name }) => host === node && name === 'kube-proxy',
  )?.status;
  if (!status || status === 'off' || status === 'starting') return undefined;
  if (status !== 'running') return `is ${status}`;
  return isCutOff(cluster, { host: node, name: 'kube-proxy' })
    ? 'can’t reach the API server'
    : undefined;
}
