import type { MachineSnapshot } from '../../../labs/host/protocol/protocol.ts';
import { componentAppearance } from '../appearance/components.ts';
import { hostAppearance } from '../appearance/hosts.ts';
import type { ClusterIndex } from '../cluster-index.ts';
import { captionHeight, captionOf, drawHostCard, sideCaption } from '../host-card.ts';
import { drawBox, type Appearance } from '../shapes/boxes.ts';
import { PADDING, rect, rowOf, type Rect } from '../shapes/geometry.ts';
import type { Box } from '../shapes/shapes.ts';
import type { Spacing } from './spacing.ts';

const CAPTION_WIDTH = 92;
const ZONE_CAPTION_WIDTH = 124;
const INSET = 3;

export interface EtcdHostLayout {
  readonly height: number;
  readonly member: Rect;
}

/** A host of an external etcd cluster. A wide one has its caption beside the member. */
export function layOutEtcdHost(card: Rect, { box }: Spacing, hasZone: boolean): EtcdHostLayout {
  if (card.width < 180) {
    const top = captionHeight(card.width);
    return { height: top + box + PADDING, member: rowOf(card, top, box) };
  }
  const left = hasZone
    ? Math.min(ZONE_CAPTION_WIDTH, Math.round(card.width / 2))
    : Math.min(CAPTION_WIDTH, Math.round(card.width * 0.38));
  const member = rect(card.x + left, card.y + INSET, card.width - left - INSET, box);
  return { height: box + 2 * INSET, member };
}

export function drawEtcdHost(
  index: ClusterIndex,
  host: MachineSnapshot,
  card: Rect,
  { member }: EtcdHostLayout,
): Box[] {
  const appearance = hostAppearance(index, host, { drawn: [] });
  const left = member.x - card.x;
  const caption = left > PADDING ? sideCaption(card, left - 10) : captionOf(card, 'top');
  const details =
    appearance.details.length > 0 ? appearance.details : [['external etcd', 'external']];
  const etcd = componentAppearance(index, index.component(host.name, 'etcd'));
  // etcd's box covers most of this card, so the box itself must show that the host is off.
  const off: Appearance = {
    ...etcd,
    tone: 'fault',
    icon: 'cross',
    details: [['host powered off', 'powered off', 'off']],
  };
  return [
    ...drawHostCard(index, host, card, caption, { ...appearance, details }),
    drawBox('component', member, host.isOn ? etcd : off),
  ];
}
