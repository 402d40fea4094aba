import { matchesRequiredNodeAffinity, matchesTerm } from '../../api/index.ts';
import { normalize, unschedulableAndUnresolvable, type Plugin } from '../plugin.ts';

/** Applies `nodeSelector` and node affinity. Source: plugins/nodeaffinity */
export const nodeAffinity: Plugin = {
  name: 'NodeAffinity',
  weight: 2,
  wakes: ['node-added', 'node-changed'],
  judge: ({ pod }) => {
    const { affinity } = pod.spec;
    const preferred = affinity?.nodeAffinity?.preferredDuringSchedulingIgnoredDuringExecution ?? [];
    const required = affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
    // If every term names specific nodes, as a DaemonSet pod's does, only those nodes are filtered.
    const named = (required?.nodeSelectorTerms ?? []).map(({ matchFields = [] }) => ({
      matchFields: matchFields.filter(({ operator }) => operator === 'In'),
    }));
    const isPinned = named.length > 0 && named.every(({ matchFields }) => matchFields.length > 0);
    return {
      isCandidate: (node) => !isPinned || named.some((term) => matchesTerm(term, node)),
      filter: (node) =>
        matchesRequiredNodeAffinity(pod, node)
          ? undefined
          : unschedulableAndUnresolvable("node(s) didn't match Pod's node affinity/selector"),
      ...(preferred.length > 0 && {
        score: (nodes) =>
          normalize(
            nodes.map((node) =>
              preferred
                .filter(({ preference }) => matchesTerm(preference, node))
                .reduce((sum, { weight }) => sum + weight, 0),
            ),
          ),
      }),
    };
  },
};
