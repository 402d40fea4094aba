// Draws every recorded frame of every figure, at each of its widths.
import { h } from 'preact';
import { render } from 'preact-render-to-string';
import { describe, expect, test } from 'vitest';
import { figures } from '../../../labs/demos/index.ts';
import type { FigureFrame, FigureRecording } from '../../../labs/host/protocol/figure.ts';
import { drawPanel, listWidths } from '../../../src/demos/draw/layouts.ts';
import { drawHop } from '../../../src/demos/draw/StepDrawing.tsx';
import TrafficDrawing from '../../../src/demos/draw/TrafficDrawing.tsx';
import { listStills } from '../../../src/demos/play/playback.ts';
import { CROSS, DOT_RADIUS } from '../../../src/diagram/dots.ts';
import type { Drawing } from '../../../src/diagram/shapes/shapes.ts';
import { listWires } from '../../../src/diagram/traffic/index.ts';
import { demoFigure } from '../../../src/figures/scenes/scenes.ts';
import { geometryFlaws } from '../diagram/geometry-flaws.ts';

const recordings = await Promise.all(
  figures.map(async ({ id }) => ({ id, recording: await demoFigure(id) })),
);

function draw(figure: FigureRecording, frame: FigureFrame, panel: number, width: number): Drawing {
  return frame.step ? drawHop(frame.step, width) : drawPanel(figure, frame, panel, width);
}

/** Each dot of a recording, with the frame that the page draws it in. */
function listDots({ clips }: FigureRecording) {
  return clips.flatMap((clip) => {
    const frames = listStills(clip).map(({ frame }) => frame);
    const frameAt = (ms: number): FigureFrame =>
      frames[clip.frames.findLastIndex(({ atMs }) => atMs <= ms)]!;
    return [
      ...clip.requests.map((request) => ({ request, frame: frameAt(request.atMs) })),
      ...clip.loop.map((request) => ({ request, frame: frames.at(-1)! })),
    ];
  });
}

/** The dots and crosses of one SVG's still layer. */
function readMarks(svg: string): { x: number; y: number; radius: number }[] {
  const layer = svg.slice(svg.indexOf('q-still-dots'));
  const read = (pattern: RegExp, radius: number) =>
    [...layer.matchAll(pattern)].map(([, x, y]) => ({ x: Number(x), y: Number(y), radius }));
  return [
    ...read(/cx="(.+?)" cy="(.+?)"/g, DOT_RADIUS),
    ...read(/translate\((\S+) (\S+?)\)/g, CROSS.radius),
  ];
}

// The Inside views have their own tests.
describe.each(recordings.filter(({ recording }) => recording.draws.type !== 'inside'))(
  'the figure $id',
  ({ recording }) => {
    const widths = listWidths(recording).map(([, width]) => width);
    const frames = recording.clips.flatMap(listStills).map(({ frame }) => frame);

    test('is drawn cleanly in every frame, and keeps its height', () => {
      const flaws = new Set<string>();
      for (const width of widths) {
        for (const panel of recording.panels.keys()) {
          const drawings = frames.map((frame) => draw(recording, frame, panel, width));
          for (const flaw of drawings.flatMap(geometryFlaws)) flaws.add(`${width}: ${flaw}`);
          // A figure's names are all ours, so none may be shortened.
          for (const { text } of drawings.flatMap(({ boxes }) => boxes.flatMap((box) => box.texts)))
            if (text.includes('…') && 'traffic' in recording.draws)
              flaws.add(`${width}: "${text}" is cut short`);
          const heights = new Set(drawings.map(({ height }) => height));
          if (heights.size > 1) flaws.add(`${width}: its heights are ${[...heights].join()}`);
        }
      }
      expect([...flaws]).toEqual([]);
    });

    if (recording.draws.type === 'trace') return;

    test('keeps its still dots apart, and shows a cross if a request failed', () => {
      const flaws = new Set<string>();
      for (const still of recording.clips.flatMap(listStills)) {
        const html = render(h(TrafficDrawing, { figure: recording, still }));
        const layers = html.split('<svg').slice(1).map(readMarks);
        for (const marks of layers) {
          for (const [at, { radius, x, y }] of marks.entries()) {
            const touches = (other: (typeof marks)[number]): boolean =>
              Math.hypot(other.x - x, other.y - y) < other.radius + radius;
            if (marks.slice(0, at).some(touches)) flaws.add(`two overlap at ${x}, ${y}`);
          }
        }
        if (still.requests.length > 0 && layers.flat().length === 0) flaws.add('nothing is drawn');
        if (still.requests.some(({ error }) => error) && !html.includes('class="q-cross"'))
          flaws.add('a failure has no cross');
      }
      expect([...flaws]).toEqual([]);
    });

    test('has a wire for each dot, which takes a failed one as far as it got', () => {
      const flaws = new Set<string>();
      const dots = listDots(recording);
      expect(dots.length).toBeGreaterThan(0);
      for (const width of widths) {
        for (const { frame, request } of dots) {
          const drawing = draw(recording, frame, request.panel, width);
          const drawn = new Set(drawing.routes.flatMap(({ from, to }) => [from, to]));
          for (const { error, hops } of [request, ...(request.followUps?.flat() ?? [])]) {
            const name = `${width}: ${hops.join(' → ')}`;
            const wires = listWires(drawing, hops);
            const last = hops.findLast((hop) => drawn.has(hop));
            const ends = drawing.routes.flatMap(({ from, points, to }) =>
              to === last ? [points.at(-1)!] : from === last ? [points[0]!] : [],
            );
            const end = wires.at(-1)?.at(-1);
            if (end === undefined) flaws.add(`${name} has no wire`);
            else if (error && !ends.some(([x, y]) => x === end.x && y === end.y))
              flaws.add(`${name} fails before ${last}`);
          }
        }
      }
      expect([...flaws]).toEqual([]);
    });
  },
);
