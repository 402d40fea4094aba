// A lab whose code is still downloading, or fails to download.
import { readFileSync } from 'node:fs';
import type { Locator, Page } from '@playwright/test';
import { dist } from '../../scripts/build/built-site.mjs';
import { firstAnswerScripts, laterScripts } from '../../scripts/build/page-scripts.ts';
import { sampled } from '../sampling.ts';
import { expect, test } from './fixtures.ts';
import { chapter, LabPage } from './lab-page.ts';
import { previewServer } from './servers.ts';
import { useTeamPage } from './team-pages/use-team-page.ts';

test.use({ canPrefetch: true });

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

test.describe('a press before the page’s scripts have loaded', () => {
  // A phone opens no lab until it's asked to.
  test.use({ viewport: { width: 390, height: 844 } });

  for (const script of ['*', 'Stepper.*', 'Offline.*']) {
    test(`acts once, after ${script}.js has arrived`, async ({ page }) => {
      const lab = new LabPage(page);
      const release = await hold(page, `**/_astro/${script}.js`);
      await page.goto(`${chapter}#quorum-and-split-brain`, { waitUntil: 'commit' });
      await expect(page.getByRole('heading', { name: 'Quorum and split brain' })).toBeVisible();
      await lab.turn('Back');
      await lab.turn('Back');
      release();
      await expect(lab.foot).toContainText('4 of 12');
      await lab.turn('Back');
      await expect(lab.foot).toContainText('3 of 12');
    });
  }

  test('keeps a prediction, and opens the lab', async ({ page }) => {
    await hold(page, '**/_astro/mount-lab.*.js');
    const release = await hold(page, '**/_astro/{loader,Stepper}.*.js');
    await page.goto(`${chapter}#stop-one-member`, { waitUntil: 'commit' });
    const prediction = page.locator('[data-shown] q-choice');
    await prediction.getByRole('radio').first().check();
    await new LabPage(page).foot.getByRole('link', { name: 'Open the lab' }).click();
    release();
    await expect(page.locator('html')).toHaveAttribute('data-lab-sheet');
    await expect(prediction).toContainText('Now find out.');
  });
});

sampled(test)(
  'an open lab fetches its remaining code, and then needs no network',
  async ({ page }) => {
    const lab = new LabPage(page);
    const fetched = page.waitForEvent('requestfinished', (one) => one.url().includes('/etcdutl-'));
    await lab.open();
    await fetched;
    await page.context().route('**/_astro/{awk,linux-tools}-*.js', (route) => route.abort());
    await lab.terminal('workstation').focus();
    await lab.type(`seq 42 | awk 'END{print NR*NR}'`);
    await expect(lab.screen).toContainText('1764');
  },
);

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
  await useTeamPage(page, 'quorum');
  const lab = new LabPage(page);
  const release = await hold(page, WORKER);
  await page.goto(chapter, { waitUntil: 'commit' });
  await expect(lab.terminal('workstation')).toBeAttached();
  await page.locator('q-run').getByRole('button', { name: 'Run' }).first().click();
  await page.keyboard.type('echo is$((6');
  release();
  await lab.expectLastLine(/etcdctl[^]*# echo is\$\(\(6$/);
});

sampled(test)(
  'keys typed before a replay ends, or right after Start over, are kept',
  async ({ page }) => {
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
  },
);

sampled(test)(
  'a failed module download is explained, and loses no earlier command',
  async ({ page }) => {
    const lab = new LabPage(page);
    await page.context().route(AWK, (route) => route.abort());
    await lab.open();
    await lab.terminal('workstation').focus();
    await lab.run('x=42');
    await lab.type(`awk "BEGIN{print $x*$x}"`);
    const alert = lab.lab.getByRole('alert');
    await expect(alert).toContainText('interrupted or blocked');
    await page.context().unroute(AWK);
    await alert.getByRole('button').click();
    await lab.expectPrompt();
    await lab.terminal('workstation').press('Enter');
    await expect(lab.screen).toContainText('1764');
  },
);

const noticeOf = (page: Page): Locator => page.locator('.q-load-notice');

async function reloadFrom(note: Locator, name = 'Reload the page'): Promise<void> {
  const reloaded = note.page().waitForEvent('load');
  await note.getByRole('button', { name }).click();
  await reloaded;
}

