// Every embed that the built site offers, judged by what's visible in its frame.
import type { Page } from '@playwright/test';
import { readPages } from '../../scripts/build/built-site.mjs';
import { sampled } from '../sampling.ts';
import { actionOf, BOOT, textOf } from './demo-page.ts';
import { expect, test } from './fixtures.ts';

interface Embed {
  readonly address: string;
  readonly embed: string;
  /** CI opens the first embed that has each of these. */
  readonly traits: readonly string[];
}

/** These get their lab from the reader's file. markdown-lab.full.spec.ts embeds one. */
const WITHOUT_A_LAB = ['/create/', '/lab/'];

const pages = readPages();

/** The articles share a layout, and so do the chapters, and the pages of one folder. */
function layoutOf(address: string): string {
  if (address.endsWith('/read/')) return 'article';
  const isChapter = pages.some((page) => page.address === `${address}read/`);
  return isChapter ? 'chapter' : `/${address.split('/')[1]}`;
}

function choose(embeds: readonly Embed[], deep: number): Embed[] {
  const isFirst = ({ traits }: Embed, at: number): boolean =>
    traits.some((trait) => embeds.findIndex((other) => other.traits.includes(trait)) === at);
  return sampled(embeds, { ci: isFirst, deep, name: ({ address }) => address });
}

const demos = pages.flatMap(({ address, html }) =>
  [...html.matchAll(/<section id="(demo-[^"]+)"[^>]* data-layout="(\w+)"[^>]*>/g)].map(
    ([tag, embed, view]) => {
      const kind = tag.includes('data-steps') ? view! : 'traffic';
      return { address, embed: embed!, traits: [layoutOf(address), kind] };
    },
  ),
);

const labs = pages
  .filter(({ address, ids }) => ids.has('lab') && !WITHOUT_A_LAB.includes(address))
  .flatMap(({ address }) => ['lab', 'chapter'].map((embed) => ({ address, embed })));

/** Any text that's drawn outside an element. */
function listTextOutside(page: Page, selector: string): Promise<string[]> {
  return page.locator(selector).evaluate((inside) =>
    [...document.body.querySelectorAll('*')]
      .filter((element) => !inside.contains(element) && !element.contains(inside))
      .filter((element) => element.getBoundingClientRect().width > 1)
      .map((element) => element.textContent.trim().slice(0, 40))
      .filter(Boolean),
  );
}

test('every Embed button in the site is among the demos here', () => {
  const buttons = pages.flatMap(({ html }) => html.match(/<button[^>]* data-share="embed"/g) ?? []);
  expect(demos.length).toBeGreaterThan(0);
  expect(demos).toHaveLength(buttons.length);
});

test('every page with a demo has the script that plays it', () => {
  const withDemo = pages.filter(({ address }) => demos.some((demo) => demo.address === address));
  const silent = withDemo.filter(({ html }) => !html.includes('/Figure.astro_astro_type_script'));
  expect(silent.map(({ address }) => address)).toEqual([]);
});

for (const { address, embed } of choose(demos, 30)) {
  test(`${address}?embed=${embed} shows its figure, and nothing else`, async ({ page }) => {
    await page.setViewportSize({ width: 700, height: 900 });
    await page.goto(`${address}?embed=${embed}`);
    const demo = page.locator(`#${embed}`);
    await expect(demo).toHaveAttribute('data-state', 'open');
    const picture = demo.locator('[data-part=drawing]');
    for (const part of [picture, textOf(demo), actionOf(demo)])
      await expect(part).toBeInViewport({ ratio: 1 });
    expect((await picture.boundingBox())!.height).toBeGreaterThan(80);
    const width = await page.evaluate(() => document.documentElement.clientWidth);
    expect(await demo.boundingBox()).toMatchObject({ x: 0, y: 0, width });
    expect(await listTextOutside(page, `#${embed}`)).toEqual([]);

    await actionOf(demo).click();
    await expect(demo).toHaveAttribute('data-moves', '1');
  });
}

test('an embed of a demo that has left its page still shows that demo', async ({ page }) => {
  await page.goto('/write-operator/read/?embed=demo-reconcile', { waitUntil: 'commit' });
  await expect(actionOf(page.locator('#demo-reconcile'))).toBeInViewport();
});

// In CI, upgrade-wiki.full.spec.ts embeds a chapter, an incident and a playground.
const firstRehearsal = labs.find(({ address }) => address.startsWith('/rehearse/'));
const chosenLabs = sampled(labs, {
  ci: (lab) => lab === firstRehearsal,
  deep: 12,
  name: ({ address }) => address,
});

for (const { address, embed } of chosenLabs) {
  test(`${address}?embed=${embed} shows a working terminal`, async ({ page }) => {
    await page.goto(`${address}?embed=${embed}`);
    const terminal = page.locator('#lab .xterm-rows:visible').first();
    await expect(terminal).toContainText('root@', BOOT);
    await expect(terminal).toBeInViewport();
    await expect(page.getByRole('banner')).toHaveCount(0);
  });
}
