// What /start/ adds to the demos of answers.full.spec.ts. tests/demos/claims/ checks its figures.
import type { Locator } from '@playwright/test';
import { sampled } from '../sampling.ts';
import { expect, test } from './fixtures.ts';

const BOOT = { timeout: 60_000 };
const textOf = (demo: Locator): Locator => demo.locator('.q-demo-live .q-demo-text');

const DOT = '.q-dots > .q-dot';

test.describe('a recorded figure', () => {
  test.use({ contextOptions: { reducedMotion: 'no-preference' } });

  test('moves, fails and recovers without the simulator', async ({ page }) => {
    const workers: string[] = [];
    page.on('worker', (worker) => workers.push(worker.url()));
    await page.goto('/start/?embed=demo-load-balancer');
    const figure = page.locator('#demo-load-balancer');
    await expect(figure.locator(DOT).first()).toBeAttached();

    await figure.getByRole('button', { name: 'Switch off cp-1' }).click();
    await expect(figure.getByRole('switch')).not.toBeChecked();
    await expect(textOf(figure)).toContainText('Some requests fail');
    await expect(figure.locator('.q-crosses > .q-cross').first()).toBeAttached();
    await expect(textOf(figure)).toContainText('stops using cp-1');
    await expect(figure.getByRole('img')).toHaveAccessibleName(/sends to cp-2 and cp-3/);

    await figure.getByRole('slider').press('Home');
    await expect(figure.getByRole('switch')).toBeChecked();
    await expect(figure.getByRole('switch')).toBeDisabled();
    await figure.getByRole('slider').press('End');
    await expect(figure.locator(DOT).first()).toBeAttached();

    await figure.getByLabel('More').click();
    await figure.getByRole('button', { name: 'Pause' }).click();
    const listStates = (): string[] => document.getAnimations().map(({ playState }) => playState);
    await expect
      .poll(async () => new Set(await page.evaluate(listStates)))
      .toEqual(new Set(['paused']));
    await figure.getByRole('switch').click();
    await expect(textOf(figure)).toContainText('All three API servers');
    expect(workers).toEqual([]);
  });
});

test('one button fails both topologies within a phone’s screen, as a still', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('/start/#demo-stacked-loses-two');
  const figure = page.locator('#demo-stacked-or-external');
  await expect(figure).toBeInViewport({ ratio: 1 });
  const { height } = (await figure.boundingBox())!;
  expect(height).toBeLessThanOrEqual(620);

  await figure.getByRole('button', { name: 'Switch off cp-1 and cp-2' }).click();
  await expect(textOf(figure)).toContainText('Only the external cluster’s API survives');
  const [stacked, external] = await figure.getByRole('img').all();
  await expect(stacked!).toHaveAccessibleName(/has no quorum.*kubectl: fails/);
  await expect(stacked!.locator('.q-still-dots .q-cross').first()).toBeVisible();
  await expect(external!).toHaveAccessibleName(/has a quorum.*kubectl: works/);
  await expect(figure.locator(DOT)).toHaveCount(0);
  expect((await figure.boundingBox())!.height).toBe(height);

  await figure.getByLabel('More').click();
  await figure.getByRole('button', { name: 'Reset' }).click();
  await expect(textOf(figure)).toContainText('Everything works');
});

test('either topology can be embedded by itself, with its own sentence', async ({ page }) => {
  await page.goto('/start/?embed=demo-external-loses-two');
  const shown = page.locator('[data-demo]:visible');
  await expect(shown.getByRole('img')).toHaveAccessibleName(/^External/);
  await expect(page.locator(':is(h1, h2, h3, table):visible')).toHaveCount(0);
  const { width, x, y } = (await shown.boundingBox())!;
  expect([x, y]).toEqual([0, 0]);
  expect(width).toBe(await page.evaluate(() => document.documentElement.clientWidth));
  await shown.getByRole('button', { name: 'Switch off cp-1 and cp-2' }).click();
  await expect(textOf(shown)).toContainText('The API still works');
});

test('a figure whose recording doesn’t arrive shows its result', async ({ page }) => {
  await page.route('**/figure-recordings/*', (route) => route.fulfill({ status: 502 }));
  await page.goto('/start/?embed=demo-load-balancer');
  const figure = page.locator('#demo-load-balancer');
  await expect(figure.getByRole('alert')).toHaveText('This figure couldn’t be loaded.');
  await expect(figure.getByRole('img')).toHaveAccessibleName(/cp-1 is powered off/);
});

sampled(test)('the essay is presented from a figure, without its questions', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.goto('/start/?present#demo-scheduler-off');
  const room = page.locator('.q-present');
  const demo = room.locator('#demo-scheduler-off');
  await expect(demo).toBeVisible();
  await expect(page.locator('html')).toHaveCSS('font-size', '24px');
  const forward = async (): Promise<void> => {
    await expect(room.locator('[aria-busy=true]')).toHaveCount(0, BOOT);
    await page.keyboard.press('PageDown');
  };
  await forward();
  await expect(demo.getByRole('switch')).not.toBeChecked(BOOT);
  await forward();
  await expect(textOf(demo)).toContainText('stay Pending', BOOT);

  await page.goto('about:blank');
  await page.goto('/start/?present#demo-stacked-or-external');
  const figure = room.locator('#demo-stacked-or-external');
  await expect(figure).toBeVisible();
  await forward();
  await expect(textOf(figure)).toContainText('Only the external');
  await expect(textOf(figure)).toBeInViewport({ ratio: 1 });
  expect((await textOf(figure).boundingBox())!.width).toBeGreaterThan(800);

  await page.goto('about:blank');
  await page.goto('/start/?present#the-scheduler-picks-a-node');
  await expect(room).toContainText('It watches for pods');
  await expect(room.locator('q-choice')).toHaveCount(0);
});
