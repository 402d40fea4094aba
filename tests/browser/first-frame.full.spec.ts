// What a page shows until its lab is ready: see src/lab/first-frame/README.md.
import { readFileSync } from 'node:fs';
import type { Locator, Page } from '@playwright/test';
import { problems } from '../../content/practice/troubleshooting/index.ts';
import { sampled } from '../sampling.ts';
import { findViolations } from './accessibility.ts';
import { expect, test } from './fixtures.ts';
import { chapter, LabPage } from './lab-page.ts';

const SCRIPTS = '**/_astro/*.js';
const WORKER = /-worker[^/]*\.js$/;
const KEY = 'quorate:last-screen:1:quorum';

const drawing = (page: Page, state = ''): Locator =>
  page.locator(`.q-stand-in${state && `[data-state=${state}]`} > svg:visible`);
const lastScreen = (page: Page): Locator => page.locator('.q-stand-in-screen[data-state=last]');

/** Holds back matching downloads until the returned function is called. */
async function hold(page: Page, pattern: string | RegExp): Promise<() => void> {
  const { promise, resolve } = Promise.withResolvers<void>();
  await page.context().route(pattern, (route) => promise.then(() => route.fallback()));
  return resolve;
}

/** Opens a page without its scripts, which leaves what its first paint showed. */
async function openBare(page: Page, address: string): Promise<void> {
  await page.goto('about:blank');
  await page.addInitScript(() => Reflect.deleteProperty(window, 'Worker'));
  await page.route(SCRIPTS, (route) => route.abort());
  await page.goto(address);
  await expect(page.locator('.q-first-frame')).toBeAttached();
}

type Box = Awaited<ReturnType<Locator['boundingBox']>>;

async function expectAt(element: Locator, box: Box, withinPx = 2): Promise<void> {
  const found = (await element.boundingBox())!;
  for (const side of ['x', 'y', 'width', 'height'] as const) {
    expect(Math.abs(found[side] - box![side]), side).toBeLessThan(withinPx);
  }
}

/** The build has no drawing for these windows, so it's stretched to where the live one will be. */
async function expectNearInOtherWindows(live: Page, address: string): Promise<void> {
  const context = await live.context().browser()!.newContext();
  const bare = await context.newPage();
  await openBare(bare, new URL(address, live.url()).href);
  for (const [width, height] of [
    [1440, 900],
    [1536, 730],
    [2560, 1440],
  ] as const) {
    for (const page of [live, bare]) await page.setViewportSize({ width, height });
    await expect(async () => {
      const box = await live.locator('.q-diagram-frame > svg').boundingBox();
      await expectAt(drawing(bare, 'start'), box, 8);
    }, `${width}×${height}`).toPass({ timeout: 20_000 });
  }
  await context.close();
}

