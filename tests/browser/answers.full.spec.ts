// The quick answers' demos in a browser. tests/demos/ checks what they show.
import type { Locator, Page } from '@playwright/test';
import { sampled } from '../sampling.ts';
import { actionOf, BOOT, chooseFromMenu, finishMove, PHONE } from './demo-page.ts';
import { textOf, watchSimulator, toolOf } from './demo-page.ts';
import { dragHandle } from './drag-handle.ts';
import { expect, test } from './fixtures.ts';
import { expectZoomedText } from './zoom.ts';

async function openDemo(page: Page, answer: string, id: string): Promise<Locator> {
  await page.goto(`/answers/${answer}/#demo-${id}`);
  return page.locator(`#demo-${id}`);
}

test('an early click is answered at once, and the playground continues the recording', async ({
  page,
}) => {
  await page.setViewportSize(PHONE);
  await page.clock.install();
  const { promise: released, resolve: release } = Promise.withResolvers<void>();
  await page.route('**/open-demos*.js', (route) => released.then(() => route.continue()));
  const demo = await openDemo(page, 'dead-node', 'dead-node');
  const power = demo.getByRole('switch', { name: 'Power of worker-2' });
  const measure = async (): Promise<number> => (await demo.boundingBox())!.height;
  await page.evaluate(() => document.fonts.ready);
  const height = await measure();
  const firstText = await textOf(demo).innerText();
  await power.click();
  await expect(power).not.toBeChecked();
  await expect(demo.locator('.q-demo-clock')).toContainText('Loading');
  release();
  await finishMove(demo);
  await expect(demo).toHaveAttribute('data-done');
  expect(page.workers()).toEqual([]);
  expect(await measure()).toBeCloseTo(height, 0);

  const handle = demo.getByRole('slider');
  const deadHost = demo.getByRole('img', { name: /worker-2[^.]* off/ });
  await dragHandle(handle, 0);
  await expect(textOf(demo)).toHaveText(firstText);
  await expect(deadHost).toHaveCount(0);
  await expect(demo).toContainText('Looking back');
  expect(await measure()).toBeCloseTo(height, 0);
  await handle.press('ArrowRight');
  await expect(handle).toHaveAttribute('aria-valuetext', /Power of worker-2: off/);
  await expect(deadHost).toBeVisible();
  await handle.press('Home');
  await expect(deadHost).toHaveCount(0);
  await toolOf(demo, 'Play').click();
  await expect(deadHost).toBeVisible();
  await expect(demo).not.toContainText('Looking back');

  await chooseFromMenu(demo, 'Open with a terminal');
  await expect(page.getByRole('heading', { name: 'Continue from the demo' })).toBeVisible();
  await page.getByRole('button', { name: 'Open it' }).click();
  await expect(page.getByRole('region', { name: 'Terminals' })).toBeVisible();
  await page.setViewportSize({ width: 1366, height: 768 });
  await expect(page.locator('[data-target="host/worker-2"]')).toContainText('off', BOOT);
  // The third is the replacement, so the run goes on from the end of the recording.
  await expect(page.locator('[data-target^="pod/default/shop-"]')).toHaveCount(3);
});

sampled(test)(
  'the link to the playground waits for a click that’s still queued',
  async ({ page }) => {
    // Only the first switch's action is recorded.
    for (const host of ['cp-2', 'cp-1']) {
      const { promise: released, resolve: release } = Promise.withResolvers<void>();
      await page.route('**/open-demos*.js', (route) => released.then(() => route.continue()));
      const demo = await openDemo(page, 'two-control-plane-nodes', 'two-nodes');
      await demo.getByRole('switch', { name: `Power of ${host}` }).click();
      await chooseFromMenu(demo, 'Open with a terminal');
      release();
      await expect(page.getByRole('list', { name: 'Actions to replay' })).toContainText(host, BOOT);
    }
  },
);

