// A text page lays out only what's near the screen, and a reader can't tell. The limits are counts,
// so they hold on any machine. tests/bench/page-workloads.ts has the times.
import type { Page } from '@playwright/test';
import { readPages } from '../../scripts/build/built-site.mjs';
import { sampled } from '../sampling.ts';
import { expect, test } from './fixtures.ts';
import { layOutWholePage } from './whole-page.ts';

const PHONE = { width: 390, height: 844 };
const LAPTOP = { width: 1366, height: 768 };
const ARTICLE = '/stacked/read/';
const TROUBLESHOOTING = '/reference/troubleshooting/';

/** One page of each kind, with the most boxes that it may lay out at load. */
const BOXES_MAX = {
  '/': 600,
  '/start/': 1_100,
  '/rules/': 900,
  [ARTICLE]: 1_600,
  '/answers/control-plane-down/': 700,
  '/reference/choosing-a-topology/': 900,
  '/reference/runbooks/restore/stacked/': 900,
  [TROUBLESHOOTING]: 1_600,
  '/glossary/': 1_000,
};
/** Layouts that a script forces, by measuring what has just changed. */
const FORCED_LAYOUTS_MAX = 10;

interface TraceEvent {
  readonly name: string;
  readonly args?: { readonly beginData?: { totalObjects: number; stackTrace?: unknown } };
}

test.use({ viewport: PHONE });

for (const [address, boxesMax] of Object.entries(BOXES_MAX)) {
  test(`${address} lays out little at load`, async ({ browser, page }) => {
    const categories = ['devtools.timeline', 'disabled-by-default-devtools.timeline.stack'];
    await browser.startTracing(page, { categories });
    await page.goto(address, { waitUntil: 'networkidle' });
    const trace = JSON.parse(String(await browser.stopTracing())) as { traceEvents: TraceEvent[] };
    const layouts = trace.traceEvents
      .filter(({ name }) => name === 'Layout')
      .flatMap(({ args }) => args?.beginData ?? []);
    expect(layouts).not.toEqual([]);
    const boxes = Math.max(...layouts.map(({ totalObjects }) => totalObjects));
    expect.soft(boxes, 'boxes').toBeLessThanOrEqual(boxesMax);
    const forced = layouts.filter(({ stackTrace }) => stackTrace);
    expect(forced.length, 'forced layouts').toBeLessThanOrEqual(FORCED_LAYOUTS_MAX);
  });
}

const textPages = readPages()
  .filter(({ html }) => html.includes('class="main-pane'))
  .map(({ address }) => address);

for (const address of sampled(textPages, { ci: Object.keys(BOXES_MAX).slice(1), deep: 20 })) {
  test(`skipping changes no margin and clips nothing on ${address}`, async ({ page }) => {
    await page.goto(address);
    await page.evaluate(() => document.fonts.ready);
    for (const viewport of [PHONE, LAPTOP]) {
      await page.setViewportSize(viewport);
      expect(await page.evaluate(listContainmentFlaws), `at ${viewport.width} px`).toEqual([]);
    }
  });
}

for (const address of sampled(['/start/', ARTICLE], { ci: 1 })) {
  test(`nothing shifts while a reader scrolls down ${address}`, async ({ page }) => {
    await page.goto(address, { waitUntil: 'networkidle' });
    expect(await page.evaluate(scrollToEnd)).toBeLessThan(0.01);
  });
}

for (const viewport of sampled([PHONE, LAPTOP], { ci: 1 })) {
  test(`links, Back and a reload keep their place at ${viewport.width} px`, async ({ page }) => {
    await page.setViewportSize(viewport);
    await page.goto(TROUBLESHOOTING, { waitUntil: 'networkidle' });
    const ids = await page.locator('main h3').evaluateAll((all) => all.map(({ id }) => id));
    const middle = ids[Math.floor(ids.length / 2)]!;
    const late = ids.at(-10)!;

    for (const id of [late, middle]) {
      await page.evaluate((hash) => (location.hash = hash), id);
      await expectAtTop(page, id);
    }
    await page.goBack();
    await expectAtTop(page, late);

    await page.goto('/glossary/');
    await page.goto(`${TROUBLESHOOTING}#${middle}`, { waitUntil: 'networkidle' });
    await expectAtTop(page, middle);

    await page.goto(ARTICLE, { waitUntil: 'networkidle' });
    await page.evaluate(scrollToEnd);
    const heading = page.locator('main h2').nth(8);
    await heading.evaluate((one) => one.scrollIntoView());
    const id = (await heading.getAttribute('id'))!;
    await expectAtTop(page, id);
    await page.reload({ waitUntil: 'networkidle' });
    await expectAtTop(page, id);
  });
}

test('find-in-page reaches a skipped block, and the text then stays still', async ({ page }) => {
  await page.setViewportSize(LAPTOP);
  await page.goto(TROUBLESHOOTING, { waitUntil: 'networkidle' });
  const message = page.locator('.problem samp').last();
  expect(await message.evaluate(isSkipped)).toBe(true);
  const [text] = (await message.textContent())!.split('\n');
  // Backwards and wrapping around, so that it finds the last match.
  expect(await page.evaluate(`find(${JSON.stringify(text)}, true, true, true)`)).toBe(true);
  await expect(page.locator('.problem').last()).toBeInViewport();

  const heading = page.locator('main h3').nth(30);
  await heading.evaluate((one) => one.scrollIntoView());
  await expectAtTop(page, (await heading.getAttribute('id'))!);
});

