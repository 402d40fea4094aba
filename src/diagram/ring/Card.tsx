import { iconPath, type IconName } from '../icons.ts';
import { BADGE_PADDING_PX, layOutCard, placeSwitch, type CardLabel } from './card-layout.ts';
import { centreOf, grow, type Rect } from './geometry.ts';
import { WORKSTATION } from './layout.ts';
import type { HostView } from './ring-state.ts';

interface Props {
  host: HostView;
  place: Rect;
  isHighlighted?: boolean;
  /** Whether the reader is pointing at its name in the text. */
  isPointed?: boolean;
  /** Figures have no switches, since they couldn't be used. */
  hasSwitch?: boolean;
}

export default function Card({ host, place, isHighlighted, isPointed, hasSwitch }: Props) {
  const { icon, labels, member } = layOutCard(host, place);
  const isCause = !host.isOff && (host.tone === 'fault' || host.problem !== undefined);
  const cause = isCause ? ' is-cause' : '';
  const program = host.name === WORKSTATION ? 'kubectl' : 'etcd';
  return (
    <g class={`q-ring-card is-${host.isOff ? 'off' : host.tone}`}>
      {isHighlighted && <rect class="q-ring-halo" {...place} rx="10" />}
      <rect class={`q-ring-host${member ? '' : cause}`} {...place} rx="10" />
      <Icon name={member ? 'host' : program} place={icon} />
      {member && (
        <g class={`q-ring-member${cause}`}>
          <rect class={`q-ring-box${cause}`} {...member.box} rx="7" />
          <rect class="q-ring-tile" {...member.tile} rx="6" />
          <Icon name={program} place={grow(member.tile, -5)} />
        </g>
      )}
      {labels.map((label) => (
        <Label key={label.kind} {...label} />
      ))}
      {hasSwitch && <Switch isOn={!host.isOff} card={place} />}
      {isPointed && <rect class="q-pointed" {...grow(place, 2.5)} rx="12" />}
    </g>
  );
}

function Icon({ name, place: { x, y, width } }: { name: IconName; place: Rect }) {
  const transform = `translate(${x} ${y}) scale(${(width / 24).toFixed(3)})`;
  return <path class="q-ring-icon" d={iconPath(name)} transform={transform} />;
}

function Label({ kind, text, ...place }: CardLabel) {
  const isBadge = kind === 'badge';
  return (
    <>
      {isBadge && <rect class="q-ring-badge" {...place} rx="4" />}
      <text
        class={`is-${kind}`}
        x={place.x + (isBadge ? place.width / 2 : 0)}
        y={place.y + 12}
        data-width={place.width - (isBadge ? 2 * BADGE_PADDING_PX : 0)}
      >
        {text}
      </text>
    </>
  );
}

function Switch({ isOn, card }: { isOn: boolean; card: Rect }) {
  const track = grow(placeSwitch(card), -2);
  const { x, y } = centreOf(track);
  return (
    <g class={`q-ring-switch${isOn ? ' is-on' : ''}`}>
      <rect {...track} rx="10" />
      <circle cx={x + (isOn ? 7 : -7)} cy={y} r="7.5" />
    </g>
  );
}