sampled(test)(
  'with Save-Data, the cluster waits for a switch, and runs only in view',
  async ({ page }) => {
    const simulator = watchSimulator(page);
    await page.clock.install();
    await page.addInitScript(() => {
      const counts = Object.assign(window, { frames_: 0 });
      window.Worker = class extends Worker {
        constructor(...parameters: ConstructorParameters<typeof Worker>) {
          super(...parameters);
          this.addEventListener('message', () => counts.frames_++);
        }
      };
    });
    const countFrames = (): Promise<number> => page.evaluate('frames_');
    await page.setViewportSize(PHONE);
    const demo = await openDemo(page, 'two-control-plane-nodes', 'two-nodes');
    await finishMove(demo);
    await page.waitForLoadState('networkidle');
    expect(simulator).toEqual([]);

    const power = demo.getByRole('switch', { name: 'Power of cp-1' });
    await power.focus();
    await expect.poll(() => page.workers()).toHaveLength(1);
    await page.keyboard.press('Space');
    await expect(power).not.toBeChecked();
    await expect(textOf(demo)).toContainText('API is down', BOOT);
    await expect(demo).toHaveAttribute('data-moves', 'live');

    await page.locator('.colophon').scrollIntoViewIfNeeded();
    // A running demo sends several frames a second.
    const isQuiet = async (): Promise<boolean> => {
      const before = await countFrames();
      await page.waitForTimeout(1_500);
      return (await countFrames()) === before;
    };
    await expect.poll(isQuiet).toBe(true);
    await demo.scrollIntoViewIfNeeded();
    await expect.poll(isQuiet).toBe(false);
    await toolOf(demo, 'Pause').click();
    await expect.poll(isQuiet).toBe(true);

    await actionOf(demo).click();
    await expect(demo).toHaveAttribute('data-moves', '0');
    await expect(power).toBeChecked();
    await expectZoomedText(page);
  },
);

test.describe('without Save-Data', () => {
  test.use({ canPrefetch: true });

  test('a quick answer starts its cluster unasked, and no other page does', async ({ page }) => {
    const simulator = watchSimulator(page);
    await page.clock.install();
    // The request is enough, and a boot takes seconds.
    await page.route('**/kubernetes-worker*', (route) => route.abort());
    for (const address of ['/reference/choosing-a-topology/#demo-two-zones', '/']) {
      await page.goto(address);
      await finishMove(page.locator('[data-demo]'));
      await page.waitForLoadState('networkidle');
      expect(simulator, address).toEqual([]);
    }
    const demo = await openDemo(page, 'two-zones', 'two-zones');
    await expect.poll(() => simulator).not.toEqual([]);

    // The recording doesn't need it.
    await actionOf(demo).click();
    await finishMove(demo);
    await expect(demo).toHaveAttribute('data-moves', '1');
  });
});

test('a figure works by keyboard, and its switches show in forced colors', async ({ page }) => {
  await page.emulateMedia({ forcedColors: 'active' });
  const demo = await openDemo(page, 'control-plane-down', 'control-plane-off');
  const [power, more] = [demo.getByRole('switch'), demo.getByLabel('More')];
  const readColors = (): Promise<string[]> =>
    power.locator('i').evaluate((track) => {
      const knob = getComputedStyle(track, '::before');
      const others = [track, document.body].map((one) => getComputedStyle(one));
      return [knob, ...others].map(({ backgroundColor }) => backgroundColor);
    });
  for (const isOn of [true, false]) {
    await expect(power).toBeChecked({ checked: isOn });
    const [knob, track, ground] = await readColors();
    expect([knob, ground]).not.toContain(track);
    if (isOn) await power.press('Space');
  }
  await expect(demo.locator('.q-still-dots .q-cross:visible').first()).toBeVisible();

  await page.keyboard.press('Tab');
  await expect(actionOf(demo)).toBeFocused();
  await page.keyboard.press('Tab');
  await expect(toolOf(demo, 'Pause')).toBeFocused();
  for (const key of ['Tab', 'Enter', 'Tab']) await page.keyboard.press(key);
  await expect(demo.getByRole('button', { name: 'Slow motion' })).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(more).toBeFocused();
  await expect(demo.getByRole('button', { name: 'Slow motion' })).toBeHidden();
  for (const key of ['Enter', 'Tab', 'Tab', 'Enter']) await page.keyboard.press(key);
  await expect(power, 'after Reset').toBeChecked();
  await expect(more).toBeFocused();
});

