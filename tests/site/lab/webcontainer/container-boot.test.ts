import { WebContainer } from '@webcontainer/api';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';

const never = (): Promise<never> => new Promise(() => {});

beforeEach(() => {
  vi.resetModules();
  vi.stubGlobal('crossOriginIsolated', true);
  vi.stubGlobal('navigator', { serviceWorker: {} });
  vi.stubGlobal('document', { addEventListener: vi.fn(), querySelector: () => null });
  vi.stubGlobal('fetch', async () => ({}));
});

afterEach(() => {
  Reflect.set(WebContainer, '_teardownPromise', null);
  vi.useRealTimers().unstubAllGlobals().restoreAllMocks();
});

/** What the reader has been told after ten seconds. */
async function bootAt(href: string): Promise<string[]> {
  const { bootContainer } = await import('../../../../src/lab/webcontainer/boot.ts');
  vi.useFakeTimers().stubGlobal('location', { href });
  const told: string[] = [];
  bootContainer(new AbortController().signal, ({ advice }) => told.push(advice)).catch(
    ({ message }) => told.push(message),
  );
  await vi.advanceTimersByTimeAsync(10_000);
  return told;
}

test('a retry after a hung container fails with that cause', async () => {
  const hung = { fs: { _teardown: never }, _unsubscribeFromTokenChangedListener: vi.fn() };
  WebContainer.prototype.teardown.call(hung);
  expect(await bootAt('https://learn.example/')).toEqual([
    'The previous WebContainer hasn’t shut down, so a new one can’t start.',
  ]);
});

test.each([
  ['is torn down', false],
  ['is handed over if the reader has asked again', true],
])('a boot that ends after *Stop waiting* %s', async (_, asksAgain) => {
  const { bootContainer } = await import('../../../../src/lab/webcontainer/boot.ts');
  vi.useFakeTimers().stubGlobal('location', { href: 'https://learn.example/' });
  const late = Promise.withResolvers<WebContainer>();
  const container = { teardown: vi.fn() };
  const boot = vi.spyOn(WebContainer, 'boot').mockReturnValue(late.promise);
  const waiting = new AbortController();
  const first = bootContainer(waiting.signal, () => waiting.abort());
  await vi.advanceTimersByTimeAsync(10_000);
  expect(await first).toBeUndefined();

  const second = asksAgain ? bootContainer(new AbortController().signal, vi.fn()) : undefined;
  late.resolve(container as unknown as WebContainer);
  await vi.advanceTimersByTimeAsync(0);
  expect(await second).toBe(asksAgain ? container : undefined);
  expect(container.teardown).toHaveBeenCalledTimes(asksAgain ? 0 : 1);

  // Neither container is handed out again.
  void bootContainer(new AbortController().signal, vi.fn());
  await vi.advanceTimersByTimeAsync(0);
  expect(boot).toHaveBeenCalledTimes(2);
});

test.each([
  ['http://127.0.0.1:4321/quorum/', true],
  ['http://localhost:4321/quorum/', false],
])('a slow boot at %s suggests localhost: %s', async (href, isSuggested) => {
  vi.spyOn(WebContainer, 'boot').mockImplementation(never);
  const [advice] = await bootAt(href);
  expect(advice!.includes('http://localhost:4321,')).toBe(isSuggested);
});

test.each([
  ['credentialless; report-to="coep"', 'credentialless'],
  ['require-corp', 'require-corp'],
  [undefined, 'require-corp'],
])('a site whose policy is %s boots with %s', async (policy, coep) => {
  vi.stubGlobal('fetch', async () => {
    if (policy === undefined) throw new TypeError('Failed to fetch');
    return new Response(null, { headers: { 'Cross-Origin-Embedder-Policy': policy } });
  });
  const boot = vi.spyOn(WebContainer, 'boot').mockImplementation(never);
  await bootAt('https://learn.example/');
  expect(boot).toHaveBeenCalledExactlyOnceWith({ coep, workdirName: 'lab' });
});

test.each([
  ['Macintosh; Intel Mac OS X 10_15_7', 0, true],
  ['Windows NT 10.0; Win64; x64', 10, true],
  ['iPhone; CPU iPhone OS 17_4 like Mac OS X', 5, false],
  ['Macintosh; Intel Mac OS X 10_15_7', 5, false],
])('firstHost on %s, with %i touch points, boots unasked: %s', async (system, points, boots) => {
  vi.stubGlobal('navigator', { userAgent: `Mozilla/5.0 (${system})`, maxTouchPoints: points });
  vi.stubGlobal('document', { querySelector: () => ({ content: '{"firstHost":"webcontainer"}' }) });
  const { startsInContainer } = await import('../../../../src/lab/webcontainer/settings.ts');
  expect(startsInContainer()).toBe(boots);
});
