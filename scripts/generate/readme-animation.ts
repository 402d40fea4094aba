// Redraws the README's animation, docs/quorum-loss.svg, from the recording of the front page's
// demo: `npx node scripts/generate/readme-animation.ts`. It needs no build.
import { writeFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { render } from 'preact-render-to-string';
import { runnerImport } from 'vite';
import type { FigureFrame, FigureRecording } from '../../labs/host/protocol/figure.ts';
import { drawPanel } from '../../src/demos/draw/layouts.ts';
import { findGoalClip, FLIGHT_MS, Playback, type Launch } from '../../src/demos/play/playback.ts';
import { CROSS, DOT_RADIUS } from '../../src/diagram/dots.ts';
import { escapeXml, formatElement } from '../../src/diagram/export/markup.ts';
import type * as Standalone from '../../src/diagram/export/standalone.ts';
import type * as ShapesModule from '../../src/diagram/render/Shapes.tsx';
import { lengthOf, type Route } from '../../src/diagram/ring/geometry.ts';
import { textWidth } from '../../src/diagram/shapes/text.ts';
import { joinWires, listWires, stopShort } from '../../src/diagram/traffic/index.ts';
import { demoFigure, FRONT_PAGE_DEMO } from '../../src/figures/scenes/scenes.ts';

export const ANIMATION_FILE = 'docs/quorum-loss.svg';
const NOTE = '<!-- `npx node scripts/generate/readme-animation.ts` writes this file. -->';

const TITLE = 'A cluster loses two of its three control-plane nodes, and its shop keeps serving';
const DRAWING_WIDTH = 620;
const SCALE = 1.25;
const PADDING = 14;
const BAR_HEIGHT = 48;
const BUTTON = { width: 196, height: 32 };
/** A frame that's shorter than this would only flicker, so it's left out. */
const TICK_MS = 500;
/** The time to read a result, before the next press. */
const REST_MS = 3_000;
/** A slow clip is cut short, because its sentence was readable on the way. */
const CLIP_MS_MAX = 10_000;
const PRESS_MS = 400;
const CROSS_MS = 900;
const PIXELS_PER_MS_MIN = 0.1;

// Node can't load JSX or stylesheets, so these two go through Vite.
const { module: standalone } = await runnerImport<typeof Standalone>(
  './src/diagram/export/standalone.ts',
);
const { module: shapes } = await runnerImport<typeof ShapesModule>(
  './src/diagram/render/Shapes.tsx',
);

type Flattened = ReturnType<typeof Standalone.flattenSvg>;
type Theme = Flattened['theme'];

/** What a reader would see who pressed the button after each result. */
interface Viewing {
  readonly ticks: { frame: FigureFrame; action: string; isGoal: boolean }[];
  readonly launches: (Launch & { startMs: number })[];
  readonly pressesMs: number[];
}

/** One part of the file, and the rules that animate it. */
interface Layer {
  readonly markup: string[];
  readonly rules: string[];
}

function watch(figure: FigureRecording): Viewing {
  const playback = new Playback(figure);
  const goalClip = findGoalClip(figure);
  const viewing: Viewing = { ticks: [], launches: [], pressesMs: [] };
  for (const [at, { durationMs }] of figure.clips.entries()) {
    if (at > 0) {
      viewing.pressesMs.push(viewing.ticks.length * TICK_MS);
      playback.press();
    }
    const lengthMs = Math.min(durationMs + REST_MS, CLIP_MS_MAX);
    for (let ms = 0; ms < lengthMs; ms += TICK_MS) {
      const nowMs = viewing.ticks.length * TICK_MS;
      for (const launch of playback.advance(ms === 0 ? 0 : TICK_MS)) {
        // A dot that's already in flight at a press would start before it, in the previous state.
        if (launch.lateMs <= ms)
          viewing.launches.push({ ...launch, startMs: nowMs - launch.lateMs });
      }
      const action = (playback.nextMove ?? figure.experiment[0]!).label;
      viewing.ticks.push({ frame: playback.still.frame, action, isGoal: at === goalClip });
    }
  }
  return viewing;
}

/** As in a downloaded figure, styles become attributes, so frames have no ids or rules to clash. */
function flatten(figure: FigureRecording, frame: FigureFrame): Flattened {
  const drawing = drawPanel(figure, frame, 0, DRAWING_WIDTH);
  const content = render(shapes.default({ drawing, highlight: [], wrap: (_, drawn) => drawn }));
  const viewBox = `0 0 ${DRAWING_WIDTH} ${drawing.height}`;
  return standalone.flattenSvg(formatElement('svg', { class: 'q-diagram', viewBox }, content));
}

function placeButton({ area }: Flattened): Record<'height' | 'rx' | 'width' | 'x' | 'y', number> {
  const y = area.height + BAR_HEIGHT - BUTTON.height;
  return { ...BUTTON, x: DRAWING_WIDTH - BUTTON.width, y, rx: 6 };
}

/** The sentence has its point on one line, and the rest on another. */
function formatBar(drawn: Flattened, sentence: string, action: string): string {
  const [, point = '', rest = ''] = /^\*\*(.*?\*\*,?) ?(.*)/.exec(sentence) ?? [];
  const button = placeButton(drawn);
  const bold = { fill: drawn.theme['--q-ink'], 'font-size': 13, 'font-weight': 700 };
  const soft = { fill: drawn.theme['--q-ink-soft'], 'font-size': 12 };
  // The viewer's font may be wider than the site's.
  const fit = { textLength: textWidth(action, 'name'), lengthAdjust: 'spacingAndGlyphs' };
  const center = { x: button.x + button.width / 2, y: button.y + 20, 'text-anchor': 'middle' };
  return [
    formatElement('text', { y: button.y + 12, ...bold }, escapeXml(point.replace('**', ''))),
    formatElement('text', { y: button.y + 29, ...soft }, escapeXml(rest)),
    formatElement('rect', { ...button, fill: drawn.theme['--q-lead'] }),
    formatElement('text', { ...center, ...fit, ...bold, 'font-size': 12 }, escapeXml(action)),
  ].join('');
}

function formatShare(ms: number, { ticks }: Viewing): string {
  return `${Number(((100 * ms) / (ticks.length * TICK_MS)).toFixed(3))}%`;
}

/**
 * Each different picture is drawn once. Without the animation, only the demo's goal is visible.
 * @param shown the picture at each tick
 */
function drawFrames(name: string, shown: readonly string[], viewing: Viewing): Layer {
  const layer: Layer = { markup: [], rules: [] };
  for (const [index, picture] of [...new Set(shown)].entries()) {
    const id = `${name}-${index}`;
    const changes = shown.flatMap((current, at) => {
      const isVisible = current === picture;
      if (at > 0 && isVisible === (shown[at - 1] === picture)) return [];
      return `${formatShare(at * TICK_MS, viewing)}{opacity:${Number(isVisible)}}`;
    });
    layer.rules.push(`@keyframes ${id}{${changes.join('')}}#${id}{animation-name:${id}}`);
    const opacity = Number(picture === shown[viewing.ticks.findLastIndex(({ isGoal }) => isGoal)]);
    layer.markup.push(formatElement('g', { id, class: 'frame', opacity }, picture));
  }
  return layer;
}

function formatFlight(route: Route, durationMs: number, viewing: Viewing): string {
  const stops = route.map(({ x, y }, at) => {
    const ms = (durationMs * lengthOf(route.slice(0, at + 1))) / lengthOf(route);
    return `${formatShare(ms, viewing)}{opacity:1;transform:translate(${x}px,${y}px)}`;
  });
  return `${stops.join('')}${formatShare(durationMs + 1, viewing)},to{opacity:0}`;
}

/** The dots on one route share their keyframes, and differ only in their delay. */
function drawDots(figure: FigureRecording, viewing: Viewing, theme: Theme): Layer {
  const flights = new Map<string, string>();
  const markup = viewing.launches.flatMap(({ frame, request, startMs }) => {
    const whole = joinWires(listWires(drawPanel(figure, frame, 0, DRAWING_WIDTH), request.hops));
    if (whole.length === 0) return [];

    const route = request.error === undefined ? whole : stopShort(whole);
    const durationMs = Math.min(FLIGHT_MS, lengthOf(route) / PIXELS_PER_MS_MIN);
    const flight = formatFlight(route, durationMs, viewing);
    if (!flights.has(flight)) flights.set(flight, `route-${flights.size}`);
    const fill = theme[request.kind === 'app' ? '--q-msg-client' : '--q-accent'];
    const attributes = { class: `dot ${flights.get(flight)}`, r: DOT_RADIUS, fill };
    const dot = formatElement('circle', { ...attributes, style: formatDelay(startMs, viewing) });
    if (request.error === undefined) return dot;

    const { x, y } = route.at(-1)!;
    const style = formatDelay(startMs + durationMs, viewing);
    const cross =
      formatElement('circle', { r: CROSS.radius, fill: theme['--q-bad'] }) +
      formatElement('path', { d: CROSS.path, stroke: theme['--q-ground'], 'stroke-width': 1.8 });
    return (
      dot + formatElement('g', { class: 'cross', transform: `translate(${x} ${y})`, style }, cross)
    );
  });
  const rules = [...flights].map(
    ([flight, name]) => `@keyframes ${name}{${flight}}.${name}{animation-name:${name}}`,
  );
  return { markup, rules: [...rules, formatFlash('cross', CROSS_MS, viewing)] };
}

function drawPresses(drawn: Flattened, viewing: Viewing): Layer {
  const shade = { ...placeButton(drawn), class: 'press', 'fill-opacity': 0.25 };
  const markup = viewing.pressesMs.map((ms) =>
    formatElement('rect', { ...shade, style: formatDelay(ms - PRESS_MS, viewing) }),
  );
  return { markup, rules: [formatFlash('press', PRESS_MS, viewing)] };
}

function formatFlash(name: string, ms: number, viewing: Viewing): string {
  const stops = `0%{opacity:1}${formatShare(ms, viewing)}{opacity:0}`;
  return `@keyframes ${name}{${stops}}.${name}{animation-name:${name}}`;
}

/** It's negative, so that the first round looks like every other. */
function formatDelay(startMs: number, { ticks }: Viewing): string {
  return `animation-delay:${Math.round(startMs - ticks.length * TICK_MS)}ms`;
}

function formatStyle(layers: readonly Layer[], { ticks }: Viewing): string {
  return [
    '.dot,.cross,.press{opacity:0}',
    '@media (prefers-reduced-motion:no-preference){',
    `.frame,.dot,.cross,.press{animation:${ticks.length * TICK_MS}ms step-end infinite}`,
    '.dot{animation-timing-function:linear}',
    ...layers.flatMap(({ rules }) => rules),
    '}',
  ].join('\n');
}

export async function drawAnimation(): Promise<string> {
  const figure = await demoFigure(FRONT_PAGE_DEMO);
  const viewing = watch(figure);
  const first = flatten(figure, viewing.ticks[0]!.frame);
  const { area, theme } = first;
  const pictures = viewing.ticks.map(({ frame }) => flatten(figure, frame).shapes);
  const bars = viewing.ticks.map(({ action, frame }) => formatBar(first, frame.text, action));
  const layers = [
    drawFrames('picture', pictures, viewing),
    drawFrames('bar', bars, viewing),
    drawDots(figure, viewing, theme),
    drawPresses(first, viewing),
  ];

  const width = DRAWING_WIDTH + 2 * PADDING;
  const height = area.height + BAR_HEIGHT + 2 * PADDING;
  const card = { x: 0.5, y: 0.5, width: width - 1, height: height - 1, rx: 10 };
  const colors = { fill: theme['--q-ground'], stroke: theme['--q-panel-edge'] };
  const header = {
    xmlns: 'http://www.w3.org/2000/svg',
    viewBox: `0 0 ${width} ${height}`,
    width: Math.round(width * SCALE),
    height: Math.round(height * SCALE),
    role: 'img',
    'font-family': standalone.SYSTEM_FONTS,
  };
  const drawing = layers.flatMap(({ markup }) => markup).join('\n');
  const content = [
    formatElement('title', {}, TITLE),
    formatElement('style', {}, formatStyle(layers, viewing)),
    formatElement('rect', { ...card, ...colors }),
    formatElement('g', { transform: `translate(${PADDING} ${PADDING})` }, drawing),
  ];
  return `${NOTE}\n${formatElement('svg', header, content.join('\n'))}\n`;
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? '').href) {
  writeFileSync(ANIMATION_FILE, await drawAnimation());
}
