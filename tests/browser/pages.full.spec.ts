// Visits every page of the built site. Each must load, have a title, make no third-party requests,
// log no errors, fit a phone, have legible figures, and pass axe in both themes.
import type { Page } from '@playwright/test';
import { readPages } from '../../scripts/build/built-site.mjs';
import { sampled } from '../sampling.ts';
import { findMarkupViolations, findViolations } from './accessibility.ts';
import { findFigureFlaws } from './figure-flaws.ts';
import { expect, test } from './fixtures.ts';
import { LabPage } from './lab-page.ts';
import { layOutWholePage } from './whole-page.ts';

/** Incident pages share one template and each would boot a cluster, so only one is tested. */
const isSkippedIncident = (address: string): boolean =>
  /^\/incidents\/./.test(address) && address !== '/incidents/node-not-ready/';

/** Rehearsals, checkpoints, runbooks and articles each differ only in their text. */
const REPEATED_TEMPLATE = /^\/(?:rehearse|checkpoints)\/.|runbooks\/.|\/read\/$/;

// Skips the 404 page, which returns 404 by design, and team pages, which follow their own rules.
const pages = readPages().filter(
  ({ address, redirect }) =>
    redirect === undefined &&
    address !== '/404.html' &&
    !address.startsWith('/team/') &&
    !isSkippedIncident(address),
);

const addresses = pages.map(({ address }) => address);

/** All labs share one layout, so only the labs on these pages are opened, except with `--all`. */
const opened = ['/quorum/', '/wish/', '/balancer/', '/names/', '/playground/'];
const isOpened = (address: string): boolean =>
  [...opened, ...sampled(addresses, { deep: 0 })].includes(address);

/** Pages share their frame and colors, which take most of a scan's time. */
const oneOfEachKind = [
  '/',
  '/answers/control-plane-down/',
  '/checkpoints/essentials/',
  '/create/',
  '/designer/',
  '/essentials/high-availability/',
  '/glossary/',
  '/incidents/',
  '/incidents/node-not-ready/',
  '/lab/',
  '/learn/',
  '/paths/on-call/',
  '/playground/',
  '/progress/',
  '/quorum/',
  '/reference/kube-apiserver/',
  '/reference/runbooks/roll-back/stacked/',
  '/reference/troubleshooting/',
  '/rehearse/restore-etcd/',
  '/rules/',
  '/stacked/read/',
  '/start/',
];
const drawn = sampled(addresses, { ci: oneOfEachKind, deep: 20 });
// The cheaper scan can't open a lab.
const scannedWhole = [
  ...new Set([
    ...drawn,
    ...sampled(opened.filter((lab) => addresses.includes(lab) && !oneOfEachKind.includes(lab))),
  ]),
];
const isScannedWhole = (address: string): boolean => scannedWhole.includes(address);

/** This page repeats the other pages' text, and axe would take a minute to scan it. */
const repeated = '/print/';

// Soft assertions, so that one run reports every problem on a page.
const check = expect.soft;

/** A new tab has to download and compile the site's scripts again, so pages share one. */
const PAGES_PER_TAB = 6;

/** The other pages get a cheaper scan, of their markup alone. */
const scannedInPart = sampled(
  addresses.filter(
    (address) => !oneOfEachKind.includes(address) && !REPEATED_TEMPLATE.test(address),
  ),
).filter((address) => !isScannedWhole(address));
const batches = [
  ...scannedWhole.map((address) => [address]),
  ...Map.groupBy(scannedInPart, (_, at) => Math.floor(at / PAGES_PER_TAB)).values(),
];

for (const batch of batches) {
  test(`the page checks pass on ${batch.join(', ')}`, async ({ page, baseURL }) => {
    test.slow(batch.length > 1);
    const problems = listen(page, baseURL);
    if (!batch.some(isScannedWhole)) await page.addInitScript(disableWorkers);
    for (const address of batch) {
      await checkPage(page, address);
      check(problems.splice(0), `errors and requests of ${address}`).toEqual([]);
    }
  });
}

