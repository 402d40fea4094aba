/* Saves the whole course in the Cache API for offline use, if the reader asks for it. */
import { linkTo } from '../link-to.ts';
import { writeOfflineCopy, type OfflineCopy } from './offline-copy.ts';

const STORE = 'quorate-site';
const FILES_AT_ONCE = 6;

/** All files of a build, as scripts/site/web-server-files.mjs lists them. */
export interface SiteManifest {
  /** Changes whenever any file does. */
  readonly build: string;
  readonly bytes: number;
  /** Relative to the site's base path. Pages end in `/`. */
  readonly files: readonly string[];
}

/** Fetches the site's current file list. Rejects when offline. */
export async function fetchManifest(): Promise<SiteManifest> {
  const response = await fetch(linkTo('/offline.json'), { cache: 'no-store' });
  if (!response.ok) throw new Error(`HTTP ${response.status}.`);
  return (await response.json()) as SiteManifest;
}

/**
 * Caches every file, and only then deletes those left from an older build. Rejects if the network
 * fails or storage is full.
 *
 * @param between receives the progress, from 0 to 1
 */
export async function saveSite(
  list: SiteManifest,
  between: (share: number) => void,
): Promise<OfflineCopy> {
  const store = await caches.open(STORE);
  const waiting = [...list.files];
  const saveNext = async (): Promise<void> => {
    for (let file = waiting.pop(); file !== undefined; file = waiting.pop()) {
      const address = linkTo(`/${file}`);
      const isCached = file.startsWith('_astro/') && (await store.match(address)) !== undefined;
      if (!isCached) await store.put(address, await fetchWhole(address));
      between(1 - waiting.length / list.files.length);
    }
  };
  await Promise.all(Array.from({ length: FILES_AT_ONCE }, saveNext));
  const wanted = new Set(list.files.map((file) => new URL(linkTo(`/${file}`), location.href).href));
  for (const request of await store.keys()) {
    if (!wanted.has(request.url)) await store.delete(request);
  }
  await navigator.serviceWorker.register(linkTo('/offline-worker.js'));
  const copy = { build: list.build, since: new Date().toISOString() };
  writeOfflineCopy(copy);
  return copy;
}

async function fetchWhole(address: string): Promise<Response> {
  const response = await fetch(address, { cache: 'no-cache' });
  // Some servers return the 404 page itself with status 404.
  if (response.ok || address.endsWith('/404.html')) return response;
  throw new Error(`HTTP ${response.status} for ${address}.`);
}

export async function removeSite(): Promise<void> {
  writeOfflineCopy(undefined);
  const registration = await navigator.serviceWorker.getRegistration(linkTo('/'));
  await registration?.unregister();
  await caches.delete(STORE);
}
