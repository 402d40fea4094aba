import type { PowerSwitch } from '../shapes/shapes.ts';

const TRACK_HEIGHT = 17;

export default function SwitchShape({ power }: { power: PowerSwitch }) {
  const { height, isOn, width, x, y } = power;
  const [middle, radius] = [y + height / 2, TRACK_HEIGHT / 2];
  return (
    <g class={isOn ? 'q-power is-on' : 'q-power'}>
      <rect class="q-hit" x={x} y={y} width={width} height={height} />
      <rect
        class="q-power-track"
        x={x}
        y={middle - radius}
        width={width}
        height={TRACK_HEIGHT}
        rx={radius}
      />
      <circle cx={isOn ? x + width - radius : x + radius} cy={middle} r={radius - 2} />
    </g>
  );
}
