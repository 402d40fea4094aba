import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { DemoStage } from '../../../src/present/demo-stage.ts';
import { Presentation } from '../../../src/present/presentation.ts';

const CLIP_MS = 8_000;
const MOMENT_MS = 200;

beforeEach(() => {
  vi.useFakeTimers();
  vi.stubGlobal('document', { documentElement: { removeAttribute: () => undefined } });
});
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

/** A figure with one action, which sets the attributes that a player does. */
function fakeFigure() {
  const actions = JSON.stringify([{ label: 'Crash it', steps: 0, meetsGoal: true }]);
  const dataset = { actions, moves: '0', state: 'open' };
  const figure = { dataset, isPaused: false, leftMs: 0 };
  setInterval(() => (figure.leftMs -= figure.isPaused ? 0 : 100), 100);
  const click = (tool: string): void => {
    figure.isPaused = tool === 'play' && !figure.isPaused;
    if (tool === 'play') return;
    dataset.moves = tool === 'action' ? '1' : '0';
    figure.leftMs = tool === 'action' ? CLIP_MS : 0;
  };
  const hasAttribute = (name: string): boolean =>
    name === 'data-moves' ||
    (name === 'data-settled' && figure.leftMs <= 0) ||
    (name === 'data-stopped' && figure.isPaused);
  const root = {
    dataset,
    hasAttribute,
    matches: (list: string) => list.split(', ').some((one) => hasAttribute(one.slice(1, -1))),
    querySelector: (selector: string) => ({
      textContent: '',
      click: () => click(selector.slice('[data-tool='.length, -1)),
    }),
    replaceChildren: () => undefined,
  } as unknown as HTMLElement;
  return { click, figure, root };
}

/** Returns a moment into the action. */
async function playDemo() {
  const { click, figure, root } = fakeFigure();
  const stage = new DemoStage(root, root);
  const parts = [{ text: [] }];
  const step = { title: '', parts, tasks: stage.tasks, explanation: [], stage };
  const show = new Presentation({ steps: [step], first: 0, turnTo: () => true }, () => [() => {}]);
  const press = async (key: 'forward' | 'back'): Promise<void> => {
    void show[key]();
    await vi.advanceTimersByTimeAsync(MOMENT_MS);
  };
  await press('forward');
  expect(show.running.value).toBeDefined();
  return { click, figure, press, show };
}

test.each(['playing', 'paused'])('Back interrupts a demo that’s %s', async (state) => {
  const { click, figure, press, show } = await playDemo();
  if (state === 'paused') click('play');
  await press('back');
  expect([show.pending.value, show.place.value.screen]).toEqual([0, 0]);
  expect(figure).toMatchObject({ dataset: { moves: '0' }, isPaused: false });

  await press('forward');
  expect(show.running.value, 'the next run isn’t cut short').toBeDefined();
});

test('Next plays a paused demo on to its result, however often it’s pressed', async () => {
  const { click, figure, press, show } = await playDemo();
  click('play');
  await Promise.all([press('forward'), press('forward')]);
  expect(figure.isPaused).toBe(false);
  await vi.advanceTimersByTimeAsync(CLIP_MS);
  expect([show.pending.value, show.place.value.screen]).toEqual([0, 1]);
});
