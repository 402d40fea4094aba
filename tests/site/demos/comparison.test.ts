// The recording of the comparison on /external/: its menu, and its sentence beside its picture.
import { h } from 'preact';
import { render } from 'preact-render-to-string';
import { expect, test } from 'vitest';
import type { FigureFrame } from '../../../labs/host/protocol/figure.ts';
import FigureTimes from '../../../src/demos/draw/FigureTimes.tsx';
import { listShortcuts, listStills, Playback } from '../../../src/demos/play/playback.ts';
import { demoFigure } from '../../../src/figures/scenes/scenes.ts';

const figure = await demoFigure('same-failures');
const clips = figure.clips.map((clip) => listStills(clip).map(({ frame }) => frame));
const labelOf = (move: number): string => figure.experiment[move]!.label;

test('the menu has every failure and health check interval, and no repair', async () => {
  expect(listShortcuts(figure).map(labelOf)).toEqual([
    'Stop one etcd member',
    'Stop a second member',
    'Switch off one node',
    'Switch off a second node',
    'Stop one API server',
    'Stop a second API server',
    'Stop a server, with 1 s checks',
    'Stop a server, with 5 s checks',
    'Stop a server, with 10 s checks',
    'Switch off the load balancer',
  ]);
  expect(listShortcuts(await demoFigure('stacked-or-external'))).toEqual([]);
});

test('a jump shows what the button would have reached', () => {
  const pressed = new Playback(figure);
  const jumped = new Playback(figure);
  for (const move of figure.experiment.keys()) {
    pressed.press();
    jumped.reset();
    jumped.jumpTo(move);
    expect([jumped.still, jumped.action]).toEqual([pressed.still, pressed.action]);
  }
});

test('each move changes the sentence at once', () => {
  const lagging = [...figure.experiment.keys()].filter(
    (move) => clips[move + 1]![0]!.text === clips[move]!.at(-1)!.text,
  );
  expect(lagging.map(labelOf)).toEqual([]);
});

test('a quorum that depends on a stopping member is explained, and only then', () => {
  const isBorrowed = ({ panels }: FigureFrame): boolean =>
    panels.every(
      ({ components, etcd }) =>
        etcd.available === etcd.needed &&
        components.some(({ name, problem }) => name === 'etcd' && problem === 'stopping'),
    );
  const frames = clips.flat();
  const explained = frames.map(({ text }) => text.includes('It votes until it exits'));
  expect(explained).toContain(true);
  expect(explained).toEqual(frames.map(isBorrowed));
});

test('a repair shows how long the recovery took, and a failure how long its errors lasted', () => {
  const timesAfter = (label: string): string => {
    const move = figure.experiment.findIndex((one) => one.label === label);
    return render(h(FigureTimes, { figure, frame: clips[move + 1]!.at(-1)! }));
  };
  expect(timesAfter('Start both members')).toMatch(/back after \d+ s.*back after \d+ s/);
  expect(timesAfter('Start both members')).not.toContain('data-failed="true"');
  expect(timesAfter('Stop one API server')).toMatch(/errors for \d+ s.*errors for \d+ s/);
});

test('no failure is called a recovery', () => {
  const texts = listShortcuts(figure).flatMap((move) => clips[move + 1]!.map(({ text }) => text));
  expect(texts.filter((text) => /recovering|Everything works/.test(text))).toEqual([]);
});
