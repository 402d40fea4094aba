/* Saves, updates and removes the offline copy, and decides what the footer says about it. */
import { CopyStore, type OfflineCopy } from './copy-store.ts';
import { saveSite } from './save-site.ts';
import { DownloadError, fetchManifest, UNREACHABLE } from './site-files.ts';

/** A press swaps the buttons, so the second half of a double tap would undo the first. */
const DOUBLE_TAP_MS = 500;
const BLOCKED = 'Browser storage is blocked or isn’t working.';
const EVICTABLE =
  'This browser hasn’t agreed to keep the site’s data, so it may delete the copy and your progress if space runs low.';
const REMOVE =
  'Remove the offline copy? You’ll need a connection to open the course. Your progress stays.';
const REMOVE_WHILE_OFFLINE =
  'You’re offline, so without the offline copy, the course won’t open until you have a connection again. Remove it anyway? Your progress stays.';

/** `measure` shows the size, and only then is `save` on offer. */
export type OfflineAction = 'measure' | 'save' | 'cancel' | 'remove' | 'retry';

export interface OfflineView {
  readonly status: string;
  readonly action: Exclude<OfflineAction, 'retry'>;
  readonly canRetry: boolean;
  readonly isOffline: boolean;
}

type Activity =
  | { readonly kind: 'idle' | 'measuring' | 'removed' }
  | { readonly kind: 'measured'; readonly bytes: number }
  | { readonly kind: 'saving'; readonly progress?: string }
  | { readonly kind: 'failed'; readonly why: string; readonly verb: 'save' | 'remove' };

export class OfflineControl {
  readonly #root: string;
  readonly #store: CopyStore;
  readonly #onChange: (view: OfflineView) => void;
  readonly #confirm: (question: string) => boolean;
  #copy: OfflineCopy | undefined;
  #hasFiles = false;
  #isPersistent = false;
  #activity: Activity = { kind: 'idle' };
  #saving: AbortController | undefined;
  #pressedAtMs = -Infinity;

  /** `root` is the site's whole URL, ending in `/`. */
  constructor(
    root: string,
    onChange: (view: OfflineView) => void,
    confirm: (question: string) => boolean,
  ) {
    this.#root = root;
    this.#store = new CopyStore(root);
    this.#onChange = onChange;
    this.#confirm = confirm;
  }

