// Opens a chapter's lab on the built site, for the benchmarks that need a real browser.
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import {
  chromium,
  type Browser,
  type BrowserContextOptions,
  type CDPSession,
  type Page,
} from '@playwright/test';
import { preview } from 'vite';
import { serveSite } from '../../../command/serve.mjs';
import { listFiles } from '../../../command/site.mjs';
import {
  chromiumArgs,
  findChromium,
  howToInstall,
} from '../../../scripts/test/browsers/chromium.mjs';
import { freePort } from '../../../scripts/test/runner/free-port.mjs';
import { isolation } from '../../../scripts/build/isolation.mjs';
import type { Connection } from '../figure.ts';
import { withSlowConnection } from './slow-site.ts';

const root = fileURLToPath(new URL('../../..', import.meta.url));
export const PROMPT = 'root@workstation:~#';
/** Chromium loads an internal page with each new window. Waiting keeps that out of the results. */
const WINDOW_SETTLES_MS = 1_000;
/** Generous, so that a busy machine gives a slow figure rather than an error. */
const TIMEOUT_MS = 240_000;

export interface BrowserSite {
  readonly browser: Browser;
  readonly origin: string;
}

/** Serves the built site on a free port and runs Chromium while `measure` runs. */
export async function withChromium<T>(
  measure: (place: BrowserSite) => Promise<T>,
  connection?: Connection,
): Promise<T> {
  const executablePath = findChromium();
  if (executablePath === undefined) throw new Error(howToInstall);
  const browser = await chromium.launch({ executablePath, args: chromiumArgs });
  try {
    return await withSite(root, (origin) => measure({ browser, origin }), connection);
  } finally {
    await browser.close();
  }
}

/** Serves the built site of a checkout while `use` runs. */
export async function withSite<T>(
  checkout: string,
  use: (origin: string) => Promise<T>,
  connection: Connection = 'local',
): Promise<T> {
  const site = join(checkout, 'dist');
  if (!existsSync(site)) throw new Error(`${site} is missing: run npm run build there first.`);
  if (connection === 'slow')
    return withCompressedSite(checkout, (origin) => withSlowConnection(origin, use));
  const server = await preview({
    configFile: false,
    root: checkout,
    appType: 'mpa',
    preview: { host: '127.0.0.1', port: await freePort(), headers: isolation },
  });
  try {
    return await use(new URL(server.resolvedUrls!.local[0]!).origin);
  } finally {
    await server.close();
  }
}

/** For when bytes matter: this compresses and lets browsers cache, as `quorate serve` does. */
export async function withCompressedSite<T>(
  checkout: string,
  use: (origin: string) => Promise<T>,
): Promise<T> {
  const site = join(checkout, 'dist/');
  const paths: string[] = listFiles(site);
  const files = new Map(paths.map((file) => [file, (): Buffer => readFileSync(site + file)]));
  const { address, close } = await serveSite(files, await freePort());
  try {
    return await use(new URL(address).origin);
  } finally {
    close();
  }
}

/** A desktop window with an empty cache. */
export async function newWindow(
  { browser }: BrowserSite,
  options: BrowserContextOptions = {},
): Promise<Page> {
  const page = await browser.newPage({ viewport: { width: 1400, height: 900 }, ...options });
  page.setDefaultTimeout(TIMEOUT_MS);
  await page.waitForTimeout(WINDOW_SETTLES_MS);
  return page;
}

/** Opens a chapter and waits for its lab's prompt. `prepare` runs in the page first. */
export async function openLab(
  place: BrowserSite,
  lesson: string,
  prepare?: () => void,
): Promise<Page> {
  const page = await newWindow(place);
  if (prepare) await page.addInitScript(prepare);
  await page.addInitScript(watchLab, PROMPT);
  await page.goto(`${place.origin}/${lesson}/`);
  await page.waitForFunction(() => 'promptMs' in globalThis, undefined, { polling: 20 });
  return page;
}

/** Opens a DevTools protocol session on the lab's worker. */
export async function attachToWorker(page: Page): Promise<CDPSession> {
  return (await attachToWorkers(page))[0]!;
}

/** Sessions on a page's workers, of which it must have one. Later workers are added to the list. */
export async function attachToWorkers(page: Page): Promise<CDPSession[]> {
  const session = await page.context().newCDPSession(page);
  const workers: CDPSession[] = [];
  const found = new Promise<void>((resolve) => {
    session.on('Target.attachedToTarget', ({ sessionId }) => {
      workers.push(workerSession(session, sessionId));
      resolve();
    });
  });
  await session.send('Target.setAutoAttach', {
    autoAttach: true,
    waitForDebuggerOnStart: false,
    flatten: false,
  });
  await found;
  return workers;
}

/** A minimal session that only has `send`, and forwards commands to a child target. */
function workerSession(session: CDPSession, sessionId: string): CDPSession {
  let last = 0;
  const send = (method: string, params: object = {}): Promise<unknown> => {
    const id = ++last;
    const answer = new Promise((resolve, reject) => {
      session.on('Target.receivedMessageFromTarget', ({ message, sessionId: from }) => {
        const reply = JSON.parse(message) as { id?: number; result?: unknown; error?: object };
        if (from !== sessionId || reply.id !== id) return;
        if (reply.error) reject(new Error(JSON.stringify(reply.error)));
        else resolve(reply.result);
      });
    });
    const message = JSON.stringify({ id, method, params });
    return session.send('Target.sendMessageToTarget', { sessionId, message }).then(() => answer);
  };
  return { send } as unknown as CDPSession;
}

/** Runs in the page. Records when the lab starts opening and when its prompt appears. */
function watchLab(prompt: string): void {
  const state = globalThis as { openedMs?: number; promptMs?: number };
  new MutationObserver((_, observer) => {
    const lab = document.querySelector('[data-lab]');
    if (lab === null) return;
    if (lab.getAttribute('data-lab') !== 'closed' && state.openedMs === undefined) {
      state.openedMs = performance.now();
      performance.mark('lab-opens');
    }
    if (!(lab.querySelector('.xterm-rows')?.textContent ?? '').includes(prompt)) return;
    state.promptMs = performance.now();
    observer.disconnect();
  }).observe(document, { subtree: true, childList: true, characterData: true, attributes: true });
}
