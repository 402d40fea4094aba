/*
 * Hides the components that Essentials hasn't introduced yet, drawing each as an empty box that
 * says when it will be filled in. Two special names can be hidden too: `tunnel` for the API
 * server's lines to the kubelets, and `coredns` for the cluster's DNS Service.
 */
import type { ClusterState } from '../../labs/host/protocol/protocol.ts';
import type { StepText } from '../../labs/lessons/kit/definition/steps.ts';
import { isClusterDns } from './network/services.ts';
import type { Box, Drawing, Line } from './shapes/shapes.ts';

const LINE_HEIGHT = 14;

/** Blanks out the named components, except any that is the cause of a failure. */
export function hideComponents(
  drawing: Drawing,
  names: readonly string[],
  steps: readonly Pick<StepText, 'hides'>[] = [],
): Drawing {
  const rest = omitComponents(drawing, names);
  const hidden = drawing.boxes.filter((box) => box.target && !rest.boxes.includes(box));
  const blanks = hidden.map((box) => {
    const name = box.id.split('/').at(-1)!;
    const at = steps.findIndex(({ hides }) => !hides?.includes(name));
    return blank(box, at < 0 ? 'later' : `step ${at + 1}`);
  });
  return { ...rest, boxes: [...rest.boxes, ...blanks] };
}

/**
 * Removes a hidden DNS Service before drawing, so the Network view can use its space for others.
 */
export function hideServices(cluster: ClusterState, names: readonly string[]): ClusterState {
  if (!names.includes('coredns')) return cluster;
  return { ...cluster, services: cluster.services.filter((one) => !isClusterDns(one)) };
}

function omitComponents(drawing: Drawing, names: readonly string[]): Drawing {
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
  const { boxes, lines } = drawing;
  return { ...drawing, boxes: boxes.filter(isBoxShown), lines: lines.filter(isLineShown) };
}

function blank({ height, id, width, x, y }: Box, text: string): Box {
  const line = { x, y: y + (height - LINE_HEIGHT) / 2, width, height: LINE_HEIGHT };
  const texts = [{ ...line, text, style: 'name', anchor: 'middle' } as const];
  return {
    x,
    y,
    width,
    height,
    id: `blank/${id}`,
    kind: 'plain',
    tone: 'absent',
    texts,
    label: '',
  };
}
