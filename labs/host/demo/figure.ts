/* Plays a demo as fast as possible, for its figures and its tests. Modules must be preloaded. */
import { runPreloaded, SECOND } from '../../cluster/kernel/index.ts';
import { figures, findDemo } from '../../demos/index.ts';
import { parts } from '../parts.ts';
import type { DemoFigure } from '../protocol/demo.ts';
import type { FigureRecording } from '../protocol/figure.ts';
import { DemoRun, TICK_US } from './index.ts';
import { recordFigure } from './record-figure.ts';

/** How long a reader is assumed to watch an outcome. */
const WATCH_US = 15 * SECOND;

/** Throws for an unknown demo. */
export function openDemo(id: string): Promise<DemoRun> {
  return DemoRun.open(findDemo(id), parts);
}

/** Uses each control, and lets every wait that follows it pass. */
export function playControls(run: DemoRun, ...ids: readonly string[]): void {
  for (const id of ids) {
    runPreloaded(run.use(id));
    for (let calmUs = 0; run.speed > 0 && calmUs < WATCH_US;) {
      runPreloaded(run.tick());
      calmUs = run.speed !== 1 ? 0 : calmUs + TICK_US;
    }
  }
}

export async function playFigure(id: string): Promise<DemoFigure | FigureRecording> {
  const figure = figures.find((known) => known.id === id);
  if (figure) return recordFigure(figure);

  const run = await openDemo(id);
  const { cluster, draws, goal, solution } = run.demo;
  const controls = run.demo.controls.map((one) => ({
    id: one.id,
    label: one.label,
    ...('off' in one && { isOn: !one.startsOff }),
  }));
  const start = structuredClone({ first: run.takeFrame(), run: run.record });
  playControls(run, ...solution);
  return { cluster, controls, draws, goal, solution, ...start, outcome: run.takeFrame() };
}
