/* Times a page's controls, from the reader's input until the frame that has its result. */
import type { Page } from '@playwright/test';
import type { Size } from './inputs.ts';
import { newWindow, type BrowserSite } from './lab-in-chromium.ts';

/** Lighthouse's phone. Chromium applies it only to the page, and not to its workers. */
const CPU_SLOWDOWN = 4;
const WAIT_MS_MAX = 300_000;

type Action = (page: Page, size: Size) => Promise<unknown>;

export interface Control {
  /** Isn't timed. */
  readonly prepare?: Action;
  readonly use: Action;
  /** A selector that matches once it's done, and a pattern for that element's text. */
  readonly shows: string;
  readonly text?: string;
  /** In milliseconds, for a control that has more to do than draw. */
  readonly target?: number;
}

/** Controls that are used in order, on one page. */
export interface Visit {
  readonly open: Action;
  readonly controls: Readonly<Record<string, Control>>;
  /** For a visit whose input has only one size. */
  readonly sizes?: readonly Size[];
}

export async function timeControls(
  place: BrowserSite,
  visit: Visit,
  size: Size,
): Promise<Record<string, number>> {
  const page = await newWindow(place, { baseURL: place.origin, permissions: ['clipboard-write'] });
  await visit.open(page, size);
  const session = await page.context().newCDPSession(page);
  await session.send('Emulation.setCPUThrottlingRate', { rate: CPU_SLOWDOWN });
  const times: Record<string, number> = {};
  for (const [id, { prepare, shows, text = '', use }] of Object.entries(visit.controls)) {
    await prepare?.(page, size);
    const watch = await page.evaluateHandle(watchResult, { shows, text, limitMs: WAIT_MS_MAX });
    await use(page, size);
    times[id] = await watch.evaluate(({ ms }) => ms);
  }
  await page.close();
  return times;
}

/** Runs in the page, so that the time leaves out Playwright's own checks before a click. */
function watchResult(wanted: { shows: string; text: string; limitMs: number }): {
  ms: Promise<number>;
} {
  const { limitMs, shows, text } = wanted;
  const pattern = new RegExp(text);
  const isShown = (): boolean =>
    [...document.querySelectorAll(shows)].some(({ textContent }) => pattern.test(textContent));
  if (isShown()) throw new Error(`${shows} is there before its control is used.`);
  const input = new Promise<Event>((resolve) => {
    for (const type of ['pointerdown', 'keydown', 'beforeinput', 'change', 'paste'])
      addEventListener(type, resolve, { capture: true, once: true });
  });
  const ms = input.then(async ({ timeStamp }) => {
    do {
      await new Promise(requestAnimationFrame);
      if (performance.now() - timeStamp > limitMs) throw new Error(`${shows} never appeared.`);
    } while (!isShown());
    // A task that follows the frame's callbacks runs after its paint.
    await new Promise((resolve) => setTimeout(resolve));
    return performance.now() - timeStamp;
  });
  return { ms };
}
