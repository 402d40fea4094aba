// The pages around the chapters: learning paths, predictions, playground links and the sidebar.
import { sampled } from '../sampling.ts';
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
  await question.locator('input[value="0"]').check();
  await question.getByRole('button', { name: 'Check my prediction' }).click();
  await expect(question.locator('[aria-live=polite]')).toHaveText(/^Not this time\. \w/);
  await expect(question.getByText('They keep running on their nodes.').last()).toBeVisible();
});

sampled(test)('a playground question links to its cluster', async ({ page }) => {
  await page.goto('/playground/');
  await page.getByRole('link', { name: 'Open etcd-5' }).click();
  await expect(new LabPage(page).machine('etcd-5')).toBeVisible({ timeout: 15_000 });
});

test('the sidebar closes the section that the reader has left', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 600 });
  await page.goto('/reference/');
  const sidebar = page.locator('#starlight__sidebar');
  for (const [section, link] of [
    ['Components', 'CoreDNS'],
    ['Ports, files and defaults', 'Timeouts and defaults'],
  ] as const) {
    await sidebar.getByText(section, { exact: true }).click();
    await sidebar.getByRole('link', { name: link }).click();
    await expect(page.locator('h1')).toHaveText(new RegExp(`^${link}`));
  }
  await expect(sidebar.locator('details[open] > summary')).toHaveText([
    'Ports, files and defaults',
  ]);
  await expect(sidebar.locator('[aria-current]')).toBeInViewport();
});

test('the header stays in place from page to page, and is a menu on a phone', async ({ page }) => {
  await page.route('**/*-worker-*.js', () => undefined);
  // At this size, a page with a lab is enlarged.
  await page.setViewportSize({ width: 1920, height: 1080 });
  const header = page.getByRole('banner');
  const places = new Set<string>();
  for (const address of ['/', '/glossary/', '/quorum/']) {
    await page.goto(address);
    await page.evaluate(() => document.fonts.ready);
    const parts = [
      ...['Learn', 'Progress'].map((name) => header.getByRole('link', { name })),
      header.getByRole('button', { name: /^Search/ }),
    ];
    const boxes = await Promise.all(parts.map((part) => part.boundingBox()));
    places.add(boxes.flatMap((box) => Object.values(box!).map(Math.round)).join());
  }
  expect([...places]).toHaveLength(1);

  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('/');
  await header.getByRole('button', { name: 'Menu' }).click();
  await expect(page.locator('.main-frame')).toHaveAttribute('inert');
  await page
    .locator('#starlight__sidebar')
    .getByRole('link', { name: /^Practice/ })
    .click();
  await page.getByRole('main').getByRole('link', { name: 'Rehearse a runbook' }).click();
  const card = page.getByRole('listitem').filter({ hasText: 'Recover from one surviving member' });
  await expect(card.getByRole('link')).toHaveAttribute(
    'href',
    '/rehearse/recover-from-one-member/',
  );
});

test('a merged page forwards its query and fragment, and Back skips it', async ({ page }) => {
  await page.goto('/tools/');
  for (const [from, to] of [
    ['/essentials/summary/?embed=chapter', '/start/?embed=chapter#summary'],
    ['/reference/worker-node/?a=1#components', '/reference/components/?a=1#worker-node-components'],
    ['/reference/control-plane/#other', '/reference/components/#other'],
  ] as const) {
    await page.evaluate((address) => location.assign(address), from);
    await expect(page).toHaveURL(to);
    await page.goBack();
    await expect(page).toHaveURL('/tools/');
  }
});
