import { hostPortsOf, isHostPortTaken } from '../../api/index.ts';
import { unschedulable, type Plugin } from '../plugin.ts';

/** Two pods on a node can't use the same host port. Source: plugins/nodeports */
export const nodePorts: Plugin = {
  name: 'NodePorts',
  weight: 0,
  wakes: ['node-added', 'pod-deleted'],
  judge: ({ pod }) => {
    const wanted = hostPortsOf(pod);
    if (wanted.length === 0) return {};
    return {
      filter: ({ pods }) => {
        if (!wanted.some((port) => isHostPortTaken(port, [...pods]))) return undefined;
        return unschedulable("node(s) didn't have free ports for the requested pod ports");
      },
    };
  },
};
