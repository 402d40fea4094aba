import type { ClusterState, ServiceState } from '../../../labs/host/protocol/protocol.ts';
import { compareRules } from '../../diagram/network/rule-drift.ts';
import {
  nameKey,
  pairWithPrevious,
  qualifiedName,
  CHANGE_RANK,
  without,
  type Change,
} from './change.ts';
import { plural } from '../../ui/plural.ts';

/** Changes to Services, their endpoints and each node's rules for them. */
export function* serviceChanges(
  before: ClusterState,
  after: ClusterState,
  loopingIps: ReadonlySet<string | undefined>,
): Generator<Change> {
  const toChange = (service: ServiceState, rank: number, what: string): Change => ({
    subject: `service/${nameKey(service)}`,
    rank,
    text: `Service ${qualifiedName(service)} ${what}.`,
  });
  for (const service of without(after.services, before.services, nameKey)) {
    const { clusterIP } = service;
    yield toChange(
      service,
      CHANGE_RANK.cause,
      `was created${clusterIP ? ` with ClusterIP ${clusterIP}` : ''}`,
    );
  }
  for (const service of without(before.services, after.services, nameKey))
    yield toChange(service, CHANGE_RANK.cause, 'is gone from the API');
  yield* ruleChanges(before, after);
  for (const pair of pairWithPrevious(before.services, after.services, nameKey)) {
    const [old = [], ready = []] = pair.map(readyIps);
    const [, service] = pair;
    // Ignore crash-looping pods, whose endpoints are ready for a moment after each restart.
    const steady = (ips: string[]): string => ips.filter((ip) => !loopingIps.has(ip)).join();
    if (steady(old) === steady(ready) || nameKey(service) === 'default/kubernetes') continue;
    if (ready.length === 0) yield toChange(service, CHANGE_RANK.reaction, 'has no ready endpoints');
    else {
      const rank = old.length === 0 ? CHANGE_RANK.workload : CHANGE_RANK.detail;
      yield {
        ...toChange(service, rank, `has ${plural(ready.length, 'ready endpoint')}`),
        isTrueOf: ({ services }) =>
          services.some(
            (one) => nameKey(one) === nameKey(service) && readyIps(one).length === ready.length,
          ),
      };
    }
  }
}

function readyIps({ endpoints }: ServiceState): string[] {
  return endpoints.filter(({ isReady }) => isReady).map(({ ip }) => ip);
}

/**
 * Narrates rule changes only on nodes whose kube-proxy is or was failing. A working one catches up
 * almost at once.
 */
function* ruleChanges(before: ClusterState, after: ClusterState): Generator<Change> {
  const known = new Map(before.services.map((service) => [nameKey(service), service]));
  for (const { name: node } of after.nodes) {
    const [oldObstacle, obstacle] = [proxyObstacle(before, node), proxyObstacle(after, node)];
    if (!oldObstacle && !obstacle) continue;
    for (const service of after.services) {
      const old = known.get(nameKey(service));
      const oldProblem = oldObstacle && old && compareRules(old, node).problem;
      const { problem } = compareRules(service, node);
      const toChange = (what: string): Change => ({
        subject: `rules/${node}/${nameKey(service)}`,
        rank: CHANGE_RANK.reaction,
        text: `The rules for Service ${qualifiedName(service)} on ${node} are ${what}.`,
      });
      if (obstacle && problem && problem !== oldProblem)
        yield toChange(`${problem}: kube-proxy ${obstacle}`);
      else if (oldProblem && !problem) yield toChange('up to date again');
    }
  }
}

/** Why a node's kube-proxy can't update its rules. A host without power has no rules to update. */
function proxyObstacle(
  { components, connections }: ClusterState,
  node: string,
): string | undefined {
  const status = components.find(
    ({ host, name }) => host === node && name === 'kube-proxy',
  )?.status;
  if (!status || status === 'off' || status === 'starting') return undefined;
  if (status !== 'running') return `is ${status}`;
  const links = connections.filter(({ from }) => from.host === node && from.name === 'kube-proxy');
  const isCutOff = links.every((link) => link.status === 'blocked' || link.status === 'failing');
  return links.length > 0 && isCutOff ? 'can’t reach the API server' : undefined;
}
