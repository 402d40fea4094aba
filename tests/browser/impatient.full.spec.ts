// A reader who acts before the page is ready, or presses twice.
import type { Locator, Page } from '@playwright/test';
import { sampled } from '../sampling.ts';
import { expect, test } from './fixtures.ts';
import { chapter, LabPage } from './lab-page.ts';

test.use({ canPrefetch: true });

const HA = '/essentials/high-availability/';

/** Opens a page, and holds back its scripts until the returned function is called. */
async function openEarly(page: Page, address: string): Promise<() => void> {
  const { promise, resolve } = Promise.withResolvers<void>();
  await page.route('**/_astro/*.js', (route) => promise.then(() => route.fallback()));
  await page.goto(address, { waitUntil: 'commit' });
  await page.waitForFunction(() => document.readyState !== 'loading');
  return resolve;
}

/** Keeps every lab from booting, so input stays in its queue. */
async function stallLabs(page: Page): Promise<void> {
  await page.addInitScript('window.Worker = class { postMessage() {} terminate() {} }');
}

async function expectQueued(page: Page, line: string): Promise<void> {
  await expect(page.locator('.q-workspace .q-input-note')).toHaveAttribute('data-typed', line);
}

/** The touches carry their own times, so a busy machine can't pull them apart. */
async function doubleTap(control: Locator): Promise<void> {
  await control.tap({ trial: true });
  const page = control.page();
  const { height, width, x, y } = (await control.boundingBox())!;
  const input = await page.context().newCDPSession(page);
  // Otherwise the first tap could continue the previous double tap.
  await page.waitForTimeout(500);
  let timestamp = Date.now() / 1000;
  for (const type of ['touchStart', 'touchEnd', 'touchStart', 'touchEnd'] as const) {
    const touchPoints = type === 'touchEnd' ? [] : [{ x: x + width / 2, y: y + height / 2 }];
    await input.send('Input.dispatchTouchEvent', { type, touchPoints, timestamp });
    timestamp += 0.05;
    await page.waitForTimeout(50);
  }
}

test.describe('before the scripts load', () => {
  test.beforeEach(({ page }) => stallLabs(page));

  test('typing after Next goes to the terminal', async ({ page }) => {
    const release = await openEarly(page, chapter);
    const lab = new LabPage(page);
    await lab.turn('Next');
    await page.keyboard.type('echo one');
    release();
    await expectQueued(page, 'echo one');
    await page.keyboard.type(' two');
    await expectQueued(page, 'echo one two');
    await page.locator('.q-frame-next').dblclick();
    await expect(lab.foot).toContainText('3 of 12');
  });

  test('a click puts a command in the terminal', async ({ page }) => {
    const release = await openEarly(page, chapter);
    const command = page.locator('[data-shown] .q-command-line').first();
    await command.click();
    release();
    await expectQueued(page, (await command.textContent())!);
  });

  sampled(test)('an incident keeps typing', async ({ page }) => {
    const release = await openEarly(page, '/incidents/node-not-ready/');
    await page.getByRole('textbox', { name: 'loading' }).pressSequentially('echo one');
    release();
    await expectQueued(page, 'echo one');
  });

  sampled(test)(
    'a turn to another cluster carries later keys, and reports earlier ones',
    async ({ page }) => {
      const release = await openEarly(page, HA);
      await page.getByRole('textbox', { name: 'loading' }).pressSequentially('echo old');
      await new LabPage(page).turn('Next');
      await page.keyboard.type('echo new');
      release();
      await expectQueued(page, 'echo new');
      await page.keyboard.type(' too');
      await expectQueued(page, 'echo new too');
      await expect(page.locator('#lab')).toContainText(/Not run.*echo old/);
    },
  );
});

test('a Markdown lab keeps Next and typing until its file has been read', async ({ page }) => {
  const release = await openEarly(page, '/rehearse/restore-etcd/');
  const lab = new LabPage(page);
  await lab.turn('Next');
  await page.keyboard.type('echo is$((6*7))\n');
  release();
  await expect(lab.screen).toContainText('is42', { timeout: 60_000 });
  await expect(lab.foot).toContainText('2 of');
});

