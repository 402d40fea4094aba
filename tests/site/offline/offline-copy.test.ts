import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { disconnect, FakeOrigin, ORIGIN, respond, stall } from './fake-origin.ts';

const SAVED = /^Saved for offline use on [\w ]+\.$/;
const SIGN_IN = '<html><title>Sign in</title>';

let origin: FakeOrigin;
beforeEach(() => void (origin = new FakeOrigin()));
afterEach(() => void vi.useRealTimers().unstubAllGlobals());

async function save(version: string, base = '/'): Promise<Map<string, string>> {
  const build = origin.deploy(version, base);
  expect((await origin.openTab(base).press('save')).status).toMatch(SAVED);
  origin.requests.length = 0;
  return build;
}

async function expectCopy(build: Map<string, string>, base = '/'): Promise<void> {
  expect(await origin.readOffline(build, base)).toEqual(build);
}

describe('before the first download', () => {
  it('shows the size, and stores nothing until the reader agrees', async () => {
    const build = origin.deploy('1');
    const tab = origin.openTab();
    const first = await tab.press((await tab.load()).action);
    expect(first).toMatchObject({
      status: 'The course takes 1 MB on this device.',
      action: 'save',
    });
    expect(origin.requests).toEqual(['/offline.json']);
    expect(origin.caches.size).toBe(0);
    expect((await tab.press(first.action)).status).toMatch(SAVED);
    await expectCopy(build);
  });

  it('says why it can’t get the size, and can be asked again', async () => {
    origin.fault = disconnect;
    const { status, action } = await origin.openTab().press('measure');
    expect(status).toContain('You’re offline');
    expect(action).toBe('measure');
  });
});

describe('persistent storage', () => {
  it('is requested for a first copy, and for the update of one that lacks it', async () => {
    await save('1');
    expect(origin.isPersistent).toBe(true);
    origin.isPersistent = false;
    origin.deploy('2');
    await origin.openTab().load();
    expect(origin.isPersistent).toBe(true);
  });

  it.each([
    ['refuses', Promise.resolve(false)],
    ['is still asking the reader', new Promise<boolean>(() => undefined)],
  ])('doesn’t hold up the copy if the browser %s, which the footer says', async (_, answer) => {
    origin.grantsPersistence = answer;
    const build = origin.deploy('1');
    const { status } = await origin.openTab().press('save');
    expect(status).toMatch(/^Saved for offline use on .* may delete the copy and your progress/);
    await expectCopy(build);
  });
});

const redirect = (response: Response, to: string): Response =>
  Object.defineProperties(response, { redirected: { value: true }, url: { value: ORIGIN + to } });

/** Resolves once the download is stuck on that file. */
const stallAt = (file: string): Promise<void> =>
  new Promise((resolve) => {
    origin.fault = (path, init) => {
      if (path !== file) return undefined;
      resolve();
      return stall(path, init);
    };
  });

