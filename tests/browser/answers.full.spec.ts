// The quick answers' demos in a browser. tests/demos/ checks what they show.
import type { Locator, Page } from '@playwright/test';
import { sampled } from '../sampling.ts';
import { dragHandle } from './drag-handle.ts';
import { expect, test } from './fixtures.ts';
import { expectZoomedText } from './zoom.ts';

const PHONE = { width: 390, height: 844 };
const textOf = (demo: Locator): Locator => demo.locator('.q-demo-live .q-demo-text');
const chartOf = (demo: Locator, name: string): Locator =>
  demo.locator('.q-demo-live').getByText(`${name} requests:`);

async function openDemo(page: Page, answer: string, id: string): Promise<Locator> {
  await page.goto(`/answers/${answer}/#demo-${id}`);
  return page.locator(`#demo-${id}`);
}

test('an early click is answered at once, and the playground continues the run', async ({
  page,
}) => {
  await page.setViewportSize(PHONE);
  const { promise: released, resolve: release } = Promise.withResolvers<void>();
  await page.route('**/live-demos*.js', (route) => released.then(() => route.continue()));
  const demo = await openDemo(page, 'two-control-plane-nodes', 'two-nodes');
  const power = demo.getByRole('switch', { name: 'Power of cp-2' });
  const measure = (): Promise<number> =>
    textOf(demo).evaluate(
      (text) =>
        text.getBoundingClientRect().top - text.closest('.q-demo')!.getBoundingClientRect().top,
    );
  await page.evaluate(() => document.fonts.ready);
  const captionTop = await measure();
  const firstText = await textOf(demo).innerText();
  await power.click();
  await expect(power).not.toBeChecked();
  await expect(demo).toContainText('Starting the cluster in your browser…');
  release();
  await expect(chartOf(demo, 'kubectl')).toContainText('Down', { timeout: 60_000 });
  await expect(chartOf(demo, 'Your app')).toContainText('Up');
  await expect(demo.getByRole('img', { name: 'Done' })).toBeVisible();
  await expect(page.locator('.q-announcer')).toContainText('kubectl requests: Down');
  await expect(page.locator('.q-demo-live :is([role=status], [aria-live])')).toHaveCount(0);
  expect(page.workers()).toHaveLength(1);
  expect(await measure()).toBeCloseTo(captionTop, 0);

  const handle = demo.getByRole('slider');
  const deadHost = demo.getByRole('img', { name: /cp-2: powered off/ });
  await dragHandle(handle, 0);
  await expect(textOf(demo)).toHaveText(firstText);
  await expect(deadHost).toHaveCount(0);
  await expect(demo).toContainText('Looking back at 00:00');
  expect(await measure()).toBeCloseTo(captionTop, 0);
  await handle.press('ArrowRight');
  await expect(handle).toHaveAttribute('aria-valuetext', /Power of cp-2: off/);
  await expect(deadHost).toBeVisible();
  await demo.getByRole('button', { name: 'Back to now' }).click();
  await expect(handle).toBeFocused();
  await expect(demo.getByRole('button', { name: 'Pause' })).toBeVisible();
  await handle.press('Home');
  await expect(deadHost).toHaveCount(0);
  await demo.getByRole('button', { name: 'Play' }).click();
  await expect(deadHost).toBeVisible();
  await expect(demo).not.toContainText('Looking back');

  await demo.getByRole('link', { name: 'Open with a terminal' }).click();
  await expect(page.getByRole('heading', { name: 'Continue from the demo' })).toBeVisible();
  await page.getByRole('button', { name: 'Open it' }).click();
  await expect(page.getByRole('region', { name: 'Terminals' })).toBeVisible();
  await page.setViewportSize({ width: 1366, height: 768 });
  await expect(page.locator('[data-target="host/cp-2"]')).toContainText('off', { timeout: 60_000 });
  await expect(page.locator('[data-target^="pod/default/shop-"]')).toHaveCount(2);
});

sampled(test)(
  'the link to the playground waits for a click that’s still queued',
  async ({ page }) => {
    const { promise: released, resolve: release } = Promise.withResolvers<void>();
    await page.route('**/live-demos*.js', (route) => released.then(() => route.continue()));
    const demo = await openDemo(page, 'two-control-plane-nodes', 'two-nodes');
    await demo.getByRole('switch', { name: 'Power of cp-2' }).click();
    await demo.getByRole('link', { name: 'Open with a terminal' }).click();
    release();
    await expect(page.getByRole('list', { name: 'Actions to replay' })).toContainText('cp-2', {
      timeout: 60_000,
    });
  },
);

