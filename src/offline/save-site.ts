/* Brings the offline copy up to the server's build. The caller holds the site's lock. */
import { requestPersistence } from '../storage/persistence.ts';
import { CopyStore, type OfflineCopy } from './copy-store.ts';
import { DownloadError, fetchFile, fetchManifest, isAsset } from './site-files.ts';
import type { SiteManifest } from './site-files.ts';

const FILES_AT_ONCE = 6;
const BUILDS_TRIED_MAX = 3;
/** A replaced build stays this long, because its open pages still load scripts on demand. */
const REPLACED_KEPT_MS = 24 * 60 * 60_000;

const FULL = 'Browser storage is full.';

interface Options {
  readonly root: string;
  readonly signal: AbortSignal;
  /** Whether the reader just asked for it. Otherwise, only what they began is continued. */
  readonly isRequested: boolean;
  readonly onProgress: (savedBytes: number, bytes: number) => void;
}

/** If it rejects or the page closes, the old copy is untouched, and the next call resumes. */
export async function saveSite(options: Options): Promise<void> {
  const { root, signal, isRequested } = options;
  const store = new CopyStore(root);
  const copy = await store.read();
  if (!isRequested && !copy && (await store.listCaches()).length === 0) return;
  // This only fails if storage is full, which the download will report.
  if (copy) await store.claim(copy).catch(() => undefined);
  let manifest = await fetchManifest(root, signal);
  for (let tried = 0; tried < BUILDS_TRIED_MAX; tried++) {
    if (copy?.cacheName === store.prefix + manifest.build) {
      await startWorker(store, options);
      if (Date.now() - Date.parse(copy.since!) > REPLACED_KEPT_MS)
        await store.prune(copy.cacheName);
      return;
    }
    if (copy?.tooLarge === manifest.build && !isRequested) throw new DownloadError(FULL);
    // A browser may put off its own check, and the worker of format 1 prefers the oldest cache.
    await (await store.findWorker())?.update().catch(refuseWorker);
    try {
      const latest = await saveBuild(store, manifest, copy, options);
      if (latest.build === manifest.build) return;
      manifest = latest;
    } catch (error) {
      if (signal.aborted || Object(error).name !== 'QuotaExceededError') throw error;
      // Saved labs need the room more than half a copy does.
      await store.prune(copy?.cacheName);
      if (copy) {
        const noted = { ...copy, tooLarge: manifest.build };
        await store.writeSummary(await caches.open(copy.cacheName), noted).catch(() => undefined);
      }
      throw new DownloadError(FULL);
    }
  }
  throw new DownloadError('The site is being updated.');
}

/** Returns the server's manifest afterwards. If that names another build, nothing was switched. */
async function saveBuild(
  store: CopyStore,
  manifest: SiteManifest,
  old: OfflineCopy | undefined,
  options: Options,
): Promise<SiteManifest> {
  const { root, signal, onProgress } = options;
  const { build, bytes, paths } = manifest;
  const cacheName = store.prefix + build;
  // After a rollback, this is a replaced build. Its cache has to be the newest to count again.
  if (await store.readSummary(cacheName)) await caches.delete(cacheName);
  signal.throwIfAborted();
  // A browser that's short of space deletes a whole origin's data, progress included.
  requestPersistence();
  const cache = await caches.open(cacheName);
  await store.prune(old?.cacheName, cacheName);
  const saved = new Set((await cache.keys()).map(({ url }) => url));
  const waiting = paths.filter((path) => !saved.has(new URL(root + path).href));
  const errors: unknown[] = [];
  const report = (): void => onProgress(bytes * (1 - waiting.length / paths.length), bytes);
  const saveNext = async (): Promise<void> => {
    while (waiting.length > 0 && errors.length === 0 && !signal.aborted) {
      report();
      const path = waiting.pop()!;
      const reused = old && (await findUnchanged(store, path, old));
      await cache.put(root + path, reused ?? (await fetchFile(root, path, manifest, signal)));
    }
  };
  await Promise.all(
    Array.from({ length: FILES_AT_ONCE }, () => saveNext().catch((error) => errors.push(error))),
  );
  const storageError = errors.find((error) => !(error instanceof DownloadError));
  if (storageError) throw storageError;
  // This also finds the real cause of a failed download: a deploy, or an expired sign-in.
  const latest = await fetchManifest(root, signal);
  if (latest.build !== build) return latest;
  if (errors.length > 0) throw errors[0];
  await startWorker(store, options);
  await store.writeSummary(cache, { cacheName, build, since: new Date().toISOString() });
  return latest;
}

/** Names in `_astro/` have a content hash. Format 1 may have saved a sign-in page under one. */
async function findUnchanged(
  store: CopyStore,
  path: string,
  { cacheName }: OfflineCopy,
): Promise<Response | undefined> {
  const file = path.startsWith('_astro/') ? await store.find(path, cacheName) : undefined;
  return file && (await isAsset(file, path, await file.clone().blob())) ? file : undefined;
}

async function startWorker(store: CopyStore, { root, signal }: Options): Promise<void> {
  if (await store.findWorker()) return;
  signal.throwIfAborted();
  await navigator.serviceWorker.register(`${root}offline-worker.js`).catch(refuseWorker);
}

function refuseWorker(): never {
  throw new DownloadError('The browser couldn’t install the site’s service worker.');
}
