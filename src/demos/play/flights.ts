/* Turns a request into moving dots: its own, and then one for each message that it led to. */
import type { Path } from '../../../labs/host/protocol/figure.ts';
import { launchDot } from '../../diagram/dots.ts';
import { lengthOf } from '../../diagram/ring/geometry.ts';
import { joinWires, listWires, stopShort } from '../../diagram/traffic/index.ts';
import { isRendered } from '../../ui/is-rendered.ts';
import { drawPanel, type Declared } from '../draw/layouts.ts';
import { classOfDot } from '../draw/TrafficDrawing.tsx';
import { FLIGHT_MS, type Launch } from './playback.ts';

/** A dot on a short route is no slower than this, so that it doesn't bunch up with the next. */
const PIXELS_PER_MS_MIN = 0.1;
/** For a dot that something else has to wait for. */
const RELAY_MS = 1_100;

export function launch(stage: Element, figure: Declared, { frame, lateMs, request }: Launch): void {
  const { followUps = [], kind, panel } = request;
  const layouts = stage.querySelectorAll<SVGSVGElement>(
    `[data-panel="${figure.panels[panel]!.id}"]`,
  );
  const svg = [...layouts].find(isRendered);
  if (svg === undefined) return;

  const drawing = drawPanel(figure, frame, panel, svg.viewBox.baseVal.width);
  const isRelay = kind === 'pods' || followUps.length > 0;
  let delayMs = -lateMs;
  const fly = ({ error, hops }: Path): number => {
    const whole = joinWires(listWires(drawing, hops));
    if (whole.length === 0) return 0;
    const route = error === undefined ? whole : stopShort(whole);
    const durationMs = isRelay
      ? Math.min(RELAY_MS, 400 + 2 * lengthOf(route))
      : Math.min(FLIGHT_MS, lengthOf(route) / PIXELS_PER_MS_MIN);
    const isAnswer = hops.at(-1) === 'you';
    const className = isAnswer ? 'is-answer' : classOfDot(request);
    launchDot(svg, route, { durationMs, delayMs, className, isFailed: error !== undefined });
    return durationMs;
  };
  for (const paths of [[request], ...followUps]) delayMs += Math.max(...paths.map(fly));
}

/** @param rate a share of the normal speed, or 0 to stop */
export function setDotsRate(stage: Element, rate: number): void {
  for (const dot of stage.querySelectorAll('.q-dots > *, .q-crosses > *')) {
    for (const animation of dot.getAnimations()) {
      if (rate === 0) {
        animation.pause();
        continue;
      }
      if (animation.playbackRate !== rate) animation.playbackRate = rate;
      if (animation.playState === 'paused') animation.play();
    }
  }
}