test('print skips nothing', async ({ page }) => {
  await page.goto(ARTICLE);
  const caption = page.locator('.q-key-figure figcaption').last();
  await expect.poll(() => caption.evaluate(isSkipped)).toBe(true);
  await page.emulateMedia({ media: 'print' });
  await expect.poll(() => caption.evaluate(isSkipped)).toBe(false);
});

test('a scan of the whole page skips nothing', async ({ page }) => {
  await page.goto(ARTICLE);
  await layOutWholePage(page);
  expect(await page.locator('.q-key-figure figcaption').last().evaluate(isSkipped)).toBe(false);
});

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });

  test('the last figure is drawn', async ({ page }) => {
    await page.goto('/start/');
    const outcome = page.locator('.q-demo-outcome').last();
    expect(await outcome.evaluate(isSkipped)).toBe(false);
    await expect(outcome.getByRole('img').first()).toBeVisible();
  });
});

async function expectAtTop(page: Page, id: string): Promise<void> {
  const offset = await page.evaluate(async (target) => {
    // The blocks around it get their real heights over the next few frames.
    for (let frame = 0; frame < 6; frame++) await new Promise(requestAnimationFrame);
    const padding = parseFloat(getComputedStyle(document.documentElement).scrollPaddingTop);
    return document.getElementById(target)!.getBoundingClientRect().top - padding;
  }, id);
  expect(Math.abs(offset), `the distance of #${id} from the top`).toBeLessThan(2);
}

/** Runs in the page. */
function isSkipped(element: Element): boolean {
  return !element.checkVisibility({ contentVisibilityAuto: true });
}

/** Runs in the page. Returns the sum of the layout shifts on the way. */
async function scrollToEnd(): Promise<number> {
  let shift = 0;
  new PerformanceObserver((list) => {
    for (const entry of list.getEntries()) shift += (entry as unknown as { value: number }).value;
  }).observe({ type: 'layout-shift' });
  for (let before = -1; scrollY > before;) {
    before = scrollY;
    scrollBy(0, innerHeight / 2);
    for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame);
  }
  return shift;
}

/** Runs in the page. Compares each skippable block with and without the containment it gets. */
function listContainmentFlaws(): string[] {
  const blocks = [...document.querySelectorAll<HTMLElement>('main *')].filter((one) => {
    return one instanceof HTMLElement && getComputedStyle(one).contentVisibility === 'auto';
  });
  const nameOf = (block: Element): string => block.outerHTML.slice(0, 100);
  const sizeOf = (block: HTMLElement): string => `${block.offsetWidth} × ${block.offsetHeight}`;
  function isClipped(block: HTMLElement): boolean {
    const { overflowClipMargin, overflowX } = getComputedStyle(block);
    const outside = Math.max(
      block.scrollWidth - block.clientWidth,
      block.scrollHeight - block.clientHeight,
    );
    const isCut = overflowX === 'visible' && outside > parseFloat(overflowClipMargin);
    return isCut || block.querySelector('[role=tooltip]') !== null;
  }

  for (const { style } of blocks) style.contentVisibility = 'visible';
  const sizes = blocks.map(sizeOf);
  const clipped = blocks.filter(isClipped);
  for (const { style } of blocks) style.contain = 'content';
  const resized = blocks.filter((block, at) => sizeOf(block) !== sizes[at]);
  for (const { style } of blocks) style.contain = style.contentVisibility = '';
  return [
    ...clipped.map((block) => `clipped: ${nameOf(block)}`),
    ...resized.map((block) => `resized: ${nameOf(block)}`),
  ];
}

test('text that’s linked to or searched for stays on the screen', async ({ page }) => {
  const words = 'Use the summary to work';
  const isStillShown = async (): Promise<void> => {
    await page.evaluate(async () => {
      for (let frame = 0; frame < 20; frame++) await new Promise(requestAnimationFrame);
    });
    await expect(page.getByText(words)).toBeInViewport();
  };
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.goto(`/start/#:~:text=${encodeURIComponent(words)}`);
  await expect(page.locator('html')).not.toHaveAttribute('data-skips-offscreen');
  await isStillShown();

  await page.goto('/glossary/');
  await page.goto('/start/');
  await page.evaluate((text) => {
    // Headless Chromium has no find bar, which takes the focus.
    dispatchEvent(new Event('blur'));
    (window as unknown as { find(text: string): boolean }).find(text);
  }, words);
  await isStillShown();
});

test('a reload after a jump keeps the reader’s place', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('/start/');
  const heading = page.locator('#one-page-summary');
  await heading.evaluate((element) => element.scrollIntoView());
  await expectAtTop(page, 'one-page-summary');
  await page.reload();
  await expect(heading).toBeInViewport();
});
