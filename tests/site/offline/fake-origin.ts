// One origin's server, caches and service workers, for the real footer logic and the real worker.
import { readFileSync } from 'node:fs';
import { runInNewContext } from 'node:vm';
import { vi } from 'vitest';
import { listForOffline } from '../../../command/offline.mjs';
import { OfflineControl } from '../../../src/offline/offline-control.ts';
import type { OfflineAction, OfflineView } from '../../../src/offline/offline-control.ts';
import { FakeLocks } from './fake-locks.ts';

export const ORIGIN = 'https://learn.example';

type Fault = (path: string, init: RequestInit) => Response | Promise<Response> | undefined | void;

export function respond(path: string, text: string, status = 200): Response {
  const type = text.startsWith('<') ? 'html' : path.endsWith('.js') ? 'javascript' : 'plain';
  return new Response(text, { status, headers: { 'Content-Type': `text/${type}` } });
}

export const disconnect = (): Promise<Response> => Promise.reject(new TypeError('Failed to fetch'));

export const stall = (_: string, { signal }: RequestInit): Promise<Response> =>
  new Promise((_resolve, reject) => {
    signal?.addEventListener('abort', () => reject(signal.reason));
  });

export class FakeOrigin {
  readonly caches = new Map<string, Map<string, string>>();
  readonly stored = new Map<string, string>();
  readonly scopes = new Set<string>();
  readonly requests: string[] = [];
  readonly #sites = new Map<string, Map<string, string>>();
  /** Answers in place of the server, if it returns anything. */
  fault: Fault | undefined;
  /** The reader's answer to a question. */
  readonly confirm = vi.fn<(question: string) => boolean>(() => true);
  entriesMax = Infinity;
  /** The browser's answer to a request for persistent storage. */
  grantsPersistence: Promise<boolean> = Promise.resolve(true);
  isPersistent = false;

  constructor() {
    vi.stubGlobal('fetch', async (input: string | Request, init: RequestInit = {}) => {
      const path = new URL(typeof input === 'string' ? input : input.url).pathname;
      this.requests.push(path);
      return this.fault?.(path, init) ?? this.serve(path);
    });
    vi.stubGlobal('localStorage', {
      getItem: (key: string) => this.stored.get(key),
      removeItem: (key: string) => this.stored.delete(key),
    });
    const serviceWorker = {
      register: async (url: string) => this.scopes.add(new URL('./', url).href),
      getRegistration: async (url: string) => {
        const scope = [...this.scopes].toSorted().findLast((one) => url.startsWith(one));
        const update = async () => this.requests.push('/offline-worker.js');
        return scope && { scope, update, unregister: () => this.scopes.delete(scope) };
      },
    };
    for (const name of ['window', 'top']) vi.stubGlobal(name, globalThis);
    vi.stubGlobal('sessionStorage', { getItem: () => null, setItem: () => undefined });
    const storage = {
      persist: async () => (this.isPersistent = await this.grantsPersistence),
      persisted: async () => this.isPersistent,
    };
    vi.stubGlobal('navigator', { locks: new FakeLocks(), serviceWorker, storage });
    vi.stubGlobal('caches', {
      keys: async () => [...this.caches.keys()],
      has: async (name: string) => this.caches.has(name),
      delete: async (name: string) => this.caches.delete(name),
      open: async (name: string) => this.#openCache(name),
      match: async (url: string, { cacheName }: MultiCacheQueryOptions) => {
        const names = cacheName ? [cacheName] : [...this.caches.keys()];
        const [text] = names.flatMap((name) => this.caches.get(name)?.get(url) ?? []);
        return text === undefined ? undefined : respond(url, text);
      },
    });
  }