for (const [address, width, height] of [
  ['/stacked/', 1366, 768],
  ...sampled([['/playground/', 1920, 1080] as const]),
] as const) {
  test(
    `${address} is drawn with the page, and takes keys and clicks`,
    { tag: sampled(['@firefox']) },
    async ({ page }) => {
      await page.setViewportSize({ width, height });
      await page.emulateMedia({ reducedMotion: 'no-preference' });
      const lab = new LabPage(page);
      const releaseWorker = await hold(page, WORKER);
      const releaseScripts = await hold(page, SCRIPTS);
      await page.goto(address, { waitUntil: 'commit' });
      const etcd = drawing(page, 'start').locator('[data-pick="component/cp-2/etcd"]');
      await etcd.click();
      await drawing(page, 'start').locator('[data-pick="power/cp-3"]').click();
      const box = await etcd.locator('.q-box-frame').boundingBox();
      const screen = await page.locator('.q-first-screen').boundingBox();
      await page.getByRole('textbox', { name: 'Input for workstation' }).click();
      await page.keyboard.type('mistake');
      await page.keyboard.press('Control+u');
      await page.keyboard.type('x=6\nech\tis$((');

      const note = page.locator('.q-input-note');
      await expect(note).toHaveAttribute('data-typed', 'ech…is$((');

      releaseScripts();
      await expect(lab.terminal('workstation')).toBeFocused();
      await expectAt(etcd.locator('.q-box-frame'), box);
      await page.keyboard.type('x*7');
      await expect(note).toHaveAttribute('data-typed', 'ech…is$((x*7');

      const faintest = page.evaluate(async () => {
        let opacity = 1;
        for (let isCovered = true; isCovered;) {
          await new Promise(requestAnimationFrame);
          isCovered = document.querySelector('.q-stand-in') !== null;
          const part = `${isCovered ? '.q-stand-in' : '.q-diagram-pane'} .is-component`;
          opacity = Math.min(opacity, +getComputedStyle(document.querySelector(part)!).opacity);
        }
        return opacity;
      });
      releaseWorker();
      expect(await faintest).toBe(1);
      await expect(lab.inspector).toHaveAccessibleName(/etcd on cp-2/);
      await page.keyboard.type('))\n');
      await expect(lab.screen).toContainText('is42');
      await expect(lab.machine('cp-3')).toContainText('powered off');
      await expect(page.locator('.q-stand-in, .q-stand-in-screen')).toHaveCount(0);
      await expectAt(lab.shape('component/cp-2/etcd').locator('.q-box-frame'), box);
      await lab.inspector.getByRole('button', { name: 'Close inspector' }).click();
      await expectAt(page.locator('.q-screens'), screen);
      await expectNearInOtherWindows(page, address);
    },
  );
}

sampled(test)(
  'a first frame never shows another cluster, or a view that is held back',
  async ({ page }) => {
    for (const address of [
      '/stacked/#step-look',
      '/stacked/#lab=abc',
      '/playground/?topology=etcd-5',
      `/playground/?problem=${problems[0]!.id}`,
      '/essentials/high-availability/?lab=essentials-five-nodes/stacked-4',
    ]) {
      await openBare(page, address);
      await expect(page.locator('.q-first-stage'), address).toBeVisible();
      await expect(drawing(page), address).toHaveCount(0);
    }
    await openBare(page, '/essentials/control-plane/');
    await expect(drawing(page)).toContainText('Decides what runs where');
    await expect(drawing(page)).not.toContainText('etcd');
    await openBare(page, '/essentials/high-availability/');
    await expect(drawing(page)).not.toContainText('cp-2');
    await openBare(page, '/essentials/high-availability/?lab=essentials-external');
    await expect(drawing(page)).toContainText('etcd-3');
    expect(await findViolations(page, '#lab')).toEqual([]);
  },
);

sampled(test)(
  'a link to a step shows that step’s cluster while the lab prepares',
  async ({ page }) => {
    const releaseWorker = await hold(page, WORKER);
    await page.goto('/quorum/#step-two-down', { waitUntil: 'commit' });
    await expect(drawing(page, 'step')).toContainText('2 of 3', { timeout: 30_000 });
    releaseWorker();
    await expect(page.locator('.q-stand-in')).toHaveCount(0, { timeout: 60_000 });
    await expect(new LabPage(page).picture).toContainText('2 of 3');
  },
);

test('a phone’s sheet opens on the first frame', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await hold(page, /mount-lab|-worker[^/]*\.js$/);
  await page.goto('/playground/');
  await expect(drawing(page)).toHaveCount(0);
  await page.locator('.q-frame-open').click();
  await expect(drawing(page, 'start')).toContainText('cp-3');
});