describe('an update', () => {
  it.each<[string, (path: string) => Response | Promise<Response>, string]>([
    ['a lost connection', disconnect, 'You’re offline'],
    ['a server error', (path) => respond(path, 'Bad gateway', 502), 'HTTP 502'],
    ['a refusal', (path) => respond(path, 'No', 401), 'sign in'],
    ['a sign-in page', (path) => respond(path, SIGN_IN), 'sign in'],
    ['a redirect', (path) => redirect(respond(path, 'Sign in'), '/login'), 'sign in'],
    ['another build’s page', (path) => respond(path, '<script src="/_astro/app.0.js">'), 'reload'],
  ])('keeps the old copy after %s at any file, and resumes', async (_, answer, says) => {
    const files = ['offline.json', '404.html', '_astro/app.2.js', '', 'moved/', 'search.json'];
    for (const file of files) {
      origin = new FakeOrigin();
      const old = await save('1');
      const next = origin.deploy('2');
      origin.fault = (path) => (path === `/${file}` ? answer(path) : undefined);
      const view = await origin.openTab().load();
      expect(view.status, file).toMatch(new RegExp(`^Saved .* Couldn’t update it.*${says}`));
      expect(view).toMatchObject({ canRetry: true, isOffline: answer === disconnect });
      const earlier = [...origin.requests];
      await expectCopy(old);

      origin.fault = undefined;
      origin.requests.length = 0;
      expect((await origin.openTab().load()).status).toMatch(SAVED);
      const both = [...earlier, ...origin.requests];
      expect(both.filter((path) => /quorum|shared/.test(path))).toEqual(['/quorum/']);
      await expectCopy(next);
    }
  });

  it('gives up on a stalled file', async () => {
    const old = await save('1');
    origin.deploy('2');
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    const tab = origin.openTab();
    const loading = tab.load();
    await stallAt('/404.html');
    expect(tab.view().status).toContain('Downloading a newer version');
    await vi.advanceTimersByTimeAsync(30_000);
    expect((await loading).status).toContain('isn’t responding');
    await expectCopy(old);
  });

  it('follows a deploy during the download', async () => {
    await save('1');
    const third = origin.deploy('3');
    origin.deploy('2');
    origin.fault = (path) => void (path === '/quorum/' && origin.deploy('3'));
    expect((await origin.openTab().load()).status).toMatch(SAVED);
    await expectCopy(third);
  });

  it('follows a rollback', async () => {
    await save('1');
    await save('2');
    await expectCopy(await save('1'));
  });

  it('keeps the replaced scripts for a day, for pages that are still open', async () => {
    await save('1');
    const next = await save('2');
    await origin.openTab().load();
    await expectCopy(new Map([['/_astro/app.1.js', '1']]));
    vi.setSystemTime(Date.now() + 25 * 3_600_000);
    await origin.openTab().load();
    expect(origin.caches.size).toBe(1);
    await expectCopy(next);
  });

  it('that doesn’t fit frees its space, and waits to be asked again', async () => {
    const old = await save('1');
    const next = origin.deploy('2');
    origin.entriesMax = 12;
    expect((await origin.openTab().load()).status).toContain('storage is full');
    expect(origin.caches.size).toBe(1);
    origin.entriesMax = Infinity;
    expect((await origin.openTab().load()).status).toContain('storage is full');
    await expectCopy(old);
    await origin.openTab().press('retry');
    await expectCopy(next);
  });

  it('is downloaded once by two tabs', async () => {
    await save('1');
    const next = origin.deploy('2');
    await Promise.all([origin.openTab().load(), origin.openTab().load()]);
    expect(origin.requests.filter((path) => path === '/quorum/')).toHaveLength(1);
    await expectCopy(next);
  });

  it('stops in every tab when one removes the copy', async () => {
    await save('1');
    origin.deploy('2');
    const tabs = [origin.openTab(), origin.openTab()];
    const loading = Promise.all(tabs.map((tab) => tab.load()));
    await stallAt('/404.html');
    expect((await origin.openTab().press('remove')).status).toContain('removed');
    await loading;
    for (const tab of tabs)
      expect(await tab.focus()).toMatchObject({ status: '', action: 'measure' });
    expect([...origin.caches, ...origin.scopes]).toEqual([]);
  });
});

describe('saving', () => {
  it('isn’t canceled by a double tap', async () => {
    const build = origin.deploy('1');
    const tab = origin.openTab();
    await Promise.all([tab.press('save'), tab.press(tab.view().action, 150)]);
    await expectCopy(build);
  });

  it('isn’t reported until it’s complete, and continues on the next page', async () => {
    const build = origin.deploy('1');
    origin.fault = (path) => (path === '/' ? disconnect() : undefined);
    expect((await origin.openTab().press('save')).status).toMatch(/^Couldn’t save/);
    expect((await origin.openTab().focus()).status).toContain('isn’t complete');
    origin.fault = undefined;
    await origin.openTab().load();
    await expectCopy(build);
  });

  it('accepts an edited page, and a host’s shorter URL for it', async () => {
    const edited = '<script src="/_astro/app.1.js"></script>Ask the platform team';
    origin.fault = (path) =>
      path === '/404.html' ? redirect(respond(path, edited), '/404') : undefined;
    await expectCopy((await save('1')).set('/404.html', edited));
  });

  it('restores a lost worker, and doesn’t claim an evicted copy', async () => {
    const build = await save('1');
    origin.scopes.clear();
    await origin.openTab().load();
    await expectCopy(build);
    origin.caches.clear();
    expect(await origin.openTab().load()).toMatchObject({ status: '', action: 'measure' });
  });
});

