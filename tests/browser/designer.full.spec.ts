import { readFileSync } from 'node:fs';
import type { Locator, Page } from '@playwright/test';
import { findViolations } from './accessibility.ts';
import { collectErrors } from './content-policy.ts';
import { expect, test } from './fixtures.ts';
import { policyServer } from './servers.ts';

const SMALL = 'etcd=stacked&controlPlanes=1&workers=1&loadBalancers=1';

const button = (within: Page | Locator, name: string | RegExp): Locator =>
  within.getByRole('button', { name });
const status = (page: Page): Locator => page.locator('.q-designer-run [role=status]');
const row = (page: Page, title: string): Locator =>
  page.locator('.q-results tbody').filter({ has: button(page, title) });

async function downloadFrom(page: Page, name: RegExp): Promise<string> {
  const [file] = await Promise.all([page.waitForEvent('download'), button(page, name).click()]);
  return readFileSync(await file.path(), 'utf8');
}

test('a design is edited, kept in the URL, and needs no worker until it runs', async ({ page }) => {
  await page.goto('/designer/?workers=12');
  await expect(page.getByRole('alert')).toContainText('workers must be a whole number from 0 to 9');
  await page.getByLabel('etcd topology').selectOption('external');
  await expect(page.getByRole('alert')).toBeHidden();
  await page.getByLabel('Zone of etcd-3').selectOption('zone-a');
  await expect(page.getByLabel('Zone of etcd-3')).toBeFocused();
  await expect(page).toHaveURL(/zones\.zone-a=lb,cp-1,etcd-1,etcd-3,worker-1&/);
  await page.reload();
  await expect(page.getByRole('group', { name: 'zone-a' })).toContainText('etcd-3');
  expect(page.workers()).toEqual([]);

  await page.route('**/drill-worker*', (route) => route.abort());
  await button(page, 'Run all failures').click();
  await expect(status(page)).toContainText('The simulator couldn’t be loaded');
});

test('failures are run, cancelled, compared, exported and opened as a lab', async ({ page }) => {
  const errors = collectErrors(page);
  await page.goto(`${policyServer.url}/designer/?${SMALL}`);
  await button(page, 'Run all failures').click();
  await button(page, 'Cancel').click();
  await expect(status(page)).toContainText('Cancelled.');
  await expect.poll(() => page.workers()).toEqual([]);
  await page.locator('#q-run').click();
  await expect(status(page)).toHaveText('All 3 failures simulated.');
  await expect(page.getByText('zone failures aren’t covered')).toBeVisible();

  const finding = page.locator('.q-findings > li').filter({ hasText: 'the only load balancer' });
  await button(finding, 'Compare with the fix').click();
  await expect(page).toHaveURL(/compare\.loadBalancers=2/);
  await expect(page.getByRole('columnheader', { name: 'Design B, 4 hosts' })).toBeVisible();
  const cells = row(page, 'Lose a load balancer').getByRole('cell');
  await expect(cells).toContainText([
    'the only load balancer is gone',
    'takes over the virtual IP',
  ]);
  const difference = page.getByRole('region', { name: 'What changes' });
  await expect(difference).toContainText('1 more host than design A');
  await expect(difference.getByRole('listitem')).toHaveText(/if the only load balancer fails/);
  await expect(row(page, 'Lose a load balancer')).toContainText('Only one design survives');
  await expect(button(page.getByLabel('Findings for Design B'), 'Compare with')).toHaveCount(0);
  await page.goBack();
  await expect(status(page)).toContainText('All 3 failures simulated.');

  await page.locator('.q-designer summary').first().click();
  await page.getByLabel('Pasted manifests').fill('kind: [');
  // Running reads whatever is in the box first.
  await page.locator('#q-run').click();
  await expect(page.getByRole('alert')).toContainText('pasted.yaml:');
  await button(page, 'Try an example').click();
  await expect(status(page)).toContainText('The manifests changed.');
  await expect(page.getByRole('table')).toBeHidden();
  await page.reload();
  await expect(page.locator('.q-designer summary').first()).toContainText('2 workloads');
  await button(page, 'Run all failures').click();
  // Each failure is simulated with the workloads, which takes a while on busy cores.
  await expect(status(page)).toHaveText('All 4 failures simulated.', { timeout: 60_000 });
  await page.reload();
  await expect(status(page)).toHaveText('All 4 failures simulated.');
  await expect(row(page, 'Drain each worker')).toContainText('1 drain blocked');
  const survival = page.getByRole('table', { name: 'What each workload survives' });
  await expect(survival.getByRole('row', { name: /checkout/ })).toContainText('No');
  const lost = row(page, 'Lose worker-1');
  await button(lost, 'Lose worker-1').click();
  await expect(lost).toContainText('2 down');
  await expect(lost.locator('[data-host="worker-1"]')).toContainText('off');
  await expect(lost.getByRole('figure')).toContainText('kubectl works');
  await expect(lost.locator('[data-host="lb"]')).toContainText('to cp-1');
  const link = await lost.getByRole('link', { name: 'Open in a lab' }).getAttribute('href');

  await page.locator('.q-designer summary', { hasText: 'Report' }).click();
  expect(await downloadFrom(page, /Download report/)).toContain('Lose worker-1');
  await page.locator('.q-designer summary', { hasText: 'Configuration' }).click();
  expect(await downloadFrom(page, /Download all/)).toContain('cluster/kubeadm/cp-1.yaml\0');
  expect(await findViolations(page, '.q-designer')).toEqual([]);
  await page.setViewportSize({ width: 390, height: 844 });
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);

  await page.getByLabel('Workers').selectOption('2');
  await expect(page.getByRole('table')).toHaveCount(0);
  await page.goto(link!);
  await expect(page.getByRole('heading', { level: 1, name: 'Lose worker-1' })).toBeVisible();
  expect(errors).toEqual([]);
});