  #openCache(name: string) {
    const entries = this.caches.get(name) ?? new Map<string, string>();
    this.caches.set(name, entries);
    return {
      keys: async () => [...entries.keys()].map((url) => ({ url })),
      delete: async (url: string) => entries.delete(url),
      put: async (url: string, response: Response) => {
        const text = await response.text();
        const count = [...this.caches.values()].reduce((sum, { size }) => sum + size, 0);
        if (count >= this.entriesMax) throw new DOMException('Full', 'QuotaExceededError');
        entries.set(url, text);
      },
    };
  }

  /** Returns the build's files by URL path. */
  deploy(version: string, base = '/'): Map<string, string> {
    const script = `<script src="${base}_astro/app.${version}.js"></script>`;
    const files = Object.entries({
      '404.html': `${script}not found`,
      [`_astro/app.${version}.js`]: version,
      '_astro/shared.js': 'shared',
      'index.html': `${script}home`,
      'moved/index.html': '<title>Redirecting</title>',
      'quorum/index.html': `${script}chapter`,
      'search.json': `"${version}"`,
    });
    const list = listForOffline(new Map(files.map(([at, text]) => [at, () => Buffer.from(text)])));
    const site = new Map(files.map(([at, text]) => [base + at.replace('index.html', ''), text]));
    this.#sites.set(base, new Map([...site, [`${base}offline.json`, list]]));
    return site;
  }

  serve(path: string): Response {
    const [text] = [...this.#sites.values()].flatMap((site) => site.get(path) ?? []);
    return respond(path, text ?? 'Not found', text === undefined ? 404 : 200);
  }

  /** Loads a stored sample as the copy of the site at `base`, and returns its files. */
  restore(format: number, base = '/'): Map<string, string> {
    const sample = JSON.parse(
      readFileSync(`tests/host/stored/offline-copy-${format}.json`, 'utf8'),
    );
    for (const [key, text] of Object.entries<string>(sample.localStorage))
      this.stored.set(key, text);
    const [name, saved] = Object.entries<Record<string, string>>(sample.caches)[0]!;
    const files = new Map(Object.entries(saved).map(([at, text]) => [base + at.slice(1), text]));
    this.#openCache(name);
    for (const [path, text] of files) this.caches.get(name)!.set(ORIGIN + path, text);
    this.scopes.add(ORIGIN + base);
    files.delete(`${base}offline.json`);
    return files;
  }

  openTab(base = '/') {
    let nowMs = 0;
    const views: OfflineView[] = [];
    const control = new OfflineControl(
      ORIGIN + base,
      (view) => views.push(view),
      (question) => this.confirm(question),
    );
    const view = (): OfflineView => views.at(-1)!;
    return {
      view,
      load: () => control.update().then(view),
      focus: () => control.refresh().then(view),
      press: (action: OfflineAction, afterMs = 1_000) =>
        control.press(action, (nowMs += afterMs)).then(view),
    };
  }

  /** The function that it returns gives undefined for a request that's left to the browser. */
  startWorker(base = '/') {
    const listeners = new Map<string, (event: object) => void>();
    const builtIns = { AbortController, Date, Response, URL, clearTimeout, setTimeout };
    runInNewContext(readFileSync('public/offline-worker.js', 'utf8'), {
      ...builtIns,
      caches,
      fetch,
      location: { href: `${ORIGIN}${base}offline-worker.js` },
      addEventListener: listeners.set.bind(listeners),
    });
    return (path: string, init: RequestInit = {}): Promise<Response> | undefined => {
      let answer: Promise<Response> | undefined;
      const mode = /\.js(?:on)?$/.test(path) ? 'cors' : 'navigate';
      listeners.get('fetch')!({
        request: { url: ORIGIN + path, method: 'GET', mode, destination: '', ...init },
        respondWith: (response: Promise<Response>) => (answer = response),
      });
      return answer;
    };
  }

  /** What the worker serves for each of a build's files, without a network. */
  async readOffline(build: Map<string, string>, base = '/'): Promise<Map<string, string>> {
    const files = new Map<string, string>();
    if (!this.scopes.has(ORIGIN + base)) return files;
    const { fault } = this;
    this.fault = disconnect;
    const request = this.startWorker(base);
    for (const path of build.keys()) files.set(path, await (await request(path)!).text());
    this.fault = fault;
    return files;
  }
}
