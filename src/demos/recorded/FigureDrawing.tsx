import type { FigureRecording, FigureRequest } from '../../../labs/host/protocol/figure.ts';
import Shapes from '../../diagram/render/Shapes.tsx';
import { pointAlong } from '../../diagram/ring/geometry.ts';
import type { Drawing } from '../../diagram/shapes/shapes.ts';
import { drawTraffic, listWires, TRAFFIC_WIDTHS } from '../../diagram/traffic/index.ts';
import type { TrafficDrawing } from '../../diagram/traffic/index.ts';
import { CROSS, DOT_RADIUS } from './dots.ts';
import type { Still } from './playback.ts';

interface Props {
  figure: Pick<FigureRecording, 'layout' | 'panels'>;
  still: Still;
  /** For print, which needs only the widest layout. */
  isWideOnly?: boolean;
}

/** Has no state, so the build can render it. dots.ts fills its two empty layers. */
export default function FigureDrawing({ figure, isWideOnly, still }: Props) {
  const widths = Object.entries(TRAFFIC_WIDTHS[figure.layout]).slice(isWideOnly ? -1 : 0);
  return (
    <div class="q-figure-panels">
      {figure.panels.flatMap(({ id, title = '' }, panel) =>
        widths.map(([name, width]) => {
          const drawing = drawTraffic(figure.layout, still.frame.panels[panel]!, title, width);
          const requests = still.requests.filter((request) => request.panel === panel);
          const cards = drawing.boxes.filter(({ kind }) => kind === 'card');
          const others = drawing.boxes.filter(({ kind }) => kind !== 'card');
          return (
            <svg
              key={`${id} ${name}`}
              class={`q-diagram is-${name}`}
              data-panel={id}
              viewBox={`0 0 ${width} ${drawing.height}`}
              role="img"
              aria-label={drawing.boxes.flatMap(({ label }) => label || []).join('. ')}
            >
              <Layer drawing={{ ...drawing, boxes: cards }} />
              <g class="q-dots" />
              <Layer drawing={{ ...drawing, boxes: others, lines: [] }} />
              <g class="q-crosses" />
              <StillDots drawing={drawing} requests={requests} />
            </svg>
          );
        }),
      )}
    </div>
  );
}

function Layer({ drawing }: { drawing: Drawing }) {
  return <Shapes drawing={drawing} highlight={[]} wrap={(_, drawn) => drawn} />;
}

/** Each request is near the end of its last wire, and the first is also leaving the client. */
function StillDots(props: { drawing: TrafficDrawing; requests: readonly FigureRequest[] }) {
  const { drawing, requests } = props;
  return (
    <g class="q-still-dots">
      {requests.map(({ error, hops }, at) => {
        const wires = listWires(drawing, hops);
        const end = wires.at(-1)!.at(-1)!;
        const isLeaving = (index: number): boolean => index === 0 && at === 0;
        const dots = wires.filter((_, index) => isLeaving(index) || (index > 0 && !error));
        return (
          <g key={at}>
            {dots.map((wire, index) => {
              const { x, y } = pointAlong(wire, wire === wires[0] ? 0.5 : 0.7 - 0.2 * at);
              return <circle key={index} class="q-dot" cx={x} cy={y} r={DOT_RADIUS} />;
            })}
            {error !== undefined && (
              <g class="q-cross" transform={`translate(${end.x} ${end.y})`}>
                <circle r={CROSS.radius} />
                <path d={CROSS.path} />
              </g>
            )}
          </g>
        );
      })}
    </g>
  );
}
