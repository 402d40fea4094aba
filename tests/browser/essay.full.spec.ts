// What /start/ adds to the demos of answers.full.spec.ts. tests/demos/claims/ checks its figures.
import type { Locator } from '@playwright/test';
import { sampled } from '../sampling.ts';
import { expect, test } from './fixtures.ts';

const BOOT = { timeout: 60_000 };
const textOf = (demo: Locator): Locator => demo.locator('.q-demo-live .q-demo-text');

test('one switch fails both topologies, and either Reset restores both', async ({ page }) => {
  await page.goto('/start/#demo-stacked-loses-two');
  const stacked = page.locator('#demo-stacked-loses-two');
  const external = page.locator('#demo-external-loses-two');
  const [left, right] = [(await stacked.boundingBox())!, (await external.boundingBox())!];
  expect(right.y).toBe(left.y);

  await stacked.getByRole('switch').click();
  await expect(external.getByRole('switch')).not.toBeChecked();
  await expect(textOf(stacked)).toContainText('The API is down', BOOT);
  await expect(textOf(external)).toContainText('works with 1 of 3 API servers', BOOT);

  await external.getByRole('button', { name: 'Reset' }).click();
  await expect(stacked.getByRole('switch')).toBeChecked();
  await expect(textOf(stacked)).toContainText('All 3 etcd members are up');
});

test('a figure of the pair can be embedded by itself', async ({ page }) => {
  await page.goto('/start/?embed=demo-external-loses-two');
  const shown = page.locator('[data-demo]:visible');
  await expect(shown).toHaveId('demo-external-loses-two');
  await expect(page.locator(':is(h1, h2, h3, table):visible')).toHaveCount(0);
  const { width, x, y } = (await shown.boundingBox())!;
  expect([x, y]).toEqual([0, 0]);
  expect(width).toBe(await page.evaluate(() => document.documentElement.clientWidth));
  await shown.getByRole('switch').click();
  await expect(shown.getByRole('switch')).not.toBeChecked();
  await expect(page.locator('#demo-stacked-loses-two')).not.toHaveAttribute('data-used');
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
  await page.goto('/start/?present#the-scheduler-picks-a-node');
  await expect(room).toContainText('It watches for pods');
  await expect(room.locator('q-choice')).toHaveCount(0);
});
