/* Downloads a page's recordings, and passes on the reader's choices. No simulator is involved. */
import type { FigureRecording } from '../../../labs/host/protocol/figure.ts';
import { load } from '../../ui/loading/report.ts';
import type { Choice } from '../prepare-demos.ts';
import { RecordedFigure } from './recorded-figure.ts';

/** A figure's one promise keeps its clicks in order. It's undefined if the download failed. */
const figures = new Map<HTMLElement, Promise<RecordedFigure | undefined>>();
/** One setting for the whole page. */
let isPaused = false;

export function openDemo(root: HTMLElement, choice?: Choice): void {
  if (!figures.has(root)) figures.set(root, open(root));
  void figures.get(root)!.then((figure) => figure && choice && choose(figure, choice));
}

async function open(root: HTMLElement): Promise<RecordedFigure | undefined> {
  const recording = await load('The figure', download(root.dataset['recording']!));
  if (recording) return new RecordedFigure(root, recording, () => isPaused);
  root.dataset['state'] = 'failed';
  return undefined;
}

async function download(url: string): Promise<FigureRecording> {
  const response = await fetch(url);
  if (!response.ok) throw new Error(`${response.url} answered with HTTP ${response.status}.`);
  return (await response.json()) as FigureRecording;
}

function choose(figure: RecordedFigure, choice: Choice): void {
  // A reader who acts wants to see what happens.
  isPaused = 'tool' in choice && choice.tool === 'play' && !isPaused;
  if ('control' in choice) figure.press();
  else if (choice.tool === 'reset') figure.reset();
  for (const other of figures.values()) void other.then((opened) => opened?.update());
}