describe.each([
  ['/', '/k8s/'],
  ['/k8s/', '/'],
  ['/k8s/', '/k8s-next/'],
])('the copy of %s, beside a site at %s,', (base, other) => {
  it.each([1, 2])('is left alone in format %i', async (format) => {
    const build = format === 1 ? origin.restore(1, base) : await save('1', base);
    const stored = new Map(origin.stored);
    origin.deploy('2', other);
    expect(await origin.openTab(other).load()).toMatchObject({ status: '', action: 'measure' });
    await origin.openTab(other).press('remove');
    await expectCopy(await save('2', other), other);
    await origin.openTab(other).press('remove');
    await expectCopy(build, base);
    expect(origin.stored).toEqual(stored);
  });

  it('survives if both were in one cache', async () => {
    const build = origin.restore(1, base);
    origin.restore(1, other);
    await origin.openTab(other).press('remove');
    await expectCopy(build, base);
    expect(origin.caches.get('quorate-site')!.size).toBe(build.size);
  });
});

it.each([1, 2])('a stored copy in format %i works until it’s replaced', async (format) => {
  const old = origin.restore(format);
  const next = origin.deploy('2');
  await expectCopy(old);
  origin.fault = (path) => (path === '/' ? disconnect() : undefined);
  await origin.openTab().load();
  expect(origin.requests).toContain('/offline-worker.js');
  // A neighbor that writes format 1 would act on this.
  expect(origin.stored.size).toBe(0);
  expect((await origin.openTab().load()).status).toContain('December 2026');
  await expectCopy(old);
  origin.fault = undefined;
  await origin.openTab().load();
  await expectCopy(next);
  await origin.openTab().press('remove');
  expect(origin.caches.size).toBe(0);
});

it('asks before it removes the copy, and warns a reader who is offline', async () => {
  const build = await save('1');
  const tab = origin.openTab();
  origin.confirm.mockReturnValue(false);
  await tab.load();
  expect((await tab.press('remove')).status).toMatch(SAVED);
  origin.fault = disconnect;
  await tab.load();
  await tab.press('remove');
  expect(origin.confirm.mock.calls.flat()).toEqual([
    expect.stringMatching(/^Remove the offline copy\?/),
    expect.stringMatching(/^You’re offline/),
  ]);
  await expectCopy(build);
});

it('a sign-in page that format 1 saved as a script isn’t carried over', async () => {
  origin.restore(1);
  origin.caches.get('quorate-site')!.set(`${ORIGIN}/_astro/shared.js`, SIGN_IN);
  await expectCopy(await save('2'));
});

describe('the service worker', () => {
  beforeEach(async () => {
    await save('1');
    origin.deploy('2');
    vi.useFakeTimers();
  });
  const textOf = async (answer: Promise<Response> | undefined) => (await answer!).text();

  it('prefers the server, unless it fails', async () => {
    const request = origin.startWorker();
    expect(await textOf(request('/quorum/'))).toContain('app.2');
    origin.fault = (path) => respond(path, 'Bad gateway', 502);
    for (const path of ['/quorum/?a=b/', '/quorum#quiz', '/quorum/index.html']) {
      expect(await textOf(request(path))).toMatch(/app\.1.*chapter/);
    }
    expect((await request('/another-app/'))!.status).toBe(502);
  });

  const stallBody = (path: string, init: RequestInit): Response =>
    new Response(new ReadableStream({ start: () => stall(path, init) }));

  it.each([stall, stallBody])('waits for a stalled network only once: %#', async (fault) => {
    const request = origin.startWorker();
    origin.fault = fault;
    const first = textOf(request('/quorum/'));
    await vi.advanceTimersByTimeAsync(4_000);
    expect(await first).toContain('app.1');
    origin.fault = undefined;
    expect(await textOf(request('/search.json'))).toBe('"1"');
    expect(await textOf(request('/'))).toContain('app.1');
    await vi.advanceTimersByTimeAsync(30_000);
    expect(await textOf(request('/'))).toContain('app.2');
  });

  it.each([302, 401])('lets a page, but not its data, get HTTP %i', async (status) => {
    const request = origin.startWorker();
    origin.fault = (path) => respond(path, SIGN_IN, status);
    expect((await request('/quorum/'))!.status).toBe(status);
    expect(await textOf(request('/search.json'))).toBe('"1"');
  });

  it('leaves a probe of the server to the network', async () => {
    const request = origin.startWorker();
    const probe = { cache: 'no-store', redirect: 'manual' } as const;
    expect(request('/_astro/app.1.js', probe)).toBeUndefined();
    expect(request('/quorum/', { ...probe, mode: 'cors' })).toBeUndefined();
    expect(await request('/quorum/', probe)).toBeDefined();
  });
});
