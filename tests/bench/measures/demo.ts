/* How soon a demo's figure moves and answers, and what it costs while it moves. */
import type { Locator, Page } from '@playwright/test';
import { newWindow, type BrowserSite } from './lab-in-chromium.ts';
import { longestTask, startTracing } from './longest-task.ts';

/** The recording switches off cp-2, so only cp-1 needs the live cluster. */
const HOSTS = { recorded: 'cp-2', live: 'cp-1' };
const ANSWER = '/answers/two-control-plane-nodes/#demo-two-nodes';
const MARK = 'demo-clicked';
const PHONE = { viewport: { width: 390, height: 844 } };
/** Long enough for a cluster to boot while the reader watches. */
const SETTLES_MS = 10_000;
const SPAN_MS = 10_000;

export type Source = keyof typeof HOSTS;
export type Until = 'host' | 'result';

/** From navigation until the first figure's first dot moves, and from a press to its effect. */
export async function firstFigureTimes(
  place: BrowserSite,
  address: string,
): Promise<{ moving: number; press: number }> {
  const page = await newWindow(place, PHONE);
  await page.addInitScript(watchDots);
  await page.goto(place.origin + address, { waitUntil: 'commit' });
  await page.waitForFunction(() => 'movingMs' in globalThis, undefined, { polling: 20 });
  const moving = await page.evaluate<number>('movingMs');
  const press = await page.locator('[data-demo]').first().evaluate(timePress);
  await page.close();
  return { moving, press };
}

/** Runs in the page. A figure has dots only once it's in view. */
function watchDots(): void {
  new MutationObserver((_, observer) => {
    if (!document.querySelector('[data-demo]')?.querySelector('.q-dots > .q-dot')) return;
    observer.disconnect();
    requestAnimationFrame(() =>
      setTimeout(() => Object.assign(globalThis, { movingMs: performance.now() })),
    );
  }).observe(document, { subtree: true, childList: true });
}

/** Runs in the page. The button's own label doesn't count as a change. */
async function timePress(root: HTMLElement): Promise<number> {
  const parts = '[data-part=drawing], [data-part=text]';
  const read = (): string => [...root.querySelectorAll(parts)].map((one) => one.textContent).join();
  const before = read();
  const startMs = performance.now();
  root.querySelector<HTMLElement>('[data-tool=action]')!.click();
  do await new Promise(requestAnimationFrame);
  while (read() === before);
  await new Promise((resolve) => setTimeout(resolve));
  return performance.now() - startMs;
}

/**
 * From a click on a quick answer's switch until the figure has its host off. It also accepts what
 * the page had at 9e5be51b, so `--against` can compare the two.
 *
 * @param until `result` waits for the cluster's own frame, and not for the host alone
 */
export async function switchTime(
  place: BrowserSite,
  source: Source,
  isEarly: boolean,
  until: Until,
): Promise<number> {
  const page = await newWindow(place);
  await page.goto(place.origin + ANSWER);
  if (!isEarly) await page.waitForTimeout(SETTLES_MS);
  const ms = await switchOff(page.locator('#demo-two-nodes'), HOSTS[source], until);
  await page.close();
  return ms;
}

function switchOff(demo: Locator, host: string, until: Until): Promise<number> {
  return demo.evaluate(
    async (root, [id, mark, awaited]) => {
      const isOff = new RegExp(`${id}(:| is) powered off`);
      const power = root.querySelector(`[data-control=${id}] + .q-host-power > .if-off`);
      const isDrawn = (): boolean =>
        (awaited === 'host' && power?.checkVisibility()) ||
        [...root.querySelectorAll('.q-demo-live [role=img]')].some(({ ariaLabel }) =>
          isOff.test(ariaLabel ?? ''),
        );
      const { startTime } = performance.mark(mark!);
      root.querySelector<HTMLElement>(`[data-control=${id}]`)!.click();
      do await new Promise(requestAnimationFrame);
      while (!isDrawn() && root.dataset['state'] !== 'failed');
      if (root.dataset['state'] === 'failed') throw new Error('The demo failed.');
      await new Promise((resolve) => setTimeout(resolve));
      return performance.now() - startTime;
    },
    [host, MARK, until],
  );
}

/** Per second that the front page's figure moves: its script's CPU time, and how often it runs. */
export async function scriptCost(place: BrowserSite): Promise<{ time: number; runs: number }> {
  const page = await newWindow(place);
  await page.goto(place.origin, { waitUntil: 'networkidle' });
  await page.locator('[data-demo][data-moving]').waitFor();
  const events = await traceTimeline(place, page);
  await page.close();
  const calls = events.filter(({ name }) => name === 'FunctionCall');
  const seconds = SPAN_MS / 1_000;
  return {
    time: calls.reduce((sum, { tdur = 0 }) => sum + tdur, 0) / 1_000 / seconds,
    runs: calls.length / seconds,
  };
}

async function traceTimeline(
  { browser }: BrowserSite,
  page: Page,
): Promise<{ name: string; tdur?: number }[]> {
  await browser.startTracing(page, { categories: ['devtools.timeline'] });
  await page.waitForTimeout(SPAN_MS);
  return JSON.parse((await browser.stopTracing()).toString()).traceEvents;
}

export async function demoBlock(place: BrowserSite): Promise<number> {
  const page = await newWindow(place);
  await page.goto(place.origin + ANSWER);
  await startTracing(place.browser);
  await switchOff(page.locator('#demo-two-nodes'), HOSTS.live, 'result');
  await page.locator('#demo-two-nodes[data-done]').waitFor();
  return longestTask(place.browser, page, MARK);
}