test('the engine loads only near a demo, and a demo runs only in view', async ({ page }) => {
  const scripts: string[] = [];
  page.on('request', (request) => scripts.push(request.url()));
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
  await page.goto('/reference/choosing-a-topology/', { waitUntil: 'networkidle' });
  await page.setViewportSize(PHONE);
  await page.goto('/answers/two-zones/', { waitUntil: 'networkidle' });
  expect(scripts.filter((url) => /worker|engine|live-demos/.test(url))).toEqual([]);

  const demo = page.locator('#demo-two-zones');
  await demo.scrollIntoViewIfNeeded();
  await expect(demo.locator('.q-demo-clock')).toHaveText(/00:0[2-9]/, { timeout: 60_000 });
  await page.locator('.colophon').scrollIntoViewIfNeeded();
  // A running demo sends four frames a second.
  const isQuiet = async (): Promise<boolean> => {
    const before = await countFrames();
    await page.waitForTimeout(1_500);
    return (await countFrames()) === before;
  };
  await expect.poll(isQuiet).toBe(true);
  await demo.scrollIntoViewIfNeeded();
  await expect.poll(isQuiet).toBe(false);
  await demo.getByRole('button', { name: 'Pause' }).click();
  await expect.poll(isQuiet).toBe(true);

  await expectZoomedText(page);
});

test(
  'a demo with steps plays, steps back and resets',
  { tag: sampled(['@firefox']) },
  async ({ page }) => {
    const demo = await openDemo(page, 'etcd-split-brain', 'raft-write');
    await demo.getByRole('button', { name: 'Write a value' }).click();
    await expect(demo.locator('.q-demo-clock')).toHaveText(/Step [2-9] of/, { timeout: 60_000 });
    await demo.getByRole('button', { name: 'Previous step' }).click();
    await expect(demo.getByRole('button', { name: 'Play' })).toBeVisible();
    const next = demo.getByRole('button', { name: 'Next step' });
    while ((await next.getAttribute('aria-disabled')) === 'false') await next.click();
    await expect(textOf(demo)).toContainText('committed once 2 of 3 members had it on disk');
    await expect(demo.locator('.q-demo-live')).toContainText('(yours: committed)');
    await expect(demo.getByRole('img', { name: 'Done' })).toBeVisible();
    await demo.getByRole('button', { name: 'Reset' }).click();
    await expect(textOf(demo)).toContainText('Each row is one member’s log');
    await expect(demo.getByRole('img', { name: 'Goal' })).toBeVisible();
  },
);

test('an embed shows one demo, and its frame follows its height', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  const demo = await openDemo(page, 'etcd-split-brain', 'raft-partition');
  const copied = (): Promise<string> => page.evaluate('navigator.clipboard.readText()');
  await demo.getByRole('button', { name: 'Copy link' }).click();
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
  await embedded.getByRole('button', { name: /Cut off the leader/ }).click();
  await expect(textOf(embedded)).toContainText('never got an OK', { timeout: 60_000 });
  await expect.poll(gap).toBeCloseTo(0.5, -0.2);
});

test('print, a reader without JavaScript and a failed download all get the outcome', async ({
  page,
  browser,
}) => {
  const expectOutcome = async (demo: Locator): Promise<void> => {
    await expect(demo.getByText('The result:')).toBeVisible();
    await expect(demo.getByRole('img', { name: /cp-2: powered off/ })).toBeVisible();
    await expect(demo.getByRole('switch')).toHaveCount(0);
  };
  const plain = await (await browser.newContext({ javaScriptEnabled: false })).newPage();
  await expectOutcome(await openDemo(plain, 'two-control-plane-nodes', 'two-nodes'));

  await page.route('**/kubernetes-worker*', (route) => route.abort());
  const demo = await openDemo(page, 'two-control-plane-nodes', 'two-nodes');
  await expect(demo.getByRole('alert')).toContainText('couldn’t run');
  await expectOutcome(demo);

  const unopened = page.locator('#demo-four-nodes');
  await expect(unopened.getByText('The result:')).toBeHidden();
  await page.emulateMedia({ media: 'print' });
  await expect(unopened.getByText('The result:')).toBeVisible();
  await expect(unopened.getByRole('img', { name: /cp-4: powered off/ })).toBeVisible();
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
