import { readFileSync } from 'node:fs';
import { parse } from 'node-html-parser';
import { expect, test } from 'vitest';
import type { FigureRecording } from '../../../labs/host/protocol/figure.ts';
import { dist, readPages } from '../../../scripts/build/built-site.mjs';
import { DemoStage } from '../../../src/present/demo-stage.ts';
import { groupBlocks, type BlockKind } from '../../../src/present/figure-groups.ts';
import { actionOf, type Focus } from '../../../src/present/key-actions.ts';
import { listScreens } from '../../../src/present/screens.ts';

const FOCUSES: readonly Focus[] = ['page', 'control', 'widget', 'prompt', 'field', 'program'];
const NO_MODIFIERS = { altKey: false, ctrlKey: false, metaKey: false, shiftKey: false };

const act = (key: string, focus: Focus, modifiers = {}): string =>
  actionOf({ ...NO_MODIFIERS, ...modifiers, key }, focus) ?? '-';

test.each([
  ['PageDown', 'forward forward forward forward forward forward'],
  ['PageUp', 'back back back back back back'],
  ['ArrowRight', 'forward forward - forward - -'],
  ['ArrowDown', 'forward forward - forward - -'],
  ['ArrowLeft', 'back back - back - -'],
  ['ArrowUp', 'back back - - - -'],
  [' ', 'forward - - - - -'],
  ['b', 'blank blank blank - - -'],
  ['.', 'blank blank blank - - -'],
  ['Escape', 'escape escape escape escape escape -'],
])('the key “%s” acts only where nothing else needs it', (key, actions) => {
  expect(FOCUSES.map((focus) => act(key, focus)).join(' ')).toBe(actions);
});

test('a clicker’s start button doesn’t reload, and the browser’s shortcuts still work', () => {
  const shifted = ['F5', ' ', 'PageUp'].map((key) => act(key, 'page', { shiftKey: true }));
  expect([act('F5', 'field'), ...shifted]).toEqual(['full-screen', 'full-screen', 'back', '-']);
  expect(act('F5', 'page', { ctrlKey: true })).toBe('-');
  expect(act('ArrowLeft', 'page', { altKey: true })).toBe('-');
});

// A letter is a paragraph, a digit a figure, and # a table or a listing.
test.each([
  ['ab1cd', 'ab1cd'],
  ['a1bc2d', 'a1b c2d'],
  ['a1b2c', 'a1b 2c'],
  ['a#1b', 'a# 1b'],
  ['a#b1c', 'a# b1c'],
  ['a1bc#d', 'a1b c#d'],
  ['1ab', '1ab'],
])('the section %s keeps its figures with their text', (section, screens) => {
  const kindOf = (block: string): BlockKind =>
    block === '#' ? 'wide' : /\d/.test(block) ? 'figure' : 'prose';
  const groups = groupBlocks([...section], kindOf);
  const texts = groups.map(({ after, before, figure }) => [...before, figure, ...after].join(''));
  expect(texts.join(' ')).toBe(screens);
});

test('every action of every presented demo gets a screen', () => {
  const demos = readPages()
    .filter(({ html }) => html.includes('data-present-link') && html.includes(' data-demo='))
    .flatMap(({ html }) => parse(html.replace(/<svg.*?<\/svg>/gs, '')).querySelectorAll('.q-demo'));
  expect(demos.length).toBeGreaterThan(30);
  for (const { attributes } of demos) {
    const recording = readFileSync(dist + attributes['data-recording']!, 'utf8');
    const { experiment } = JSON.parse(recording) as FigureRecording;
    const root = {
      dataset: { actions: attributes['data-actions'] },
      querySelector: () => ({ textContent: '' }),
    } as unknown as HTMLElement;
    const { goalTask, tasks } = new DemoStage(root, root);
    const screens = listScreens({ parts: [], tasks, explanation: 'why', explainedTask: goalTask });
    const run = screens.flatMap((one) => (one.kind === 'result' ? tasks[one.task]!.action : []));
    expect(run).toEqual(experiment.map(({ label }) => label.replaceAll('`', '')));
    expect(screens, attributes['id']).toContainEqual({ kind: 'text', text: 'why' });
  }
});
