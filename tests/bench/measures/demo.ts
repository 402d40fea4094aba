// Switches off a node in the first demo of a quick answer, while its cluster is still booting.
import type { Page } from '@playwright/test';
import { newWindow, withChromium } from './lab-in-chromium.ts';
import { longestTask, startTracing } from './longest-task.ts';
import { slownessOf } from './reference.ts';

const PAGE = '/answers/two-control-plane-nodes/';
const MARK = 'demo-clicked';

/** Resolves once the frame that shows the flipped switch has been painted. */
function flipSwitch(page: Page): Promise<number> {
  return page.locator('#demo-two-nodes [data-control=cp-2]').evaluate(async (button, mark) => {
    const { startTime } = performance.mark(mark);
    (button as HTMLElement).click();
    await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
    if (button.getAttribute('aria-checked') !== 'false') throw new Error('It didn’t respond.');
    return performance.now() - startTime;
  }, MARK);
}

/** From an empty cache, scaled to the reference machine. */
export function demoTimes(): Promise<{ response: number; ready: number }> {
  return withChromium(async (place) => {
    const page = await newWindow(place);
    const slowness = await slownessOf(page);
    const start = performance.now();
    await page.goto(place.origin + PAGE);
    await page.waitForEvent('worker');
    const response = await flipSwitch(page);
    await page.locator('#demo-two-nodes[data-done]').waitFor();
    return { response: response / slowness, ready: (performance.now() - start) / slowness };
  });
}

export function demoBlock(): Promise<number> {
  return withChromium(async (place) => {
    const page = await newWindow(place);
    await page.goto(place.origin + PAGE);
    await startTracing(place.browser);
    await flipSwitch(page);
    await page.locator('#demo-two-nodes .q-demo-live .q-strip-levels [data-level=down]').waitFor();
    return longestTask(place.browser, page, MARK);
  });
}
