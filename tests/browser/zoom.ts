// Checks a page at 400% zoom, by resizing the one that a test has already opened.
import { expect, type Locator, type Page } from '@playwright/test';
import type { LabPage } from './lab-page.ts';

/** Windows of 1280×1024 and 1366×768. */
const zoomedWindows = [
  { width: 320, height: 256 },
  { width: 342, height: 192 },
];

/** The text has most of the window, doesn't scroll sideways, and shows the focused control. */
export async function expectZoomedText(page: Page): Promise<void> {
  for (const size of zoomedWindows) {
    await page.setViewportSize(size);
    await expect.poll(() => page.evaluate(measureSideways)).toBe(0);
    await page.evaluate(() => scrollTo({ top: 300, behavior: 'instant' }));
    expect(await page.evaluate(measureText)).toBeGreaterThan(size.height * 0.75);
    expect(await page.evaluate(findCoveredControls)).toEqual([]);
  }
}

/** The focused terminal is wholly in view, with at least eight rows. */
export async function expectZoomedTerminal(lab: LabPage): Promise<void> {
  const field = lab.page.locator('.q-screen:not([hidden]) .xterm-helper-textarea');
  const rows = lab.page.locator('.q-screen:not([hidden]) .xterm-rows > div');
  for (const size of zoomedWindows) {
    await lab.page.setViewportSize(size);
    // The sheet follows the window in the next frame.
    await lab.page.evaluate(() => new Promise(requestAnimationFrame));
    await field.blur();
    await field.focus();
    await expect(lab.page.locator('.q-screens')).toBeInViewport({ ratio: 0.98 });
    await expect.poll(() => rows.count()).toBeGreaterThanOrEqual(8);
    expect(await lab.page.evaluate(measureSideways)).toBe(0);
  }
}

/** The Diagram tab shows the diagram, and a shape is in view with its inspector and after it. */
export async function expectZoomedInspector(lab: LabPage, shape: Locator): Promise<void> {
  for (const size of zoomedWindows) {
    await lab.page.setViewportSize(size);
    await lab.show('Terminal');
    await lab.show('Diagram');
    await expect(lab.stage).toBeInViewport({ ratio: 0.98 });
    await shape.press('Enter');
    await expect(lab.inspector.getByRole('heading')).toBeInViewport({ ratio: 0.98 });
    await expect(shape).toBeInViewport({ ratio: 0.5 });
    expect((await lab.inspector.boundingBox())!.y).toBeGreaterThan(size.height / 2);
    await lab.inspector.getByRole('button').last().focus();
    await lab.page.keyboard.press('Escape');
    await expect(shape).toBeFocused();
    await expect(lab.stage).toBeInViewport({ ratio: 0.98 });
    await expect(shape).toBeInViewport({ ratio: 0.9 });
  }
}

function measureSideways(): number {
  const scrollers = [...document.querySelectorAll('html, .q-stage')];
  return Math.max(...scrollers.map((one) => one.scrollWidth - one.clientWidth));
}

/** How many pixels of the window's height no bar covers. */
function measureText(): number {
  const rows = Array.from({ length: innerHeight }, (_, y) => document.elementFromPoint(100, y));
  return rows.filter((one) => one?.closest('main')).length;
}

/** Focuses each control of the text, forwards and then backwards. */
function findCoveredControls(): string[] {
  const selector = 'main :is(a[href], button:enabled, input, summary)';
  const controls = [...document.querySelectorAll<HTMLElement>(selector)];
  return [...controls, ...controls.toReversed()].flatMap((control) => {
    control.focus();
    if (document.activeElement !== control) return [];
    const isInView = [...control.getClientRects()].some(({ x, y, width, height }) => {
      // The browser doesn't scroll to a control that's only cut off by the window's edge.
      const middle = (Math.max(0, y) + Math.min(innerHeight - 1, y + height)) / 2;
      return document.elementFromPoint(x + width / 2, middle)?.closest('main');
    });
    // A focused glossary term would open its definition.
    control.blur();
    return isInView ? [] : [control.outerHTML.slice(0, 100)];
  });
}
