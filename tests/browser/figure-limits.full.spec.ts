// Figures where things are tight: on a short phone, in landscape, and on a connection that drops.
import type { Locator, Page } from '@playwright/test';
import { readPages } from '../../scripts/build/built-site.mjs';
import { sampled } from '../sampling.ts';
import { actionOf, BOOT, findPhoneFlaws, finishMove, SHORT_PHONES } from './demo-page.ts';
import { LANDSCAPE, SMALL_LANDSCAPE, textOf, toolOf } from './demo-page.ts';
import { expect, test } from './fixtures.ts';

const withFigures = readPages()
  .filter(({ html }) => html.includes(' data-demo='))
  .map(({ address }) => address);
/** These have the tallest figure of each kind. */
const TALLEST = ['/start/', '/rules/', '/answers/dead-node/', '/answers/request-to-pod/'];
/** With text of 12 px, their pictures alone are taller than a small phone on its side. */
const TOO_TALL_WHEN_SMALL = [
  'demo-controllers-off',
  'demo-scheduler-off',
  'demo-single-control-plane',
  'demo-apply',
  'demo-apply-without-scheduler',
  'demo-reconcile',
];
/** A chapter shows one page at a time. */
const CHAPTER_PAGES: Readonly<Record<string, string>> = { '/external/': '#side-by-side' };

/** Runs in the page. Scrolls to a figure as a link would, and names its hidden parts. */
function listCoveredParts(root: HTMLElement): string[] {
  // A rule's code is above its picture, and the button scrolls to the picture.
  const first = root.hasAttribute('data-rule') ? root.querySelector('.q-demo-stage')! : root;
  first.scrollIntoView({ behavior: 'instant' });
  return ['.q-demo-stage', '[data-tool=action]', '[data-tool=play]'].flatMap((selector) => {
    const { bottom, left, top, width } = root.querySelector(selector)!.getBoundingClientRect();
    const isSeen = (y: number): boolean =>
      root.contains(document.elementFromPoint(left + width / 2, y));
    return isSeen(top + 1) && isSeen(bottom - 1) ? [] : `${root.id} ${selector}: ${top}–${bottom}`;
  });
}

for (const address of sampled(withFigures, { ci: TALLEST })) {
  test(`each figure on ${address} fits a phone either way up, with its button`, async ({
    page,
  }) => {
    await page.goto(address + (CHAPTER_PAGES[address] ?? ''));
    await page.evaluate(() => document.fonts.ready);
    const flaws: string[] = [];
    for (const figure of await page.locator('[data-demo]').all()) {
      await figure.scrollIntoViewIfNeeded();
      await expect(figure).toHaveAttribute('data-state', 'open');
    }
    for (const viewport of [...SHORT_PHONES, LANDSCAPE, SMALL_LANDSCAPE]) {
      await page.setViewportSize(viewport);
      for (const figure of await page.locator('[data-demo]').all()) {
        const id = (await figure.getAttribute('id'))!;
        if (viewport === SMALL_LANDSCAPE && TOO_TALL_WHEN_SMALL.includes(id)) {
          await figure.evaluate((root) => root.scrollIntoView({ behavior: 'instant' }));
          await expect(actionOf(figure)).toBeInViewport({ ratio: 1 });
          continue;
        }
        const found = [
          ...(await figure.evaluate(listCoveredParts)),
          ...(await findPhoneFlaws(figure)),
        ];
        flaws.push(...found.map((flaw) => `at ${viewport.width} px, ${flaw}`));
      }
    }
    expect(flaws).toEqual([]);
  });
}

const noticeOf = (page: Page): Locator => page.locator('.q-load-notice');

/** Drops the downloads that match, until the returned function is called. */
async function drop(page: Page, files: RegExp): Promise<() => Promise<void>> {
  await page.route(files, (route) => route.abort());
  return () => page.unroute(files);
}

const downloads = [
  ['recording', /figure-recordings/, '/?embed=demo-front-page'],
  ['player', /open-demos\./, '/?embed=demo-front-page'],
  ['player’s import', /\/Strips\..*js/, '/?embed=demo-front-page'],
  ['drawing of steps', /StepDrawing\./, '/answers/etcd-split-brain/?embed=demo-raft-write'],
] as const;

for (const [part, files, address] of sampled(downloads, { ci: 2 })) {
  test(`a figure whose ${part} fails to download says so, and tries again`, async ({ page }) => {
    const restore = await drop(page, files);
    await page.goto(address);
    await page.evaluate('window.isSamePage = true');
    const demo = page.locator('.is-embedded');
    await expect(noticeOf(page)).toContainText('A download was interrupted or blocked.');
    await expect(demo.getByText('The result:')).toBeVisible();

    const failedAgain = page.waitForEvent('requestfailed', (sent) => files.test(sent.url()));
    await noticeOf(page).getByRole('button', { name: 'Try again' }).click();
    await failedAgain;
    await expect(demo).toHaveAttribute('data-state', 'failed');
    await noticeOf(page).getByRole('button', { name: 'Close' }).click();
    await restore();
    await demo.getByRole('button', { name: 'Try again' }).click();
    await expect(demo).toHaveAttribute('data-state', 'open');
    await actionOf(demo).click();
    await expect(demo).toHaveAttribute('data-moves', '1');
    await toolOf(demo, 'Pause').click();
    await expect(toolOf(demo, 'Play')).toBeVisible();
    await expect(demo, 'one press is one move').toHaveAttribute('data-moves', '1');
    expect(await page.evaluate('window.isSamePage')).toBe(true);
  });
}

for (const files of sampled([/kubernetes-worker/, /serve-in-worker/], { deep: 1 })) {
  test(`without ${files.source}, the recording plays until a retry succeeds`, async ({ page }) => {
    const restore = await drop(page, files);
    await page.clock.install();
    await page.goto('/');
    const demo = page.locator('[data-demo]');
    const power = demo.getByRole('switch', { name: 'Power of worker-1' });
    await power.click();
    await expect(noticeOf(page)).toContainText('The live cluster couldn’t be loaded.');
    await expect(power).toBeChecked();
    await actionOf(demo).click();
    await finishMove(demo);
    await expect(textOf(demo)).toContainText('still works');

    await restore();
    await noticeOf(page).getByRole('button', { name: 'Try again' }).click();
    await expect(demo.getByRole('img')).toHaveAccessibleName(/worker-1[^.]* off/, BOOT);
    await expect(demo).toHaveAttribute('data-moves', 'live');
    await expect(noticeOf(page)).toHaveCount(0);
  });
}
