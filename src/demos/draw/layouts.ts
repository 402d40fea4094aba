/* What a figure's frame looks like at each width. The build and the page both use this. */
import type { FigureFrame, FigureRecording } from '../../../labs/host/protocol/figure.ts';
import type { FigureRequest, TrafficView } from '../../../labs/host/protocol/figure.ts';
import { bottom, right } from '../../diagram/shapes/geometry.ts';
import { drawTraffic, type TrafficDrawing } from '../../diagram/traffic/index.ts';

export type Declared = Pick<FigureRecording, 'controls' | 'draws' | 'panels'>;

/** Everything that a figure shows when it isn't moving. */
export interface Still {
  readonly frame: FigureFrame;
  readonly requests: readonly Omit<FigureRequest, 'atMs'>[];
}

/** Each width, by the class that demo.css shows it for. Two panels stand side by side instead. */
export function listWidths({ panels }: Declared): [name: string, width: number][] {
  return Object.entries(panels.length > 1 ? { only: 318 } : { narrow: 326, wide: 620 });
}

export function drawPanel(
  { controls, draws, panels }: Declared,
  frame: FigureFrame,
  panel: number,
  width: number,
): TrafficDrawing {
  return drawTraffic({
    view: draws as TrafficView,
    frame: frame.panels[panel]!,
    controls: controls.map(({ id }) => id),
    title: panels[panel]!.title,
    width,
  });
}

/** Styles that have an inset for each layout. */
export interface ControlPlace {
  readonly button: string;
  /** The card of a switch's host or zone. */
  readonly host: string;
}

/**
 * Puts a control on its host or pod, unless it has no place. A layout never depends on health, so
 * the places hold for every frame.
 */
export function placeControl(
  figure: Declared,
  frame: FigureFrame,
  control: string,
): ControlPlace | undefined {
  if (frame.step) return undefined;
  const percent = (share: number): string => `${(100 * share).toFixed(2)}%`;
  let button = '';
  let host = '';
  for (const [name, width] of listWidths(figure)) {
    const { boxes, height, places } = drawPanel(figure, frame, 0, width);
    const [x, y] = places[control] ?? [];
    if (!x || !y) return undefined;
    button += `--${name}: ${percent(y / height)} ${percent(1 - x / width)} auto auto;`;

    const card = boxes.find(({ id, kind }) => id === control && kind === 'card');
    if (!card) continue;
    const insets = [
      card.y / height,
      1 - right(card) / width,
      1 - bottom(card) / height,
      card.x / width,
    ];
    host += `--${name}: ${insets.map(percent).join(' ')};`;
  }
  return { button, host };
}

/** The time of a panel's cluster. */
export function timeOf({ panels, step }: FigureFrame, panel = 0): number {
  return (step ?? panels[panel]!).atUs;
}
