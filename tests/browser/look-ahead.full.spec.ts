// What a chapter downloads and boots before the reader asks for it.
import type { Page, Worker } from '@playwright/test';
import { sampled } from '../sampling.ts';
import { expect, test } from './fixtures.ts';
import { LabPage } from './lab-page.ts';

test.use({ canPrefetch: true });

const HA = '/essentials/high-availability/';
const WORKER_SCRIPT = /\/[\w-]+-[\w-]{8}\.js$/;

function watchWorkers(page: Page): Worker[] {
  const workers: Worker[] = [];
  page.on('worker', (worker) => workers.push(worker));
  return workers;
}

/** Gives the page a device that Playwright can't emulate. */
async function claim(page: Page, device: object): Promise<void> {
  await page.addInitScript((claimed) => {
    for (const [name, value] of Object.entries(claimed))
      Object.defineProperty(navigator, name, { value });
  }, device);
}

async function setHidden(page: Page, value: boolean): Promise<void> {
  await page.evaluate((isHidden) => {
    Object.defineProperty(document, 'hidden', { value: isHidden, configurable: true });
    document.dispatchEvent(new Event('visibilitychange'));
  }, value);
}

async function run(lab: LabPage, line: string): Promise<void> {
  await lab.terminal('workstation').focus();
  await lab.run(line);
}

test('Essentials loads its worker’s files in two rounds, then the next chapter', async ({
  page,
}) => {
  const fetched: string[] = [];
  const engine = Promise.withResolvers<void>();
  await page.context().route(WORKER_SCRIPT, async (route) => {
    const url = route.request().url();
    if (route.request().resourceType() === 'fetch') fetched.push(url);
    if (url.includes('/engine-')) await engine.promise;
    // A file that the worker found by itself would have cost another round trip.
    const isListed = /-worker-/.test(url) || (await listFiles()).some((file) => url.endsWith(file));
    return isListed || route.request().resourceType() === 'fetch'
      ? route.continue()
      : route.abort();
  });
  let listing: Promise<string[]> | undefined;
  const listFiles = (): Promise<string[]> =>
    (listing ??= page
      .locator('[data-labs]')
      .getAttribute('data-labs')
      .then((json) => json!.match(/[\w.-]+\.js/g)!));
  const hasFetched = (name: string): boolean => fetched.some((url) => url.includes(`/${name}-`));
  const nextPage = page.waitForRequest('**/essentials/worker-nodes/', { timeout: 90_000 });
  await page.goto('/essentials/control-plane/', { waitUntil: 'commit' });
  await expect.poll(() => ['engine', 'lesson', 'tasks'].every(hasFetched)).toBe(true);
  expect(hasFetched('commands'), 'the setup’s files wait for the engine').toBe(false);
  engine.resolve();
  const lab = new LabPage(page);
  await lab.expectPrompt();
  await run(lab, 'kubectl get nodes');
  await expect(lab.screen).toContainText('control-plane');
  const inWorker = (await listFiles()).filter((file) => /^(?!.*-worker-)[\w-]+\.js$/.test(file));
  expect(inWorker.filter((file) => !fetched.some((url) => url.endsWith(file)))).toEqual([]);

  await nextPage;
  const count = (name: string): number => fetched.filter((url) => url.includes(`/${name}-`)).length;
  await expect.poll(() => count('lesson')).toBe(2);
  expect([count('engine'), count('commands')], 'files that both chapters need').toEqual([1, 1]);
});

sampled(test)(
  'the next cluster boots during the step before, and opens without a reload',
  { tag: sampled(['@firefox']) },
  async ({ page }) => {
    await claim(page, { deviceMemory: 8 });
    // The standby for Undo would add workers of its own.
    await page.route(/standby-policy/, (route) => route.abort());
    const workers = watchWorkers(page);
    const lab = new LabPage(page);
    await lab.open(HA);
    await run(lab, 'echo first cluster');
    await expect.poll(() => workers.length, 'the first page’s lab, then the next').toBe(2);
    await setHidden(page, true);
    await expect.poll(() => page.workers().length).toBe(1);
    await setHidden(page, false);
    await expect.poll(() => workers.length).toBe(3);

    await page.evaluate(() => Object.assign(window, { isSameDocument: true }));
    await run(lab, 'echo just before; echo first cluster');
    await lab.turn('Next');
    await expect(page).toHaveURL(/high-availability\/#/);
    await expect(lab.machine('cp-3')).toBeVisible({ timeout: 60_000 });
    await lab.expectPrompt();
    expect(await page.evaluate(() => 'isSameDocument' in window)).toBe(true);
    expect(workers).toHaveLength(3);
    await expect.poll(() => page.workers().length).toBe(1);
    await expect(lab.lab.getByRole('button', { name: 'Pause' })).toBeVisible();
    await expect(lab.screen).not.toContainText('first cluster');
    await lab.terminal('workstation').press('ArrowUp');
    await lab.expectLastLine(/; echo first cluster$/);
    await page.keyboard.press('Control+u');
    await run(lab, 'echo second cluster');
    const lastScreen = (name: string) => () =>
      page.evaluate((key) => localStorage.getItem(key), `quorate:last-screen:1:essentials-${name}`);
    await expect.poll(lastScreen('stacked')).toContain('second cluster');
    await expect.poll(lastScreen('single-node')).toContain('just before');

    // Both labs were saved, and are restored rather than replaced.
    await page.goBack();
    await expect(lab.screen).toContainText('first cluster', { timeout: 60_000 });
    await expect(lab.machine('cp-3')).toHaveCount(0);
    await page.goForward();
    await expect(lab.screen).toContainText('second cluster', { timeout: 60_000 });
    await page.goBack();
    await expect(lab.screen).toContainText('first cluster', { timeout: 60_000 });
    await page.waitForFunction(() =>
      performance.getEntries().some(({ name }) => name.includes('/next-cluster.')),
    );
    await lab.turn('Next');
    await expect(lab.screen).toContainText('second cluster', { timeout: 60_000 });
    expect(workers).toHaveLength(7);
  },
);

sampled(test)(
  'a device with little memory boots nothing ahead, and Save-Data prefetches nothing',
  async ({ page }) => {
    await claim(page, { deviceMemory: 2, connection: { saveData: true } });
    const workers = watchWorkers(page);
    const requested: string[] = [];
    page.on('request', (request) => requested.push(request.url()));
    const decided = ['next-cluster', 'prefetch-next'].map((name) =>
      page.waitForEvent('requestfinished', (one) => one.url().includes(`/${name}.`)),
    );
    const lab = new LabPage(page);
    await lab.open(HA);
    await Promise.all(decided);
    await run(lab, 'sleep 1; echo is$((6*7))');
    await expect(lab.screen).toContainText('is42');
    expect(workers).toHaveLength(1);
    expect(requested.filter((url) => url.includes('/checkpoints/'))).toEqual([]);
  },
);
