import type { RequestState } from '../../../labs/host/protocol/protocol.ts';
import type { PodGroup } from '../appearance/pods.ts';
import type { ClusterIndex } from '../cluster-index.ts';
import { drawPods, podSlots } from '../pod-grid.ts';
import type { Appearance } from '../shapes/appearance.ts';
import { drawBox } from '../shapes/boxes.ts';
import type { Rect } from '../shapes/geometry.ts';
import type { Box } from '../shapes/shapes.ts';

const MIN_WIDTH = 80;

/** A box that requests can end at. */
export interface Backend {
  readonly box: Box;
  readonly addresses: readonly string[];
}

/** Draws the pods on `nodes`, plus a placeholder if a recent request went to a deleted pod. */
export function drawBackends(
  index: ClusterIndex,
  nodes: readonly string[],
  area: Rect,
  requests: readonly RequestState[],
): Backend[] {
  const pods = nodes.flatMap((node) => index.podsOn(node));
  const slots = podSlots(area, pods.length + 1, { minWidth: MIN_WIDTH });
  const lost = latestRequests(requests).findLast(
    ({ result, target }) =>
      result !== 'ok' &&
      nodes.some((node) => isInPodRange(index, node, target)) &&
      !index.state.pods.some(({ ip }) => ip === target),
  )?.target;
  const reserved = lost !== undefined && (slots.length > 1 || pods.length === 0) ? 1 : 0;
  const backends = drawPods(index, pods, area, { minWidth: MIN_WIDTH, reserved, restyle }).map(
    ({ box, pods: members }): Backend => ({
      box,
      addresses: members.flatMap(({ ip }) => ip ?? []),
    }),
  );
  if (lost === undefined || reserved === 0) return backends;
  const appearance: Appearance = {
    name: [lost],
    details: [['no such pod', 'gone']],
    tone: 'gone',
  };
  return [
    ...backends,
    { box: drawBox('pod', slots[backends.length]!, appearance), addresses: [lost] },
  ];
}

/** The last lookup and the last request of each host. */
export function latestRequests(requests: readonly RequestState[]): RequestState[] {
  const latest = new Map(requests.map((request) => [`${request.host} ${request.kind}`, request]));
  // Hide a request that is older than the host's last lookup. If that lookup failed, the old
  // request would look as if it had just succeeded.
  return [...latest.values()]
    .filter(
      ({ host, id, kind }) => kind === 'lookup' || (latest.get(`${host} lookup`)?.id ?? 0) < id,
    )
    .sort((a, b) => a.id - b.id);
}

/** Whether an IP is in a node's pod CIDR, which is assumed to be a /24. */
function isInPodRange(index: ClusterIndex, node: string, ip: string | undefined): boolean {
  const prefix = index.node(node)?.podCIDR?.replace(/\d+\/\d+$/, '');
  return prefix !== undefined && ip?.startsWith(prefix) === true;
}

/** In this view, a healthy pod's IP address matters more than its status. */
function restyle({ appearance, pods }: PodGroup): Appearance {
  const ip = pods.length === 1 ? pods[0]!.ip : undefined;
  if (ip === undefined) return appearance;
  const [status = []] = appearance.details;
  return { ...appearance, details: appearance.tone === 'good' ? [[ip]] : [status, [ip]] };
}
