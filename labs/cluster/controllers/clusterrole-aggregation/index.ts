/**
 * The ClusterRole aggregation controller builds ClusterRoles from the rules of other roles.
 *
 * `admin`, `edit` and `view` have no rules of their own. They select other ClusterRoles by label,
 * and this controller copies those roles' rules into them. To let every editor use a new kind, you
 * only need one more ClusterRole with the right label.
 *
 * Source: pkg/controller/clusterroleaggregation/clusterroleaggregation_controller.go
 */
import {
  asSelector,
  clusterRoleKind,
  isSame,
  matchesLabels,
  type ClusterRole,
  type PolicyRule,
} from '../../api/index.ts';
import { defineController, unwrap, watch } from '../../client/controller/index.ts';
import { ResourceClient, type Result } from '../../client/rest/resource.ts';

export const clusterRoleAggregationController = defineController({
  name: 'clusterrole-aggregation-controller',
  account: 'clusterrole-aggregation-controller',
  // A change to any role can affect every aggregated role, so they share one key.
  watches: [watch(clusterRoleKind, () => ['all'])],
  *reconcileKey({ client, informers }) {
    const roles = informers.of(clusterRoleKind).lister.list();
    const writer = new ResourceClient(client, clusterRoleKind);
    const results: Result<ClusterRole>[] = [];
    for (const role of roles.filter(({ aggregationRule }) => aggregationRule)) {
      const rules = aggregateRules(role, roles);
      if (isSame(role.rules ?? [], rules)) continue;
      results.push(yield* writer.patch(role.metadata.name!, { rules }));
    }
    for (const result of results) unwrap(result);
  },
  logError: (message, { log }) =>
    log.error('clusterroleaggregation_controller.go:187', 'Unhandled Error', message),
});

/** The deduplicated rules of every other role that the selectors match, in order of role name. */
export function aggregateRules(
  { aggregationRule, metadata }: ClusterRole,
  roles: readonly ClusterRole[],
): PolicyRule[] {
  const rules: PolicyRule[] = [];
  for (const selector of aggregationRule?.clusterRoleSelectors ?? []) {
    for (const { metadata: other, rules: more = [] } of roles) {
      const isChosen = matchesLabels(asSelector(selector), other.labels ?? {});
      if (!isChosen || other.name === metadata.name) continue;
      rules.push(...more.filter((rule) => !rules.some((known) => isSame(known, rule))));
    }
  }
  return rules;
}
