// Runs all failures of a 3 + 3 design with three zones on the built site's /designer/.
import type { Page } from '@playwright/test';
import { newWindow, withChromium, type BrowserSite } from './lab-in-chromium.ts';
import { longestTask, startTracing } from './longest-task.ts';
import { slownessOf } from './reference.ts';

const DESIGN =
  'etcd=external&controlPlanes=3&etcdMembers=3&workers=3&loadBalancers=2' +
  '&zones.zone-a=lb-1,cp-1,etcd-1,worker-1&zones.zone-b=lb-2,cp-2,etcd-2,worker-2' +
  '&zones.zone-c=cp-3,etcd-3,worker-3';
const TIMEOUT_MS = 300_000;

const RUN_MARK = 'designer-runs';
const FIRST_RESULT = '.q-verdict';
const ALL_RESULTS = '.q-designer-run :text("failures simulated")';

async function openDesigner(place: BrowserSite): Promise<Page> {
  const page = await newWindow(place);
  await page.goto(`${place.origin}/designer/?${DESIGN}`);
  await page.locator('#q-run').waitFor();
  return page;
}

/** Starts the run, and returns the milliseconds until its first and its last result. */
async function runAll(page: Page): Promise<{ first: number; all: number }> {
  await page.evaluate((mark) => void performance.mark(mark), RUN_MARK);
  const start = performance.now();
  await page.locator('#q-run').click();
  const until = async (selector: string): Promise<number> => {
    await page.locator(selector).first().waitFor({ timeout: TIMEOUT_MS });
    return performance.now() - start;
  };
  const times = { first: await until(FIRST_RESULT), all: await until(ALL_RESULTS) };
  const status = await page.locator(ALL_RESULTS).innerText();
  if (!status.startsWith('All')) throw new Error(`The run didn't finish: ${status}`);
  return times;
}

/** The times from an empty cache, scaled to the reference machine. */
export function designerTimes(): Promise<{ first: number; all: number }> {
  return withChromium(async (place) => {
    const page = await openDesigner(place);
    // Measured first, because the workers would slow it down.
    const slowness = await slownessOf(page);
    const { first, all } = await runAll(page);
    return { first: first / slowness, all: all / slowness };
  });
}

export function designerBlock(): Promise<number> {
  return withChromium(async (place) => {
    const page = await openDesigner(place);
    await startTracing(place.browser);
    await runAll(page);
    return longestTask(place.browser, page, RUN_MARK);
  });
}