sampled(test)(
  'an incident runs the command in its text, unless Ctrl-C cancels it',
  async ({ page }) => {
    const download = Promise.withResolvers<void>();
    await page.route('**/*-worker-*.js', (route) => download.promise.then(() => route.continue()));
    await page.goto('/incidents/kubectl-down/', { waitUntil: 'commit' });
    const run = page.getByRole('button', { name: /^Run curl/ });
    await run.click();
    await expect(page.locator('q-run', { has: run })).toContainText('Sent to the lab');
    await expect(page.locator('.q-input-note')).toContainText(
      'will be typed when the lab is ready',
    );
    await page.locator('h1').evaluate((title) => getSelection()!.selectAllChildren(title));
    await page.keyboard.press('Control+c');
    await expect(run, 'copying a selection').toBeFocused();
    await page.evaluate(() => getSelection()!.empty());
    await page.keyboard.press('Control+c');
    await expect(page.locator('q-run', { has: run })).toContainText('Not run: you pressed Ctrl-C');
    download.resolve();
    await run.click();
    await expect(new LabPage(page).screen).toContainText('curl worker-1:30080', {
      timeout: 90_000,
    });
  },
);

test('Ctrl-C cancels a Run that waits for the lab’s code', async ({ page }) => {
  await stallLabs(page);
  const download = Promise.withResolvers<void>();
  await page.route('**/mount-lab*.js', (route) => download.promise.then(() => route.fallback()));
  await page.goto('/incidents/kubectl-down/', { waitUntil: 'commit' });
  const run = page.getByRole('button', { name: /^Run curl/ });
  await run.click();
  await expect(page.locator('q-run', { has: run })).toContainText('Sent to the lab');
  await page.keyboard.press('Control+c');
  await expect(page.locator('.q-first-screen textarea')).toHaveValue('\x03');
  download.resolve();
  await expect(page.locator('q-run', { has: run })).toContainText('Not run: you pressed Ctrl-C');
});

test('Ctrl-C cancels a Run that was clicked before the page’s last script', async ({ page }) => {
  await stallLabs(page);
  const download = Promise.withResolvers<void>();
  await page.route('**/last.js', async (route) => {
    await download.promise;
    await route.fulfill({ contentType: 'text/javascript', body: '' });
  });
  await page.route('**/incidents/kubectl-down/', async (route) => {
    const response = await route.fetch();
    const body = `${await response.text()}<script type="module" src="/last.js"></script>`;
    await route.fulfill({ response, body });
  });
  await page.goto('/incidents/kubectl-down/', { waitUntil: 'commit' });
  const run = page.getByRole('button', { name: /^Run curl/ });
  await run.click();
  await page.keyboard.press('Control+c');
  download.resolve();
  await expect(page.locator('q-run', { has: run })).toContainText('Not run: you pressed Ctrl-C');
  await expect(page.locator('.q-input-note')).toHaveCount(0);
  await run.click();
  await expect(page.locator('.q-input-note')).toContainText('will be typed when the lab is ready');
});

sampled(test)('Ctrl-C cancels Run all while the lab starts', async ({ page }) => {
  await page.route('**/kubernetes-worker-*.js', () => undefined);
  await page.goto('/rehearse/check-etcd-health/', { waitUntil: 'commit' });
  await page.getByRole('button', { name: 'Run all' }).first().click();
  await expect(page.locator('.q-input-note')).toContainText('will be typed when the lab is ready');
  await page.keyboard.press('Control+c');
  await expect(page.locator('.q-md-block').getByRole('alert')).toContainText('you pressed Ctrl-C');
});