test(
  'a demo with steps plays, steps back and resets',
  { tag: sampled(['@firefox']) },
  async ({ page }) => {
    const demo = await openDemo(page, 'etcd-split-brain', 'raft-write');
    const firstText = await textOf(demo).innerText();
    await actionOf(demo).click();
    await expect(demo.locator('.q-demo-clock')).toHaveText(/Step [2-9] of/);
    await demo.getByRole('button', { name: 'Previous step' }).click();
    await expect(demo.locator('[data-tool=play]')).toHaveText('Play');
    const next = demo.getByRole('button', { name: 'Next step' });
    while ((await next.getAttribute('aria-disabled')) === 'false') await next.click();
    await expect(textOf(demo)).toContainText('committed once 2 of 3 members had it on disk');
    await expect(demo.locator('.q-demo-live')).toContainText('(this write: committed)');
    await expect(demo).toHaveAttribute('data-done');
    await chooseFromMenu(demo, 'Reset');
    await expect(textOf(demo)).toHaveText(firstText);
    await expect(demo).not.toHaveAttribute('data-done');
  },
);

test('an embed shows one demo, and its frame follows its height', async ({ page, context }) => {
  await page.clock.install();
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  const demo = await openDemo(page, 'etcd-split-brain', 'raft-partition');
  const copied = (): Promise<string> => page.evaluate('navigator.clipboard.readText()');
  await chooseFromMenu(demo, 'Copy link');
  await expect.poll(copied).toBe(page.url());
  await demo.getByRole('button', { name: 'Embed' }).click();
  await expect.poll(copied).toContain('<iframe');
  const body = `<!doctype html><div style="width: 380px">${await copied()}</div>`;
  const wiki = new URL('/wiki', page.url()).href;
  await page.route(wiki, (route) => route.fulfill({ body, contentType: 'text/html' }));
  await page.goto(wiki);
  const frame = page.frameLocator('iframe');
  const embedded = frame.locator('[data-demo]:visible');
  await expect(embedded).toHaveId('demo-raft-partition');
  await expect(frame.locator(':is(h1, h2, header, footer):visible')).toHaveCount(0);
  const gap = async (): Promise<number> =>
    (await page.locator('iframe').boundingBox())!.height - (await embedded.boundingBox())!.height;
  await expect.poll(gap).toBeCloseTo(0.5, -0.2);
  await actionOf(embedded).click();
  await finishMove(embedded);
  await expect(textOf(embedded)).toContainText('never got an OK');
  await expect.poll(gap).toBeCloseTo(0.5, -0.2);
});

test('print, a reader without JavaScript and a failed download all get the outcome', async ({
  page,
  browser,
}) => {
  const expectOutcome = async (demo: Locator): Promise<void> => {
    await expect(demo.getByText('The result:')).toBeVisible();
    await expect(demo.getByRole('img', { name: /cp-2[^.]* off/ })).toBeVisible();
    await expect(demo.getByRole('switch')).toHaveCount(0);
  };
  const plain = await (await browser.newContext({ javaScriptEnabled: false })).newPage();
  await expectOutcome(await openDemo(plain, 'two-control-plane-nodes', 'two-nodes'));

  await page.route('**/figure-recordings/two-nodes.json', (route) => route.abort());
  const demo = await openDemo(page, 'two-control-plane-nodes', 'two-nodes');
  await expect(demo.getByRole('alert')).toContainText('couldn’t');
  await expectOutcome(demo);

  const unopened = page.locator('#demo-four-nodes');
  await expect(unopened.getByText('The result:')).toBeHidden();
  await page.emulateMedia({ media: 'print' });
  await expect(unopened.getByText('The result:')).toBeVisible();
  await expect(unopened.getByRole('img', { name: /cp-4[^.]* off/ })).toBeVisible();
  await expect(unopened.getByRole('button')).toHaveCount(0);
});

test('a distribution can be picked and linked', async ({ page }) => {
  const heading = page.locator('.distributions h2:visible');
  await page.goto('/answers/where-is-my-control-plane/');
  await expect(heading).toHaveText('EKS');
  await page.getByRole('button', { name: 'k3s' }).click();
  await expect(page.getByRole('img', { name: /API server: in the k3s process/ })).toBeVisible();
  await page.reload();
  await expect(heading).toHaveText('k3s');
  await page.emulateMedia({ media: 'print' });
  await expect(heading).toHaveCount(8);
});
