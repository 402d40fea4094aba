import type { FigureRequest } from '../../../labs/host/protocol/figure.ts';
import { CROSS, DOT_RADIUS } from '../../diagram/dots.ts';
import Shapes from '../../diagram/render/Shapes.tsx';
import type { Drawing } from '../../diagram/shapes/shapes.ts';
import { drawPanel, listWidths, type Declared, type Still } from './layouts.ts';
import { placeStillMarks } from './still-dots.ts';

export interface DrawingProps {
  figure: Declared;
  still: Still;
  /** For print, which needs only the widest layout. */
  isWideOnly?: boolean;
}

/** Has no state, so the build can render it. flights.ts fills its two empty layers. */
export default function TrafficDrawing({ figure, isWideOnly, still }: DrawingProps) {
  const widths = listWidths(figure).slice(isWideOnly ? -1 : 0);
  return (
    <div class="q-figure-panels">
      {figure.panels.flatMap(({ id }, panel) =>
        widths.map(([name, width]) => {
          const drawing = drawPanel(figure, still.frame, panel, width);
          const requests = still.requests.filter((request) => request.panel === panel);
          const cards = drawing.boxes.filter(({ kind }) => kind === 'card');
          const others = drawing.boxes.filter(({ kind }) => kind !== 'card');
          return (
            <svg
              key={`${id} ${name}`}
              class={`q-diagram is-${name}`}
              data-panel={id}
              viewBox={`0 0 ${width} ${drawing.height}`}
              style={{ aspectRatio: `${width} / ${drawing.height}` }}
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

export function classOfDot({ kind }: Pick<FigureRequest, 'kind'>): string {
  return kind === 'app' || kind === 'name' || kind === 'ip' ? 'is-app' : '';
}

function StillDots({ drawing, requests }: { drawing: Drawing; requests: Still['requests'] }) {
  const { crosses, dots } = placeStillMarks(drawing, requests);
  return (
    <g class="q-still-dots">
      {dots.map((dot, at) => (
        <circle key={at} class={`q-dot ${classOfDot(dot)}`} cx={dot.x} cy={dot.y} r={DOT_RADIUS} />
      ))}
      {crosses.map(({ x, y }) => (
        <g key={`${x} ${y}`} class="q-cross" transform={`translate(${x} ${y})`}>
          <circle r={CROSS.radius} />
          <path d={CROSS.path} />
        </g>
      ))}
    </g>
  );
}
