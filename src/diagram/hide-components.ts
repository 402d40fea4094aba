/*
 * Leaves out the components that a lab hasn't introduced yet. Two special names can be hidden too:
 * `tunnel` for the API server's lines to the kubelets, and `coredns` for the cluster's DNS Service.
 */
import type { ClusterState } from '../../labs/host/protocol/protocol.ts';
import { isClusterDns } from './network/services.ts';
import type { Box, Drawing, Line } from './shapes/shapes.ts';

/**
 * Removes a hidden DNS Service before drawing, so the Network view can use its space for others.
 */
export function hideServices(cluster: ClusterState, names: readonly string[]): ClusterState {
  if (!names.includes('coredns')) return cluster;
  return { ...cluster, services: cluster.services.filter((one) => !isClusterDns(one)) };
}

/** Keeps any that is the cause of a failure. */
export function hideComponents(drawing: Drawing, names: readonly string[]): Drawing {
  const hasTunnel = !names.includes('tunnel') && !names.includes('kubelet');
  const isBoxShown = ({ id, kind, target, tone }: Box): boolean => {
    if (kind === 'note' && id.includes('tunnel')) return hasTunnel;
    return target?.type !== 'component' || !names.includes(target.name) || tone === 'fault';
  };
  const isLineShown = ({ kind, target }: Line): boolean => {
    if (kind === 'tunnel') return hasTunnel;
    if (target?.type !== 'connection') return true;
    return !names.includes(target.from.name) && !names.includes(target.to.name);
  };
  const boxes = drawing.boxes.filter(isBoxShown);
  const lines = drawing.lines.filter(isLineShown);
  return {
    ...drawing,
    boxes,
    lines: lines.flatMap((line) => passThroughProxy(line, lines, boxes)),
  };
}

/** In the Network view, the arrows into and out of a hidden kube-proxy become one. */
function passThroughProxy(line: Line, lines: readonly Line[], boxes: readonly Box[]): Line[] {
  const [, part, host] = /^(watch|writes)-(.*)/.exec(line.id) ?? [];
  if (!part || boxes.some(({ id }) => id === `component/${host}/kube-proxy`)) return [line];
  const end = lines.find(({ id }) => id === `writes-${host}`)?.points.at(-1);
  return part === 'watch' && end ? [{ ...line, points: [...line.points.slice(0, -1), end] }] : [];
}
