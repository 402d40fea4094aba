// A lab whose code is still downloading, or fails to download.
import type { Page } from '@playwright/test';
import { expect, test } from './fixtures.ts';
import { chapter, LabPage } from './lab-page.ts';

const XTERM = '**/_astro/screen.*.js';
const WORKER = '**/_astro/etcd-worker-*.js';
const AWK = '**/_astro/awk-*.js';

/** Holds back matching downloads until the returned function is called. */
async function hold(page: Page, pattern: string): Promise<() => void> {
  let release!: () => void;
  const released = new Promise<void>((resolve) => (release = resolve));
  await page.context().route(pattern, (route) => released.then(() => route.continue()));
  return release;
}

test('the worker starts before the page’s scripts load, and they reuse it', async ({ page }) => {
  let workers = 0;
  page.on('worker', () => workers++);
  const release = await hold(page, '**/_astro/loader.*.js');
  await page.goto(chapter, { waitUntil: 'commit' });
  await expect.poll(() => workers).toBe(1);
  release();
  await new LabPage(page).expectPrompt();
  expect(workers).toBe(1);
});

test('an open lab fetches its remaining code, and then needs no network', async ({ page }) => {
  const lab = new LabPage(page);
  const fetched = page.waitForEvent('requestfinished', (one) => one.url().includes('/etcdutl-'));
  await lab.open();
  await fetched;
  await page.context().route('**/_astro/{awk,linux-tools}-*.js', (route) => route.abort());
  await lab.terminal('workstation').focus();
  await lab.type(`seq 42 | awk 'END{print NR*NR}'`);
  await expect(lab.screen).toContainText('1764');
});

test(
  'keys typed before xterm.js has loaded and during boot arrive in order',
  { tag: '@smoke' },
  async ({ page }) => {
    const lab = new LabPage(page);
    const releaseXterm = await hold(page, XTERM);
    const releaseWorker = await hold(page, WORKER);
    await page.goto(chapter, { waitUntil: 'commit' });
    await lab.terminalPanel.click();
    await page.keyboard.type('x=6\necho is$((xy');
    await page.keyboard.press('Backspace');
    releaseXterm();
    await expect(lab.terminal('workstation')).toBeFocused();
    await page.keyboard.type('*7))\n');
    releaseWorker();
    await expect(lab.screen).toContainText('is42');
  },
);

test('keys typed after clicking Run during boot aren’t lost', async ({ page }) => {
  const lab = new LabPage(page);
  const release = await hold(page, WORKER);
  await page.goto(chapter, { waitUntil: 'commit' });
  await expect(lab.terminal('workstation')).toBeAttached();
  await page.locator('q-run').getByRole('button', { name: 'Run' }).first().click();
  await page.keyboard.type('echo is$((6');
  release();
  await lab.expectLastLine(/etcdctl[^]*# echo is\$\(\(6$/);
});

test('keys typed before a replay ends, or right after Start over, are kept', async ({ page }) => {
  const lab = new LabPage(page);
  await lab.open();
  await lab.terminal('workstation').focus();
  await lab.run('x=6');
  const release = await hold(page, WORKER);
  await page.reload({ waitUntil: 'commit' });
  await lab.terminalPanel.click();
  await page.keyboard.type('echo is$((');
  release();
  await page.keyboard.type('x*7))\n');
  await expect(lab.screen).toContainText('is42');

  await lab.openMore();
  await lab.lab.getByRole('button', { name: 'Start over' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Start over' }).click();
  await page.keyboard.type('echo new$((x+1))\n');
  await expect(lab.screen).toContainText('new1');
});

test('a failed module download is explained, and loses no earlier command', async ({ page }) => {
  const lab = new LabPage(page);
  await page.context().route(AWK, (route) => route.abort());
  await lab.open();
  await lab.terminal('workstation').focus();
  await lab.run('x=42');
  await lab.type(`awk "BEGIN{print $x*$x}"`);
  const alert = lab.lab.getByRole('alert');
  await expect(alert).toContainText('this site is unreachable');
  await page.context().unroute(AWK);
  await alert.getByRole('button').click();
  await lab.expectPrompt();
  await lab.terminal('workstation').press('Enter');
  await expect(lab.screen).toContainText('1764');
});
