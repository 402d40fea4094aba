// The pages around the chapters: learning paths, predictions, playground links and the sidebar.
import { expect, test } from './fixtures.ts';
import { LabPage } from './lab-page.ts';

test('a learning path shows the reader’s progress', async ({ page }) => {
  const lab = new LabPage(page);
  await lab.open('/kubelet/');
  await lab.solve();
  await lab.expectDone(1, 60_000);
  await page.goto('/paths/on-call/');
  const chapters = page.getByRole('main').getByRole('listitem');
  await expect(
    chapters.filter({ hasText: 'kubelet: pods, probes and node failure' }),
  ).toContainText(/(?<!\d)1 of \d+ guided steps done/);
  await expect(chapters.filter({ hasText: 'Stacked etcd' })).not.toContainText(
    /completed|steps done/,
  );
});

test('a wrong prediction shows the actual outcome', async ({ page }) => {
  await page.goto('/start/');
  const question = page.locator('q-choice').first();
  await question.getByRole('radio').first().check();
  await question.getByRole('button', { name: 'Check my prediction' }).click();
  await expect(question.getByRole('status')).toHaveText(/^Not this time\. \w/);
  await expect(question.getByText('They keep running.').last()).toBeVisible();
});

test('a playground question links to its cluster', async ({ page }) => {
  await page.goto('/playground/');
  await page.getByRole('link', { name: 'Open etcd-5' }).click();
  await expect(new LabPage(page).machine('etcd-5')).toBeVisible({ timeout: 15_000 });
});

test('the sidebar closes the section that the reader has left', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 600 });
  await page.goto('/start/');
  const sidebar = page.locator('#starlight__sidebar');
  for (const [section, link] of [
    ['Components', 'etcd reference'],
    ['Reference', 'Hosting and embedding'],
  ] as const) {
    await sidebar.getByText(section, { exact: true }).click();
    await sidebar.getByRole('link', { name: link }).click();
    await expect(page.locator('h1')).toHaveText(link);
  }
  await expect(sidebar.locator('details[open] > summary')).toHaveText(['Reference']);
  await expect(sidebar.locator('[aria-current]')).toBeInViewport();
});
