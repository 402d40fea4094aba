import { tolerates, type Pod, type Taint, type Toleration } from '../../api/index.ts';
import type { NodeInfo } from '../node-info.ts';
import { normalize, unschedulableAndUnresolvable, SCORE_MAX, type Plugin } from '../plugin.ts';

const isTolerated = (taint: Taint, tolerations: readonly Toleration[]): boolean =>
  tolerations.some((toleration) => tolerates(toleration, taint));

/** Whether the pod tolerates all of the node's NoSchedule and NoExecute taints. */
export function toleratesNode({ spec: { tolerations = [] } }: Pod, { node }: NodeInfo): boolean {
  return (node.spec?.taints ?? []).every(
    (taint) => taint.effect === 'PreferNoSchedule' || isTolerated(taint, tolerations),
  );
}

const CORDON = { key: 'node.kubernetes.io/unschedulable', effect: 'NoSchedule' } as Taint;

/** Rejects cordoned nodes. Source: plugins/nodeunschedulable */
export const nodeUnschedulable: Plugin = {
  name: 'NodeUnschedulable',
  weight: 0,
  wakes: ['node-added', 'node-changed'],
  judge: ({ pod }) => ({
    filter: ({ node }) => {
      if (!node.spec?.unschedulable || isTolerated(CORDON, pod.spec.tolerations ?? [])) {
        return undefined;
      }
      return unschedulableAndUnresolvable('node(s) were unschedulable');
    },
  }),
};

/** Source: plugins/tainttoleration */
export const taintToleration: Plugin = {
  name: 'TaintToleration',
  weight: 3,
  wakes: ['node-added', 'node-changed'],
  judge: ({ pod }) => {
    const { tolerations = [] } = pod.spec;
    return {
      filter: (node) =>
        toleratesNode(pod, node)
          ? undefined
          : unschedulableAndUnresolvable('node(s) had untolerated taint(s)'),
      score: (nodes) => {
        const counts = nodes.map(({ node }) => {
          const soft = node.spec?.taints?.filter(({ effect }) => effect === 'PreferNoSchedule');
          return soft?.filter((taint) => !isTolerated(taint, tolerations)).length ?? 0;
        });
        return normalize(counts).map((cost) => SCORE_MAX - cost);
      },
    };
  },
};