sampled(test)('a presentation keeps a key that was pressed before it loaded', async ({ page }) => {
  await stallLabs(page);
  const address = '/answers/where-is-my-control-plane/?present';
  const caption = page.locator('.q-present > [aria-live]');
  await page.goto(address);
  await expect(caption).not.toBeEmpty();
  const first = await caption.innerText();
  const release = await openEarly(page, address);
  await page.keyboard.press('PageDown');
  release();
  await expect(caption).not.toBeEmpty();
  await expect(caption).not.toHaveText(first, { useInnerText: true });
});

test('a page without a lab keeps an early press too', async ({ page }) => {
  const release = await openEarly(page, '/progress/');
  await page.getByRole('button', { name: 'Export progress' }).click();
  await expect(page.getByRole('button', { name: 'Import progress' })).toBeDisabled();
  const download = page.waitForEvent('download');
  release();
  expect((await download).suggestedFilename()).toMatch(/^quorate-progress/);
  await expect(page.getByRole('button', { name: 'Import progress' })).toBeEnabled();
});

test('prefetches a hovered link', async ({ page }) => {
  await page.goto('/progress/');
  await expect(async () => {
    await page.mouse.move(2, 2);
    await page.getByRole('banner').getByRole('link', { name: 'Tools' }).hover();
    await expect(page.locator('link[rel=prefetch][href$="/tools/"]')).toBeAttached({
      timeout: 1_000,
    });
  }).toPass();
});

test('names the server’s error when a script’s own import fails', async ({ page }) => {
  await page.route('**/_astro/progress.*.js', (route) => route.fulfill({ status: 503 }));
  await page.goto('/progress/');
  await expect(page.getByRole('alert')).toContainText('The server returned an error');
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  sampled(test)(
    'a double tap acts once, except in the key row, and Start over lasts',
    async ({ page }) => {
      const lab = new LabPage(page);
      const button = (name: string): Locator => page.getByRole('button', { name, exact: true });
      await page.goto(chapter);
      await doubleTap(button('Next'));
      await expect(lab.foot).toContainText('2 of 12');
      await doubleTap(button('Back'));
      await doubleTap(page.locator('.q-frame-open'));
      await lab.expectPrompt();
      await doubleTap(button('Hint'));
      await expect(button('Hint')).toHaveAttribute('aria-expanded', 'true');
      await doubleTap(button('Run'));
      await expect(lab.screen).toContainText('IS LEADER');
      await lab.expectPrompt();
      await lab.terminal('workstation').focus();
      await doubleTap(button('Hyphen'));
      await lab.expectLastLine(/# --$/);
      expect((await lab.screen.textContent())!.match(/#\setcdctl/g)).toHaveLength(1);

      const ticks = page.locator('.q-checklist .is-done, .q-frame-bar [data-done]');
      await expect(ticks).not.toHaveCount(0);
      await lab.openMore();
      await doubleTap(lab.lab.getByRole('button', { name: /^Start over/ }));
      await doubleTap(page.getByRole('dialog').getByRole('button', { name: 'Start over' }));
      await doubleTap(lab.lab.getByRole('button', { name: 'Back to the text' }));
      await expect(lab.foot).toBeVisible();
      await page.reload();
      await expect(lab.foot).toContainText('1 of 12');
      await expect(ticks).toHaveCount(0);
    },
  );

  sampled(test)(
    'a closed lab’s checklist loses the ticks that another tab reopens',
    async ({ page }) => {
      const store = (kind: string): Promise<void> =>
        page.evaluate((key) => {
          const { pageStep } = document.querySelector<HTMLElement>('.q-page')!.dataset;
          localStorage[key] = JSON.stringify([pageStep]);
          dispatchEvent(new StorageEvent('storage', { key }));
        }, `quorate:${kind}:1:quorum`);
      const ticks = page.locator('.q-checklist .is-done, .q-frame-bar [data-done]');
      await page.goto(chapter);
      await store('progress');
      await expect(ticks).not.toHaveCount(0);
      await store('reopened-steps');
      await expect(ticks).toHaveCount(0);
      await page.goto(chapter);
      await expect(new LabPage(page).foot).toContainText('1 of 12');
      await expect(ticks).toHaveCount(0);
    },
  );
});
