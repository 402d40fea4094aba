// The one-minute check on /webcontainer/, against the stand-in for the vendor's runtime.
import { readFileSync } from 'node:fs';
import { expect, type Page } from '@playwright/test';
import { sampled } from '../../sampling.ts';
import { findViolations } from '../accessibility.ts';
import { test } from './container-page.ts';

const { version } = JSON.parse(readFileSync('package.json', 'utf8'));
const MINUTE = { timeout: 65_000 };

function locate(page: Page) {
  const check = page.locator('q-container-check');
  const stages = check.getByRole('listitem');
  return {
    start: check.getByRole('button', { name: 'Run the check' }),
    copy: check.getByRole('button', { name: 'Copy the report' }),
    verdict: check.getByRole('status').first(),
    report: check.locator('pre'),
    stages,
    failed: stages.filter({ hasText: /^Failed/ }),
  };
}

test.use({ permissions: ['clipboard-read', 'clipboard-write'] });

test('passes once on a double click, and leaves nothing behind', async ({
  baseURL,
  context,
  double,
  page,
}) => {
  const foreign: URL[] = [];
  context.on('request', (request) => {
    const url = new URL(request.url());
    if (url.origin !== baseURL) foreign.push(url);
  });
  const { copy, report, stages, start, verdict } = locate(page);
  await page.goto('/webcontainer/');
  await page.evaluate(() => {
    localStorage.setItem('quorate:progress:1:essentials-control-plane', '["api-server"]');
  });
  const stored = await context.storageState({ indexedDB: true });
  expect(foreign).toEqual([]);

  await start.dblclick();
  await expect(verdict).toHaveText(/^(?:Passed|Failed)/, MINUTE);
  // A failure's output ends the report, and CI keeps only the start of an error.
  const ending = (await report.textContent())!.slice(-450);
  expect(await verdict.textContent(), ending).toMatch(/^Passed/);
  await expect(stages).toHaveText(Array(11).fill(/^Passed .* \d+\.\d s$/));
  expect(new Set(foreign.map(({ origin }) => origin))).toEqual(new Set([double.origin]));
  expect(foreign.filter(({ pathname }) => pathname === '/build')).toHaveLength(1);
  await expect.poll(() => double.running).toEqual([]);
  await expect.poll(() => page.workers()).toHaveLength(0);
  expect(await context.storageState({ indexedDB: true })).toEqual(stored);

  await copy.click();
  const copied = await page.evaluate(() => navigator.clipboard.readText());
  expect(copied).toContain(`Quorate ${version} WebContainer check\nBrowser: Mozilla/`);
  expect(copied).toMatch(/^passed +\d+\.\d s {2}Run kubectl get pods -o wide$/m);
  expect(await findViolations(page, 'q-container-check')).toEqual([]);
});

sampled(test)('reports a program’s error, and can then run again', async ({ double, page }) => {
  const { failed, report, stages, start, verdict } = locate(page);
  double.instead = { command: 'node', args: ['-e', 'console.error("no memory"); process.exit(7)'] };
  await page.goto('/webcontainer/');
  await start.click();
  await expect(failed).toHaveText(/Start the lab in the WebContainer.*Close other tabs/, MINUTE);
  await expect(report).toContainText(/exited with code 7\..*no memory/s);
  await expect(stages.last()).toHaveText(/^Passed Shut down/);
  expect(await findViolations(page, 'q-container-check')).toEqual([]);

  double.instead = undefined;
  await start.click();
  await expect(verdict).toHaveText(/^Passed/, MINUTE);
});

test.describe('with a service that refuses the site', () => {
  test.use({ behavior: 'refuses' });

  sampled(test)('gives up on the boot, and says what to check', async ({ double, page }) => {
    const { failed, start, verdict } = locate(page);
    await page.clock.install();
    await page.goto('/webcontainer/');
    const framed = page.waitForResponse((response) => response.url().startsWith(double.origin));
    await start.click();
    await framed;
    const probed = page.waitForResponse((response) => {
      return response.request().resourceType() === 'fetch' && response.url().includes('/headless');
    });
    await page.clock.fastForward(10_000);
    await probed;
    await page.clock.fastForward(45_000);
    await expect(verdict).toContainText('Failed. The WebContainer hasn’t started');
    await expect(failed).toHaveText(/Boot the WebContainer.*allowed sites of your StackBlitz/);
    await expect.poll(() => page.workers()).toHaveLength(0);
  });
});

test('names the missing headers, without contacting the vendor', async ({ double, page }) => {
  await page.route('**/webcontainer/', async (route) => {
    const response = await route.fetch();
    const headers = { ...response.headers() };
    delete headers['cross-origin-embedder-policy'];
    await route.fulfill({ response, headers });
  });
  const { failed, stages, start } = locate(page);
  await page.goto('/webcontainer/');
  await start.click();
  await expect(failed).toHaveText(/isolation headers.*Cross-Origin-Embedder-Policy: require-corp/);
  await expect(stages.filter({ hasText: /^Skipped/ })).toHaveCount(10);
  await expect(page.locator(`iframe[src^="${double.origin}"]`)).toHaveCount(0);
});
