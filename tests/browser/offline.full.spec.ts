import type { Locator } from '@playwright/test';
import { actionOf, BOOT, textOf } from './demo-page.ts';
import { startDeployedSite, type DeployedSite } from './deployed-site.ts';
import { expect, test } from './fixtures.ts';
import { LabPage } from './lab-page.ts';
import { previewServer } from './servers.ts';

// With the other server, the HTTP cache could supply a file that the offline copy lacks.
test.use({ baseURL: previewServer.url, canPrefetch: true });

async function startSaving(panel: Locator): Promise<void> {
  await panel.getByRole('button', { name: 'Save for offline use' }).click();
  await expect(panel.getByRole('status')).toHaveText(/^The course takes \d\d MB on this device\.$/);
  expect(await panel.evaluate(() => caches.keys())).toEqual([]);
  // The control ignores a press that could be the second half of a double tap.
  await panel.getByRole('button', { name: 'Download it' }).click({ delay: 600 });
}

/** The time that saving takes depends on the machine's load, so this fails only if it stalls. */
async function expectSaved(status: Locator): Promise<void> {
  await expect(status).toContainText('Saved');
  for (let text = await status.innerText(); text.endsWith('MB…'); text = await status.innerText()) {
    await expect(status).not.toHaveText(text, { timeout: 60_000 });
  }
  await expect(status).toContainText('Saved for offline use on');
}

test('a saved course works offline, including its figures and labs', async ({ context, page }) => {
  // It downloads over a thousand files.
  test.slow();
  await page.goto('/start/');
  const offlinePanel = page.locator('q-offline');
  expect(await page.evaluate(() => navigator.serviceWorker.getRegistrations())).toEqual([]);
  await startSaving(offlinePanel);
  await expectSaved(offlinePanel.getByRole('status'));
  await page.evaluate(() => navigator.serviceWorker.ready);

  await context.setOffline(true);
  await page.goto('/answers/two-control-plane-nodes/#demo-two-nodes');
  const demo = page.locator('#demo-two-nodes');
  await actionOf(demo).click();
  await expect(textOf(demo)).toContainText('API is down');
  await demo.getByRole('switch', { name: 'Power of cp-1' }).click();
  await expect(demo.getByRole('img')).toHaveAccessibleName(/cp-1[^.]* off/, BOOT);
  const lab = new LabPage(page);
  await lab.open('/quorum/?from=home');
  await lab.terminal('workstation').focus();
  await lab.run('etcdctl endpoint status --cluster -w table');
  await lab.expectDone(1);
  await expect(page.locator('q-offline')).toContainText('You’re offline');
  // The JavaScript engine and the TypeScript compiler are only loaded when `node` first runs.
  await lab.open('/write-scheduler/');
  await lab.terminal('workstation').focus();
  await lab.type('node scheduler.ts');
  await expect(lab.screen).toContainText('my-scheduler is watching for pods');
  await page.goto('/glossary');
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Glossary');
  await page.keyboard.press('Control+k');
  await page.keyboard.type('sandbox');
  await expect(page.getByRole('dialog').getByRole('option').first()).toContainText('Playground');
  await page.goto('/newer-than-what-is-kept/');
  await expect(page.getByText('Pages added since you saved it')).toBeVisible();

  await context.setOffline(false);
  page.once('dialog', (dialog) => dialog.accept());
  await page.locator('q-offline').getByRole('button', { name: 'Remove offline copy' }).click();
  await expect(page.locator('q-offline')).toContainText('Offline copy removed');
  expect(await page.evaluate(() => caches.keys())).toEqual([]);
});

test.describe('after a deploy', () => {
  let site: DeployedSite;
  test.beforeEach(async () => void (site = await startDeployedSite()));
  test.afterEach(() => site.close());

  test('an interrupted update leaves the old copy whole, and resumes', async ({ page }) => {
    test.slow();
    const status = page.locator('q-offline').getByRole('status');
    const expectBuild = (name: string): Promise<void> =>
      expect(page.locator('html')).toHaveAttribute('data-deploy', name);
    site.deploy('first');
    await page.goto(`${site.url}/glossary/`);
    await startSaving(page.locator('q-offline'));
    await expectSaved(status);
    await page.evaluate(() => navigator.serviceWorker.ready);

    // The new pages arrive, but the simulator's script never does.
    site.deploy('second');
    let isStuck = false;
    site.fault = (path) => path.startsWith('/_astro/engine') && (isStuck = true);
    await page.reload();
    await expect(status).toContainText('Downloading a newer version');
    await expect.poll(() => isStuck, { timeout: 0 }).toBe(true);
    await page.goto('about:blank');

    site.fault = (_, response) => Boolean(response.destroy());
    const lab = new LabPage(page);
    await lab.open(`${site.url}/quorum/`);
    await expectBuild('first');
    await lab.terminal('workstation').focus();
    await lab.run('etcdctl endpoint status --cluster -w table');
    await lab.expectDone(1);

    site.fault = (_, response) => Boolean(response.writeHead(502).end());
    await page.goto(`${site.url}/glossary/`);
    await expectBuild('first');
    await expect(status).toContainText('Couldn’t update it. The server isn’t working (HTTP 502).');

    site.fault = (_, response) => Boolean(response.writeHead(503).end());
    await page.evaluate(() => dispatchEvent(new Event('online')));
    await expect(status, 'it tries again once it’s back online').toContainText('(HTTP 503)');

    site.fault = undefined;
    await page.getByRole('button', { name: 'Try again' }).click();
    await expect(status).toContainText('Downloading a newer version');
    await expect(status).not.toContainText('Downloading', { timeout: 0 });
    site.fault = () => true;
    await page.reload();
    await expectBuild('second');
    await expect(status).toContainText('Saved for offline use on');
  });
});

test('an offline phone shows why the lab can’t open', async ({ context, page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('/quorum/');
  await context.setOffline(true);
  await page.getByRole('link', { name: 'Open the lab' }).click();
  await expect(page.getByText('The lab couldn’t be loaded')).toBeInViewport();
});
