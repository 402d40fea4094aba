import { afterEach, expect, test, vi } from 'vitest';
import { PressFilter, type Press } from '../../../src/site/press-filter.ts';

const click: Press = { actsOnce: true, atMs: 0, count: 1, isTouch: false, x: 0, y: 0 };
const tap = { ...click, isTouch: true };

afterEach(() => void vi.unstubAllGlobals());

test.each<[string, Press[], number]>([
  ['a slow double click', [click, { ...click, atMs: 700, count: 2 }], 1],
  ['separate clicks', [click, click], 2],
  ['steady clicking', [1, 2, 3, 4].map((count) => ({ ...click, atMs: count * 250, count })), 2],
  ['a double tap that ends on text', [tap, { ...tap, actsOnce: false, atMs: 200, x: 9 }], 1],
  ['taps on two controls', [tap, { ...tap, atMs: 200, x: 44 }], 2],
  ['two slow taps', [tap, { ...tap, atMs: 450 }], 2],
  ['a double click on text', [1, 2].map((count) => ({ ...click, actsOnce: false, count })), 2],
  ['the end of a double click on the previous page', [{ ...click, count: 2 }], 0],
])('counts %s', (_, presses, count) => {
  const filter = new PressFilter();
  expect(presses.filter((press) => filter.accepts(press))).toHaveLength(count);
});

test('the key row takes its own double tap, but not the end of another control’s', async () => {
  const listeners = new Map<string, (event: object) => void>();
  class Button {
    isKey = false;
    closest = (selector: string) => (this.isKey || selector.includes('button') ? this : null);
  }
  vi.stubGlobal('Element', Button);
  vi.stubGlobal('addEventListener', listeners.set.bind(listeners));
  await import('../../../src/site/single-press.ts');

  const isAccepted = (isKey: boolean, timeStamp: number): boolean => {
    const target = Object.assign(new Button(), { isKey });
    const stopImmediatePropagation = vi.fn();
    const press = { pointerType: 'touch', button: 0, detail: 1, clientX: 0, clientY: 0 };
    const event = { ...press, target, timeStamp, stopImmediatePropagation, preventDefault() {} };
    for (const type of ['pointerdown', ...(isKey ? [] : ['mousedown', 'mouseup']), 'click']) {
      listeners.get(type)!({ ...event, type });
    }
    return stopImmediatePropagation.mock.calls.length === 0;
  };
  expect([isAccepted(false, 0), isAccepted(true, 150)]).toEqual([true, false]);
  expect([isAccepted(true, 1_000), isAccepted(true, 1_150)]).toEqual([true, true]);
});

test('closing the sheet twice goes back once, and it can be reopened meanwhile', async () => {
  const events = new EventTarget();
  const history = { state: { isLabOpen: true }, back: vi.fn(), pushState: vi.fn() };
  const documentElement = { dataset: {}, hasAttribute: () => history.state.isLabOpen };
  for (const name of ['window', 'top']) vi.stubGlobal(name, globalThis);
  vi.stubGlobal('history', history);
  vi.stubGlobal('document', { documentElement });
  vi.stubGlobal('matchMedia', () => ({ matches: true }));
  vi.stubGlobal('addEventListener', events.addEventListener.bind(events));
  const { closeSheet, openSheet } = await import('../../../src/ui/sheet.ts');
  closeSheet();
  closeSheet();
  expect(history.back).toHaveBeenCalledOnce();
  openSheet();
  history.state.isLabOpen = false;
  events.dispatchEvent(new Event('popstate'));
  expect(history.pushState).toHaveBeenCalledOnce();
});
