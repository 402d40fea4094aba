// A figure between a press and its result. Each test holds a download back, so none needs timing.
import type { Locator, Page } from '@playwright/test';
import { sampled } from '../sampling.ts';
import { actionOf, BOOT, PHONE, textOf } from './demo-page.ts';
import { expect, test } from './fixtures.ts';

const PLAYER = /open-demos\./;
const ENGINE = /kubernetes-worker/;
/** Whatever says how the cluster is doing, as opposed to what it consists of. */
const STATUSES =
  '[data-part=text], [data-part=times], .q-dot, .q-cross, .q-member-dot, .q-connector, .q-rule-call, text:not(.is-title)';

/** Holds the downloads that match, until the returned function is called. */
async function hold(page: Page, files: RegExp): Promise<() => void> {
  const { promise: released, resolve: release } = Promise.withResolvers<void>();
  await page.route(files, (route) => released.then(() => route.continue()));
  return release;
}

const switchOf = (demo: Locator, host: string): Locator =>
  demo.getByRole('switch', { name: `Power of ${host}` });

async function expectOnly(demo: Locator, power: string[]): Promise<void> {
  await expect(demo.getByText('The cluster is catching up')).toBeVisible();
  await expect(demo.locator(STATUSES).visible()).toHaveCount(0);
  await expect(demo.getByRole('img'), 'its description is out of date').toHaveCount(0);
  await expect(demo.locator('.q-host-power > *').visible()).toHaveText(power);
}

sampled(test)(
  'presses show what’s certain, before the player and before the cluster',
  async ({ page }) => {
    await page.emulateMedia({ reducedMotion: 'no-preference' });
    const releasePlayer = await hold(page, PLAYER);
    const releaseEngine = await hold(page, ENGINE);
    await page.goto('/answers/two-control-plane-nodes/#demo-two-nodes');
    const demo = page.locator('#demo-two-nodes');
    await switchOf(demo, 'cp-1').click();
    await expectOnly(demo, ['powered off']);
    await expect(demo.locator('.is-card > .is-title').visible()).toHaveText(['cp-1', 'cp-2']);

    releasePlayer();
    await expect(demo).toHaveAttribute('data-moves', 'live');
    await expect(switchOf(demo, 'cp-1')).not.toBeChecked();
    await expectOnly(demo, ['powered off']);
    await expect(page.locator('.q-announcer')).toContainText('catching up');
    await switchOf(demo, 'cp-2').click();
    await switchOf(demo, 'cp-1').click();
    await expectOnly(demo, ['powering on', 'powered off']);

    releaseEngine();
    await expect(demo.getByRole('img')).toHaveAccessibleName(/cp-2 is powered off/, BOOT);
    await expect(demo.locator('.q-host-power').visible()).toHaveCount(0);
    await expect(switchOf(demo, 'cp-1')).toBeChecked();
    await expect(page.locator('.q-announcer')).toContainText('API is down');
  },
);

test('starting again doesn’t wait for the cluster', async ({ page }) => {
  await hold(page, ENGINE);
  await page.goto('/');
  const demo = page.locator('[data-demo]');
  await expect(demo).toHaveAttribute('data-state', 'open');
  // The API could refuse, so nothing is certain.
  await demo.getByRole('button', { name: 'Delete the pod on worker-1' }).click();
  await expectOnly(demo, []);
  await switchOf(demo, 'worker-2').click();
  await expectOnly(demo, ['powered off']);
  await actionOf(demo).click();
  await expect(textOf(demo)).toBeVisible();
  await expect(switchOf(demo, 'worker-2')).toBeChecked();
});

test('a rule’s button is answered before the player has loaded', async ({ page }) => {
  const release = await hold(page, PLAYER);
  await page.goto('/rules/#demo-rule-quorum');
  const demo = page.locator('#demo-rule-quorum');
  await actionOf(demo).click();
  await expectOnly(demo, []);
  release();
  await expect(demo).toHaveAttribute('data-moves', '1');
  await expect(textOf(demo)).toBeVisible();
});

test('a failed download takes back a press, and its notice leaves room to retry', async ({
  page,
}) => {
  await page.setViewportSize(PHONE);
  const { promise: isPressed, resolve: press } = Promise.withResolvers<void>();
  await page.route(/two-nodes\.json/, (route) => isPressed.then(() => route.abort()), { times: 1 });
  await page.goto('/answers/two-control-plane-nodes/#demo-two-nodes');
  const demo = page.locator('#demo-two-nodes');
  await switchOf(demo, 'cp-1').click();
  press();
  await expect(page.locator('.q-load-notice')).toBeVisible();
  const retry = demo.getByRole('button', { name: 'Try again' });
  const notice = (await page.locator('.q-load-notice').boundingBox())!;
  expect((await retry.boundingBox())!.y).toBeGreaterThan(notice.y + notice.height);

  await hold(page, /two-nodes\.json/);
  await retry.click();
  await expect(switchOf(demo, 'cp-1')).toBeChecked();
  await expect(textOf(demo)).toBeVisible();
});
