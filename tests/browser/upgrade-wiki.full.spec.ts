// A wiki page that a team built on an earlier release, opened by a reader who used that release.
// The page's own script turns each frame's messages into the status above it.
import { readFileSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { FrameLocator, Locator, Page } from '@playwright/test';
import { expect, test } from './fixtures.ts';
import { LabPage } from './lab-page.ts';

const read = (release: string, file: string): string =>
  readFileSync(`tests/team/kept/${release}/${file}`, 'utf8');
/** A lab with a saved run or a linked step has work to do before it reports. */
const SLOW = { timeout: 60_000 };

/** What *Copy link* and *Embed* gave for each demo, in the first release that had it on a page. */
const demos: { link: string; embed: string }[] = ['9e5be51b', '5019e672', '3f1ec5c42'].flatMap(
  (release) => JSON.parse(read(release, 'demos.json')),
);

let server: Server;
const wikiUrl = (): string => `http://127.0.0.1:${(server.address() as AddressInfo).port}`;

const ISOLATION = {
  'Cross-Origin-Opener-Policy': 'same-origin',
  'Cross-Origin-Embedder-Policy': 'require-corp',
};

function findWikiPage(url: string): string | undefined {
  const [, release, name] = /^\/(\w+)\/(\w+)(?:\?|$)/.exec(url) ?? [];
  if (release === undefined) return undefined;
  if (release === 'demos') {
    return `<!doctype html><div style="width: 700px">${demos[Number(name)]!.embed}</div>`;
  }
  // Browsers load lazy frames far ahead, so each test gets only the frame that it looks at.
  const others = new RegExp(`<iframe name="(?!${name}").*</iframe>`, 'g');
  return read(release, 'wiki.html').replaceAll(others, '');
}

test.beforeAll(async ({ baseURL }) => {
  server = createServer(({ url = '' }, response) => {
    const source = findWikiPage(url);
    if (source === undefined) return void response.writeHead(404).end();
    const html = source
      .replaceAll('https://learn.example', baseURL!)
      .replaceAll('https://wiki.example', wikiUrl());
    const isolation = url.endsWith('?isolated') ? ISOLATION : {};
    response.writeHead(200, { 'Content-Type': 'text/html', ...isolation }).end(html);
  });
  await new Promise<void>((resolve) => {
    server.listen(0, '127.0.0.1', resolve);
  });
});

test.afterAll(() => {
  server.close();
});

interface Embed {
  readonly frame: FrameLocator;
  readonly status: Locator;
  readonly terminal: Locator;
}

async function openEmbed(page: Page, release: string, name: string, query = ''): Promise<Embed> {
  await page.goto(`${wikiUrl()}/${release}/${name}${query}`);
  await page.locator('iframe').scrollIntoViewIfNeeded();
  const frame = page.frameLocator('iframe');
  const terminal = frame.getByRole('region', { name: 'Terminals' }).getByRole('tabpanel');
  return { frame, terminal, status: page.locator(`#${name}`) };
}

function useReaderFrom(release: string): void {
  test.use({
    storageState: async ({ baseURL }, use) => {
      const stored: Record<string, string> = JSON.parse(read(release, 'reader.json'));
      const localStorage = Object.entries(stored).map(([name, value]) => ({ name, value }));
      await use({ cookies: [], origins: [{ origin: baseURL!, localStorage }] });
    },
  });
}

for (const release of ['aca8c186', 'c46381be', '0cdde624', '9e5be51b', '5019e672', '3f1ec5c42']) {
  test.describe(`a wiki and a reader from ${release}`, () => {
    useReaderFrom(release);

    test('a finished lab opens, and is still finished', async ({ page }) => {
      const { status, terminal } = await openEmbed(page, release, 'finished');
      await expect(status).toContainText('scheduler: finished', SLOW);
      await expect(terminal).toContainText('root@');
      await expect(terminal).toBeVisible();
    });

    test('a half-done lab replays, whatever the anchor, and goes on', async ({ page }) => {
      const { status, terminal } = await openEmbed(page, release, 'halfway');
      await expect(status).toContainText('quorum: 2 done', SLOW);
      await expect(terminal).toContainText(/etcdctl put course started\s*OK/);
      await terminal.getByRole('textbox').focus();
      await page.keyboard.type('ssh etcd-2 systemctl stop etcd; etcdctl put course one-down\n');
      await expect(status).toContainText('quorum: 3 done', SLOW);
    });

    test('a quiz reports stored answers to a wiki that hides its referrer', async ({ page }) => {
      const { status } = await openEmbed(page, release, 'quiz');
      await expect(status).toHaveText('/start/: 1 of 3 answered, 1 right');
    });

    test('an incident reports its attempt, with the hint that was used', async ({ page }) => {
      const { status } = await openEmbed(page, release, 'incident');
      await expect(status).toContainText('node-not-ready 1aaaaa: started, 1 hints', SLOW);
    });
  });
}

// Most wikis have these frames, and no reader has stored anything for them.
test('a chapter opens at a step, and reports its lab and its quiz', async ({ page }) => {
  const { frame, status } = await openEmbed(page, 'aca8c186', 'chapter');
  await expect(status).toContainText(/leases: \d done/, SLOW);
  await expect(status).toContainText(/\/leases\/: 0 of \d answered/);
  await expect(frame.locator('#step-two-elections')).toBeVisible();
});

test('a playground has its topology', async ({ page }) => {
  const { terminal } = await openEmbed(page, 'aca8c186', 'playground');
  await expect(terminal).toContainText('root@', SLOW);
  await terminal.getByRole('textbox').focus();
  await page.keyboard.type('etcdctl member list\n');
  await expect(terminal).toContainText('started, etcd-5');
});

test('a Markdown link opens, and reports its progress', async ({ page }) => {
  const { status } = await openEmbed(page, 'aca8c186', 'runbook');
  await expect(status).toContainText(/markdown\/\w+: 0 done/, SLOW);
});

test('a demo from c46381be fits its frame', async ({ page }) => {
  const { frame } = await openEmbed(page, 'c46381be', 'demo');
  const demo = frame.locator('[data-demo]:visible');
  await expect(demo).toHaveId('demo-raft-partition');
  const gap = async (): Promise<number> =>
    (await page.locator('iframe').boundingBox())!.height - (await demo.boundingBox())!.height;
  await expect.poll(gap).toBeCloseTo(0.5, -0.2);
});

test('a wiki from 0cdde624 shows its diagrams, and links to a presentation', async ({ page }) => {
  await page.goto(`${wikiUrl()}/0cdde624/none`);
  for (const name of ['Stacked etcd', 'External etcd']) {
    await expect(page.getByRole('img', { name })).not.toHaveJSProperty('naturalWidth', 0);
  }
  await page.getByRole('link', { name: 'Present the chapter' }).click();
  await page.getByRole('button', { name: 'Start', exact: true }).click(SLOW);
  await expect(page.locator('.q-present .q-diagram')).toBeVisible(SLOW);
});

test.describe('what is new in a wiki and a reader from 9e5be51b', () => {
  useReaderFrom('9e5be51b');

  test('a lab that was started over has no ticks, and shows everything', async ({ page }) => {
    await page.goto(`${wikiUrl()}/9e5be51b/none`);
    await page.getByRole('link', { name: 'Leader election' }).click();
    const lab = new LabPage(page);
    await lab.expectPrompt();
    await expect(lab.progress).toHaveAccessibleName(/^0 of/);
    await expect(lab.lab.getByLabel('Show everything')).toBeChecked();
  });

  test('a Markdown lab replays, and points at its diagram', async ({ page }) => {
    const { frame, status, terminal } = await openEmbed(page, '9e5be51b', 'runbook');
    await expect(status).toContainText(/markdown\/\w+: finished/, SLOW);
    await expect(terminal).toContainText('iptables -D INPUT');
    await expect(frame.locator('[data-subject="cp-1/etcd"]')).toHaveText('the first member');
  });

  test('links open an article, a runbook and a presented figure', async ({ page }) => {
    const follow = async (name: string): Promise<void> => {
      await page.goto(`${wikiUrl()}/9e5be51b/none`);
      await page.getByRole('link', { name }).click();
    };
    await follow('Read about quorum');
    await expect(page).toHaveURL(/\/quorum\/read\/#/);
    await expect(page.locator('#read-without-a-quorum')).toBeInViewport();
    await follow('Restore etcd');
    await expect(page.getByRole('heading', { level: 1 })).toContainText(/restore/i);
    await follow('Present the scheduler');
    await expect(page.locator('.q-present #demo-scheduler-off')).toBeVisible();
  });
});

test.describe('what is new in a wiki and a reader from 5019e672', () => {
  useReaderFrom('5019e672');

  test('a Markdown lab replays on the generation that it pins', async ({ page }) => {
    const { status, terminal } = await openEmbed(page, '5019e672', 'runbook');
    await expect(status).toContainText(/markdown\/\w+: finished/, SLOW);
    await expect(terminal).toContainText(/etcdctl put firewall closed\s*OK/);
  });

  test('an isolated wiki isolates the empty playground, which replays', async ({ page }) => {
    // Only a frame from another origin needs its `allow`, and only an isolated page passes it on.
    const { frame, terminal } = await openEmbed(page, '5019e672', 'playground', '?isolated');
    await expect(terminal).toContainText('toolbox', SLOW);
    expect(await frame.locator('html').evaluate(() => crossOriginIsolated)).toBe(true);
  });
});

test.describe('what is new in a wiki and a reader from 3f1ec5c42', () => {
  useReaderFrom('3f1ec5c42');

  test('a Markdown lab without a pin finds its run', async ({ page }) => {
    const { status, terminal } = await openEmbed(page, '3f1ec5c42', 'runbook');
    await expect(status).toContainText(/markdown\/\w+: finished/, SLOW);
    await expect(terminal).toContainText(/etcdctl put team platform\s*OK/);
  });

  test('an embedded figure has its edited rule', async ({ page }) => {
    const { frame } = await openEmbed(page, '3f1ec5c42', 'rule');
    await expect(frame.locator('#demo-rule-quorum')).toContainText('return 3;', SLOW);
  });

  test('a path’s link shows what was finished and checked off', async ({ page }) => {
    await page.goto(`${wikiUrl()}/3f1ec5c42/none`);
    await page.getByRole('link', { name: 'Your first week' }).click();
    await expect(page.locator('.q-path-summary')).toContainText('2 of 4 done');
    await expect(page.getByRole('checkbox', { name: 'Done: Our on-call handbook' })).toBeChecked();
  });
});

test.describe('every released demo', () => {
  /** A figure that compares two demos has an anchor for each. */
  const demoOf = (link: string): string => {
    const { hash } = new URL(link);
    return `[data-demo]:is(${hash}, :has(> ${hash}))`;
  };

  // Booting a cluster for each would take minutes. answers.full.spec.ts uses an embedded one.
  test.beforeEach(async ({ page }) => {
    test.slow();
    await page.addInitScript('window.Worker = class extends EventTarget { postMessage() {} }');
  });

  test('is in view when its link opens', async ({ page }) => {
    for (const { link } of demos) {
      await page.goto(link.replace('https://learn.example', ''));
      await expect(page.locator(demoOf(link)), link).toBeInViewport();
    }
  });

  test('is alone in its embed, fits the frame and reports its height', async ({ page }) => {
    for (const [at, { link }] of demos.entries()) {
      await page.goto(`${wikiUrl()}/demos/${at}`);
      const iframe = page.locator('iframe');
      const demo = iframe.contentFrame().locator('[data-demo]:visible');
      await expect(demo.and(iframe.contentFrame().locator(demoOf(link))), link).toBeVisible();
      await expect(demo, link).toHaveCount(1);
      await expect(async () => {
        const { height } = (await demo.boundingBox())!;
        expect((await iframe.boundingBox())!.height - height, link).toBeCloseTo(0.5, -0.2);
        expect(await iframe.evaluate(askForHeight), link).toEqual({
          type: 'quorate:resize',
          height: expect.closeTo(height + 0.5, -0.2),
        });
      }).toPass({ intervals: [50], timeout: 20_000 });
    }
  });
});

/** Runs in the wiki, as its own copy of embed.js would. */
function askForHeight(iframe: HTMLIFrameElement): Promise<unknown> {
  return new Promise((resolve) => {
    addEventListener('message', ({ data }) => resolve(data), { once: true });
    iframe.contentWindow!.postMessage({ type: 'quorate:measure' }, '*');
  });
}