sampled(test)('a terminal that didn’t load says so, and runs nothing unseen', async ({ page }) => {
  const lab = new LabPage(page);
  const blocked = Promise.withResolvers<void>();
  await page.route(XTERM, (route) => blocked.promise.then(() => route.abort()));
  // The narration is requested once the cluster has booted.
  const booted = page.waitForRequest('**/_astro/sentences.*.js');
  await page.goto(chapter, { waitUntil: 'commit' });
  await booted;
  await lab.terminalPanel.click();
  await page.keyboard.type('x=6\n');
  await expect(lab.lab).toContainText('Your input will be typed when the lab is ready');
  blocked.resolve();
  const alert = lab.lab.locator('.q-workspace .q-failure');
  await expect(alert).toContainText(/The terminal couldn’t be loaded.*blocked/);
  await page.unrouteAll();
  await reloadFrom(alert);
  await lab.terminal('workstation').focus();
  await lab.type('echo is$((x+1))');
  await expect(lab.screen).toContainText('is1');
});

test('a lab whose scripts didn’t load stops inviting input', async ({ page }) => {
  const blocked = Promise.withResolvers<void>();
  await page.route('**/_astro/*.js', (route) => blocked.promise.then(() => route.abort()));
  await page.goto(chapter, { waitUntil: 'commit' });
  const screen = page.locator('.q-stand-in-screen > pre').first();
  const readInvitation = (): Promise<string> =>
    screen.evaluate((pre) => getComputedStyle(pre, '::before').content);
  await expect.poll(readInvitation).toContain('You can already type');
  blocked.resolve();
  await expect(noticeOf(page)).toContainText('couldn’t be loaded');
  expect(await readInvitation()).toBe('none');
  const diagram = page.locator('.q-stand-in');
  expect(await diagram.evaluate((one) => getComputedStyle(one, '::after').content)).toBe('none');
});

test('Undo after a deploy or an expired sign-in says why, and loses nothing', async ({ page }) => {
  const lab = new LabPage(page);
  const alert = lab.lab.locator('.q-workspace .q-failure');
  await lab.open();
  await lab.terminal('workstation').focus();
  await lab.run('echo is$((6*7))');
  for (const [answer, text] of [
    [{ status: 404 }, 'The site was updated'],
    // A worker hangs on a redirect that Playwright fulfills, unlike on a server's.
    [{ status: 401 }, 'sign in again'],
  ] as const) {
    await page.route(WORKER, (route) => route.fulfill(answer));
    await lab.lab.getByRole('button', { name: /^Undo/ }).click();
    await expect(alert).toContainText(text);
    if (answer.status === 404) await alert.getByRole('button', { name: 'Close' }).click();
    await page.unrouteAll();
  }
  await reloadFrom(alert);
  await expect(lab.screen).toContainText('is42');
});

test.describe('a text page', () => {
  const SEARCH = '**/_astro/dialog.*.js';

  test('says why its own scripts or styles didn’t load', async ({ page }) => {
    for (const [files, answer, text] of [
      ['*.js', { status: 404 }, 'The site was updated'],
      ['*.js', { contentType: 'text/html', body: 'Sign in' }, 'sign in again'],
      ['*.css', { status: 502 }, 'The server returned an error'],
    ] as const) {
      await page.route(`**/_astro/${files}`, (route) => route.fulfill(answer));
      await page.goto('/reference/etcd/');
      await expect(noticeOf(page)).toContainText(text);
      await page.unrouteAll();
      await reloadFrom(noticeOf(page));
      await expect(noticeOf(page)).toHaveCount(0);
    }
  });

  test('reports a stalled download until it arrives', async ({ page }) => {
    await page.clock.install();
    const release = await hold(page, SEARCH);
    await page.goto('/reference/etcd/');
    await page.keyboard.press('Control+k');
    await page.clock.fastForward(20_000);
    await expect(noticeOf(page)).toContainText('Search is still loading');
    release();
    await expect(noticeOf(page)).toHaveCount(0);
  });

  test('keeps reporting one stalled download after another arrives', async ({ page }) => {
    const FIGURE = '**/_astro/open-demos.*.js';
    await page.clock.install();
    const releaseFigure = await hold(page, FIGURE);
    const releaseSearch = await hold(page, SEARCH);
    // The script is preloaded. The page starts to wait for it when it fetches the recording.
    const recording = page.waitForRequest((request) => request.resourceType() === 'fetch');
    await page.goto('/start/');
    await recording;
    await page.keyboard.press('Control+k');
    await page.clock.fastForward(20_000);
    await expect(noticeOf(page)).toContainText('Search is still loading');
    releaseSearch();
    await expect(noticeOf(page)).toContainText('The figure is still loading');
    releaseFigure();
    await expect(noticeOf(page)).toHaveCount(0);
  });

  test('asks before a reload that would fail, or lose work', async ({ context, page }) => {
    const notice = noticeOf(page);
    await page.goto('/reference/etcd/');
    // A figure that's still downloading would fail too, and replace the search's notice.
    await expect(page.locator('[data-demo]').first()).toHaveAttribute('data-state', 'open');
    await context.setOffline(true);
    await page.keyboard.press('Control+k');
    await notice.getByRole('button', { name: 'Reload the page' }).click();
    await expect(notice).toContainText('wasn’t reloaded. This site is unreachable');
    await context.setOffline(false);
    await page.evaluate(() =>
      addEventListener('beforeunload', (event) => event.preventDefault(), { once: true }),
    );
    await notice.getByRole('button', { name: 'Try again' }).click();
    await expect(notice).toContainText('unsaved work');
    await reloadFrom(notice, 'Reload anyway');
  });
});

