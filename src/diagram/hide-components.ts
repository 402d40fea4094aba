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
  const isLineShown = ({ id, kind, target }: Line): boolean => {
    if (/^(?:watch|writes)-/.test(id)) return !names.includes('kube-proxy');
    if (kind === 'tunnel') return hasTunnel;
    if (target?.type !== 'connection') return true;
    return !names.includes(target.from.name) && !names.includes(target.to.name);
  };
  const { boxes, lines } = drawing;
  return { ...drawing, boxes: boxes.filter(isBoxShown), lines: lines.filter(isLineShown) };
}