test(
  'a reopened lab shows its last screen until it has caught up',
  { tag: sampled(['@firefox']) },
  async ({ page }) => {
    const lab = new LabPage(page);
    await lab.open();
    await lab.perform(lab.machine('etcd-3'), 'Power off');
    await lab.terminal('workstation').focus();
    await lab.run('echo left behind');
    await lab.openTerminal('etcd-1');
    await lab.expectPrompt('etcd-1');
    await lab.terminal('etcd-1').focus();
    await lab.run(`echo '<b>'is$((6*7))`);
    await expect
      .poll(() => page.evaluate((key) => localStorage.getItem(key), KEY))
      .toContain('is42');
    const box = await lab.machine('etcd-3').boundingBox();

    const releaseWorker = await hold(page, WORKER);
    const releaseScripts = await hold(page, SCRIPTS);
    // In Firefox, `page.reload` would wait for the scripts.
    await page.evaluate(() => void setTimeout(() => location.reload()));
    await expect(drawing(page, 'last')).toContainText('2 of 3');
    await expect(lastScreen(page)).toContainText('<b>is42');
    await expectAt(page.locator('[data-pick="host/etcd-3"]'), box);
    await page.getByRole('textbox', { name: 'Input for etcd-1' }).click();
    await page.keyboard.type('echo on-$(host');
    releaseScripts();
    await expect(lab.terminal('etcd-1')).toBeFocused();
    await page.keyboard.type('name)\n');
    const tab = (name: string): Locator => lab.lab.getByRole('tab', { name });
    await tab('workstation').click();
    await expect(lastScreen(page)).toContainText('left behind');
    await tab('etcd-1').click();
    await expect(lastScreen(page)).toContainText('<b>is42');
    const uncovered = page.evaluate(async () => {
      while (document.querySelector('[data-covered]')) await new Promise(requestAnimationFrame);
      return document.querySelector('.q-workspace')!.textContent;
    });
    releaseWorker();
    expect(await uncovered).toMatch(/2 of 3[^]*<b>is42/);
    await expect(lab.screen).toContainText('on-etcd-1');

    await lab.openMore();
    await lab.lab.getByRole('button', { name: 'Start over' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Start over' }).click();
    await lab.expectPrompt();
    await openBare(page, chapter);
    await expect(drawing(page, 'start')).toContainText('3 of 3');
    expect(await page.evaluate((key) => localStorage.getItem(key), KEY)).toBeNull();
  },
);

sampled(test)(
  'a returning reader gets their step, ticks and time while the lab catches up',
  async ({ page }) => {
    const lab = new LabPage(page);
    const ticks = page.locator('[data-shown] .q-checklist .is-done');
    await lab.open('/stacked/');
    await lab.terminal('workstation').focus();
    await lab.run('kubectl get nodes');
    await expect(ticks).toHaveCount(1);
    await page.waitForFunction(() =>
      localStorage['quorate:last-screen:1:stacked']?.includes('"tasksDone":1'),
    );
    // Stored progress outlasts an Undo, so it can have a step that this lab hasn't passed.
    const step = await page.locator('[data-shown]').getAttribute('data-page-step');
    await page.evaluate((ids) => {
      localStorage['quorate:progress:1:stacked'] = ids;
      localStorage['quorate:reopened-steps:1:stacked'] = ids;
    }, `["${step}"]`);
    await hold(page, WORKER);
    await page.reload();
    await expect(ticks).toHaveCount(1);
    await expect(lab.progress).toHaveAccessibleName(/^0 of/);
    await expect(lab.lab.locator('.q-clock')).not.toHaveText('00:00');

    await openBare(page, '/stacked/');
    await expect(page.locator('.q-page:visible')).toHaveCount(1);
    await expect(page.locator('.q-page').first()).toBeVisible();
    await page.evaluate(() => (localStorage['quorate:reopened-steps:1:stacked'] = '[]'));
    await page.reload();
    await expect(page.locator('.q-page').nth(1)).toBeVisible();
  },
);

sampled(test)('a reopened incident shows its last screen too', async ({ page }) => {
  const lab = new LabPage(page);
  await lab.open('/incidents/node-not-ready/');
  await lab.openTerminal('cp-1');
  await lab.expectPrompt('cp-1');
  await lab.terminal('cp-1').focus();
  await lab.run('echo is$((6*7))');
  await page.waitForFunction(() =>
    Object.entries(localStorage).some((pair) => /last-screen.*is42/s.test(pair.join())),
  );
  const releaseWorker = await hold(page, WORKER);
  await page.reload();
  await expect(lastScreen(page)).toContainText('is42');
  await expect(drawing(page, 'last')).toContainText('cp-1');
  releaseWorker();
  await expect(page.locator('[data-covered]')).toHaveCount(0, { timeout: 60_000 });
  await expect(lab.screen).toContainText('is42');
});

test('a stored last screen is shown only if it’s intact and its record’s', async ({ page }) => {
  await openBare(page, chapter);
  const build = await page.locator('.q-first-frame').getAttribute('data-build');
  const stored = JSON.parse(readFileSync('tests/host/stored/last-screen-1.json', 'utf8'));
  const sample = { ...JSON.parse(stored[KEY]), build };
  const reopen = async (change: object | string): Promise<void> => {
    const text = typeof change === 'string' ? change : JSON.stringify({ ...sample, ...change });
    const record = JSON.stringify({ count: 1, stamp: sample.stamp });
    const values = { [KEY]: text, 'quorate:record:quorum': record };
    await page.evaluate((all) => void Object.assign(localStorage, all), values);
    await page.reload();
  };
  // The sample doesn't say which terminal was in front.
  for (const change of [{}, { terminal: 'constructor' }, { terminal: ['workstation'] }]) {
    await reopen(change);
    await expect(drawing(page, 'last')).toContainText('2 of 3');
    await expect(lastScreen(page)).toContainText('is42');
    await expect(page.getByRole('textbox', { name: 'Input for workstation' })).toBeAttached();
  }
  for (const change of [
    '{"stamp":',
    { stamp: 'other' },
    { build: 'other' },
    { screens: null },
    { drawing: ['svg', {}, ['script', {}]] },
  ]) {
    await reopen(change);
    await expect(drawing(page), JSON.stringify(change)).toHaveCount(0);
    await expect(lastScreen(page)).toHaveCount(0);
  }
  await reopen({ drawing: ['svg', { onclick: 'x', style: 'y', width: '9' }, '<a>'] });
  expect(await drawing(page).evaluate((svg) => svg.outerHTML)).toBe(
    '<svg width="9">&lt;a&gt;</svg>',
  );

  // The picture is from another step, and could answer this one's puzzle.
  await page.goto('/essentials/control-plane/');
  const covered = await page.locator('template[data-of]').getAttribute('data-covered');
  const heading = await page.locator(`#step-${covered} h2`).getAttribute('id');
  const ofEssentials = await page.locator('.q-first-frame').getAttribute('data-build');
  await page.evaluate(
    (text) => {
      localStorage['quorate:record:essentials-control-plane'] = text;
      localStorage['quorate:last-screen:1:essentials-control-plane'] = text;
    },
    JSON.stringify({ ...sample, build: ofEssentials, count: 1 }),
  );
  await page.goto('about:blank');
  await page.goto(`/essentials/control-plane/#${heading}`);
  await expect(lastScreen(page)).toContainText('is42');
  await expect(drawing(page)).toHaveCount(0);

  // Nor is another step's picture shown under the tab of a different view.
  for (const [tab, count] of [
    ['architecture', 1],
    ['network', 0],
  ] as const) {
    await page.evaluate(
      (text) => (localStorage['quorate:last-screen:1:essentials-control-plane'] = text),
      JSON.stringify({ ...sample, build: ofEssentials, tab }),
    );
    await page.goto('about:blank');
    await page.goto('/essentials/control-plane/');
    await expect(lastScreen(page)).toContainText('is42');
    await expect(drawing(page), tab).toHaveCount(count);
  }
});