const firstCommands = [
  ['stacked', 'kubectl get nodes', 'control-plane'],
  ['quorum', 'etcdctl member list', 'started'],
] as const;

for (const [name, command, answer] of sampled(firstCommands, { ci: 1 })) {
  test(`the size limits count the scripts that /${name}/ needs to answer`, async ({ page }) => {
    const counted = firstAnswerScripts(dist, name);
    const later = laterScripts(dist, name);
    const requested = new Set<string>();
    await page.context().route('**/_astro/*.js', (route) => {
      const file = new URL(route.request().url()).pathname.slice(1);
      // On a slow machine, the worker starts its prefetch before the answer. It must not need that.
      if (!counted.includes(file) && /\/[\w-]+-[\w-]{8}\.js$/.test(file)) return route.abort();
      if (later.includes(file)) return route.abort();
      // Nor must it need the code that stores the last screen, which the first key asks for.
      if (file.includes('/save-last-screen.')) return route.abort();
      // That key also loads the code that prefetches links.
      if (file.includes('/prefetch.')) return route.abort();
      // The answer may tick a task, which loads this.
      if (file.includes('/show-point.')) return route.abort();
      requested.add(file);
      return route.continue();
    });
    const lab = new LabPage(page);
    await lab.open(`/${name}/`);
    await lab.terminal('workstation').focus();
    await lab.type(command);
    await expect(lab.screen).toContainText(answer);
    await expect.poll(() => [...requested].sort()).toEqual(counted.toSorted());
  });
}

sampled(test)(
  'the other views and the narration load after the boot, and miss nothing',
  async ({ page }) => {
    const lab = new LabPage(page);
    const requested: string[] = [];
    page.on('request', (request) => requested.push(request.url()));
    const releaseWorker = await hold(page, '**/_astro/kubernetes-worker-*.js');
    const releaseSentences = await hold(page, '**/_astro/sentences.*.js');
    const views = page.waitForEvent('requestfinished', (one) =>
      one.url().includes('/other-views.'),
    );
    await lab.showEverything();
    await page.goto('/stacked/', { waitUntil: 'commit' });
    await expect(lab.terminal('workstation')).toBeAttached();
    await expect(lab.lab.locator('.q-diagram-area')).toBeAttached();
    expect(requested.filter((url) => /\/(?:other-views|sentences)\./.test(url))).toEqual([]);
    releaseWorker();
    await views;
    await lab.terminal('workstation').focus();
    await lab.run('kubectl cordon worker-1');
    releaseSentences();
    await expect(lab.lab.locator('.q-notes')).toContainText(/worker-1.*cordoned/);
    await page.context().route('**/_astro/*.js', (route) => route.abort());
    await lab.lab.getByRole('tab', { name: 'Workloads' }).click();
    await expect(lab.lab.locator('svg[data-view=workloads]')).toBeVisible();
  },
);

test('the preview server sends the build’s Brotli files', async ({ request }) => {
  const [script] = firstAnswerScripts(dist, 'quorum');
  const headers = { 'Accept-Encoding': 'gzip, br' };
  const response = await request.get(`${previewServer.url}/${script}`, { headers });
  expect(response.headers()['content-encoding']).toBe('br');
  expect(response.headers()['content-type']).toContain('javascript');
  expect(response.headers()['vary']).toContain('Accept-Encoding');
  expect(await response.text()).toBe(readFileSync(dist + script, 'utf8'));
});