async function checkPage(page: Page, address: string): Promise<void> {
  await page.emulateMedia({ colorScheme: 'light', reducedMotion: 'reduce' });
  await page.setViewportSize({ width: 390, height: 844 });
  const response = await page.goto(address, { waitUntil: 'networkidle' });
  await layOutWholePage(page);

  check(response?.status(), address).toBe(200);
  await check(page, address).toHaveTitle(/\S/);
  await check(page.locator('h1'), address).toHaveCount(1);
  check(await page.locator('h1').innerText(), address).toMatch(/\S/);
  // Code blocks that scroll on a phone are regions, and need a name.
  check(await namesOf(page, 'pre[role="region"]'), `regions of ${address}`).not.toContain(null);

  for (const width of [390, 1_000, 1_400]) {
    await page.setViewportSize({ width, height: 900 });
    const place = `${address} at ${width} pixels`;
    check(await horizontalOverflowOf(page), `overflow of ${place}`).toBeLessThanOrEqual(0);
    check(await findFigureFlaws(page), `figures of ${place}`).toEqual([]);
  }

  if (isOpened(address)) await openLab(page);
  const scan = isScannedWhole(address) ? findViolations : findMarkupViolations;
  if (address !== repeated) check(await scan(page), `axe on ${address}`).toEqual([]);
  // The next page should find what a new reader's browser has.
  await page.evaluate(() => [localStorage, sessionStorage].map((store) => store.clear()));
}

test('the theme follows the system’s', async ({ page }) => {
  await page.goto('/start/');
  for (const colorScheme of ['dark', 'light'] as const) {
    await page.emulateMedia({ colorScheme });
    await expect(page.locator('html')).toHaveAttribute('data-theme', colorScheme);
  }
});

test('the table of contents is in position before the text has loaded', async ({ page }) => {
  await page.goto('/reference/etcd/');
  const contents = page.locator('.right-sidebar');
  const besideText = await contents.boundingBox();
  await page.locator('.main-pane').evaluate((text) => text.remove());
  expect((await contents.boundingBox())?.x).toBeCloseTo(besideText!.x, 0);
});

test('printing hides the interactive controls', async ({ page }) => {
  await page.setViewportSize({ width: 800, height: 900 });
  await page.goto('/wish/');
  const shown = page.locator('[class*="print:hidden"]:visible');
  await expect(shown).not.toHaveCount(0);
  await page.emulateMedia({ media: 'print' });
  await expect(shown).toHaveCount(0);
});

sampled(test)('a full stop after inline code doesn’t wrap onto the next line', async ({ page }) => {
  await page.goto('/proxy/');
  const sentence = page.locator('p', { hasText: 'reach the Service by its name' });
  const name = sentence.locator('code', { hasText: /^shop$/ }).first();
  const gap = await name.evaluate((code) => {
    // Forces a line break at every opportunity.
    code.parentElement!.style.cssText = 'width: 1px; overflow-wrap: normal';
    const stop = new Range();
    stop.setStart(code.nextSibling!, 0);
    stop.setEnd(code.nextSibling!, 1);
    return stop.getBoundingClientRect().left - code.getBoundingClientRect().right;
  });
  expect(gap).toBeCloseTo(0, 0);
});

const namesOf = (page: Page, selector: string): Promise<(string | null)[]> =>
  page.locator(selector).evaluateAll((all) => all.map((one) => one.getAttribute('aria-label')));

/** Returns a live list of the page's console errors and third-party requests. */
function listen(page: Page, baseURL: string | undefined): string[] {
  const problems: string[] = [];
  page.on('console', (message) => {
    if (message.type() === 'error') problems.push(message.text());
  });
  page.on('request', (request) => {
    const url = new URL(request.url());
    const isInside = ['data:', 'blob:'].includes(url.protocol) || url.origin === baseURL;
    if (!isInside) problems.push(`asks ${request.url()}`);
  });
  return problems;
}

/**
 * Runs in the page. A wide window opens the lab, whose UI is worth checking. Booting its cluster
 * takes longer than all of the checks, so only the pages that are scanned whole do that.
 */
function disableWorkers(): void {
  class IdleWorker extends EventTarget {
    postMessage(): void {}
    terminate(): void {}
  }
  Object.assign(globalThis, { Worker: IdleWorker });
}

/** The page's horizontal overflow in CSS pixels. */
function horizontalOverflowOf(page: Page): Promise<number> {
  return page.evaluate(() => {
    const { scrollWidth, clientWidth } = document.documentElement;
    return scrollWidth - clientWidth;
  });
}

/** Opens the lab, which doesn't start by itself if the page loaded in a narrow window. */
async function openLab(page: Page): Promise<void> {
  const button = page.locator('[data-lab-open]');
  if ((await button.count()) === 0) return;
  await button.dispatchEvent('click');
  await expect(page.locator('[data-lab=open] .xterm-rows')).toContainText('root@');
  await new LabPage(page).pause();
}
