import type { MachineSnapshot } from '../../../labs/host/protocol/protocol.ts';
import { componentAppearance } from '../appearance/components.ts';
import { hostAppearance } from '../appearance/hosts.ts';
import type { ClusterIndex } from '../cluster-index.ts';
import { captionHeight, captionOf, drawHostCard } from '../host-card.ts';
import { drawBox } from '../shapes/boxes.ts';
import { PADDING, rowOf, type Rect } from '../shapes/geometry.ts';
import type { Box } from '../shapes/shapes.ts';

export interface EtcdHostLayout {
  readonly height: number;
  readonly member: Rect;
}

/** A host of an external etcd cluster. */
export function layOutEtcdHost(card: Rect, boxHeight: number): EtcdHostLayout {
  const top = captionHeight(card.width);
  return { height: top + boxHeight + PADDING - 1, member: rowOf(card, top, boxHeight) };
}

export function drawEtcdHost(
  index: ClusterIndex,
  host: MachineSnapshot,
  card: Rect,
  { member }: EtcdHostLayout,
): Box[] {
  const appearance = hostAppearance(index, host, { drawn: [] });
  const details =
    appearance.details.length > 0 ? appearance.details : [['external etcd', 'external']];
  return [
    ...drawHostCard(index, host, card, captionOf(card, 'top'), { ...appearance, details }),
    drawBox('component', member, componentAppearance(index, index.component(host.name, 'etcd'))),
  ];
}