  async press(action: OfflineAction, atMs: number): Promise<void> {
    if (atMs - this.#pressedAtMs < DOUBLE_TAP_MS) return;
    this.#pressedAtMs = atMs;
    if (action === 'measure') await this.#measure();
    else if (action === 'save' || action === 'retry') await this.#save(true);
    else if (action === 'cancel' || this.#confirmRemoval()) await this.#remove();
  }

  /** Continues an unfinished download, or fetches a newer build. */
  async update(): Promise<void> {
    await this.refresh();
    if (this.#hasFiles && this.#saving === undefined) await this.#save(false);
  }

  /** Reads the storage again, since another tab may have changed it. */
  async refresh(next?: Activity): Promise<void> {
    const before = this.#copy;
    try {
      const copy = await this.#store.read();
      this.#hasFiles = copy !== undefined || (await this.#store.listCaches()).length > 0;
      // The files are no use without the worker.
      this.#copy = (await this.#store.findWorker()) && copy;
      this.#isPersistent = await navigator.storage.persisted();
    } catch {
      this.#copy = undefined;
    }
    const isOutdated = before?.cacheName !== this.#copy?.cacheName && this.#saving === undefined;
    this.#become(next ?? (isOutdated ? { kind: 'idle' } : this.#activity));
  }

  async #measure(): Promise<void> {
    if (this.#activity.kind === 'measuring') return;
    this.#become({ kind: 'measuring' });
    try {
      const { bytes } = await fetchManifest(this.#root, new AbortController().signal);
      this.#become({ kind: 'measured', bytes });
    } catch (error) {
      this.#become({ kind: 'failed', why: (error as DownloadError).message, verb: 'save' });
    }
  }

  async #save(isRequested: boolean): Promise<void> {
    this.#saving?.abort();
    const saving = (this.#saving = new AbortController());
    const { signal } = saving;
    const onProgress = (saved: number, bytes: number): void => {
      const progress = `${Math.floor(saved / 1e6)} of ${formatSize(bytes)}`;
      this.#become({ kind: 'saving', progress });
    };
    this.#become({ kind: 'saving' });
    let next: Activity = { kind: 'idle' };
    try {
      await navigator.locks.request(this.#store.prefix, { signal }, () =>
        saveSite({ root: this.#root, signal, isRequested, onProgress }),
      );
    } catch (error) {
      const why = error instanceof DownloadError ? error.message : BLOCKED;
      // An AbortError means that a tab took the lock to remove the copy.
      if (Object(error).name !== 'AbortError') next = { kind: 'failed', why, verb: 'save' };
    }
    saving.abort();
    if (this.#saving !== saving) return;
    this.#saving = undefined;
    await this.refresh(next);
  }

  #confirmRemoval(): boolean {
    // `onLine` is also true on a network that doesn't reach the site.
    const isOffline = navigator.onLine === false || this.#isUnreachable;
    return this.#confirm(isOffline ? REMOVE_WHILE_OFFLINE : REMOVE);
  }

  get #isUnreachable(): boolean {
    return this.#activity.kind === 'failed' && this.#activity.why === UNREACHABLE;
  }

  async #remove(): Promise<void> {
    this.#saving?.abort();
    this.#saving = undefined;
    try {
      await navigator.locks.request(this.#store.prefix, { steal: true }, async () => {
        await this.#store.prune();
        await (await this.#store.findWorker())?.unregister();
      });
      await this.refresh({ kind: 'removed' });
    } catch {
      await this.refresh({ kind: 'failed', why: BLOCKED, verb: 'remove' });
    }
  }

  #become(activity: Activity): void {
    this.#activity = activity;
    const isFailed = activity.kind === 'failed' && activity.verb === 'save';
    this.#onChange({
      status: formatStatus(activity, this.#copy, this.#hasFiles, this.#isPersistent),
      action: this.#nextAction(),
      canRetry: this.#hasFiles && (isFailed || (!this.#copy && activity.kind !== 'saving')),
      isOffline: this.#isUnreachable && this.#copy !== undefined,
    });
  }

  #nextAction(): OfflineView['action'] {
    if (this.#copy) return 'remove';
    if (this.#hasFiles || this.#activity.kind === 'saving') return 'cancel';
    return this.#activity.kind === 'measured' ? 'save' : 'measure';
  }
}

function formatSize(bytes: number): string {
  return `${Math.ceil(bytes / 1e6)} MB`;
}

function formatStatus(
  now: Activity,
  copy: OfflineCopy | undefined,
  hasFiles: boolean,
  isPersistent: boolean,
): string {
  const day =
    copy?.since && new Date(copy.since).toLocaleDateString('en-GB', { dateStyle: 'long' });
  const saved = copy && (day ? `Saved for offline use on ${day}.` : 'Saved for offline use.');
  if (now.kind === 'failed') {
    if (now.verb === 'remove') return `Couldn’t remove the offline copy. ${now.why}`;
    return `${saved ? `${saved} Couldn’t update it.` : 'Couldn’t save the course.'} ${now.why}`;
  }
  if (now.kind === 'saving') {
    if (now.progress === undefined) return saved ?? 'Saving…';
    return saved ? `${saved} Downloading a newer version…` : `Saved ${now.progress}…`;
  }
  if (saved) return isPersistent ? saved : `${saved} ${EVICTABLE}`;
  if (hasFiles) return 'The offline copy isn’t complete yet.';
  if (now.kind === 'measuring') return 'Checking the size…';
  if (now.kind === 'measured') return `The course takes ${formatSize(now.bytes)} on this device.`;
  return now.kind === 'removed' ? 'Offline copy removed. Your lab progress is still here.' : '';
}
