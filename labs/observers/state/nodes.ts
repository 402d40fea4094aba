import type { NodeInfo } from '../../cluster/scheduler/node-info.ts';
import type { NodeState } from './state-shape.ts';

export function nodeStates(infos: readonly NodeInfo[]): NodeState[] {
  return infos.map((info) => {
    const { spec = {}, status } = info.node;
    const conditions = (status?.conditions ?? [])
      .filter((condition) => condition.type && condition.status === 'True')
      .map(({ type }) => type);
    return {
      name: info.name,
      isReady: conditions.includes('Ready'),
      conditions: conditions.filter((type) => type !== 'Ready'),
      isCordoned: spec.unschedulable === true,
      taints: (spec.taints ?? []).map(
        ({ key, value, effect }) => `${key}${value ? `=${value}` : ''}:${effect}`,
      ),
      cpu: { requested: info.requested('cpu'), allocatable: info.allocatable('cpu') },
      // The scheduler counts every resource in thousandths.
      memory: {
        requested: info.requested('memory') / 1_000,
        allocatable: info.allocatable('memory') / 1_000,
      },
      ...(spec.podCIDR && { podCIDR: spec.podCIDR }),
    };
  });
}
