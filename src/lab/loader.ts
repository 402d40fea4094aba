/*
 * What a page loads of its lab before anybody needs it: when to open it, and who waits for it. All
 * else comes with the first opening.
 */
import type { LabHost, ProfileName } from '../../labs/host/protocol/protocol.ts';
import { showBarProgress } from './chapter/lab-bar.ts';
import { handleRunRequest, type RunRequest } from './chapter/run-request.ts';
import type { LabSession } from './lab-session.ts';
import { readProgress } from './progress.ts';
import { closeSheet, isNarrow, isSheetOpen, openSheet, whenBeside } from './sheet.ts';
import { embedding } from './embedding.ts';
import { addressedLab } from './lab-link.ts';
import { addressedStep } from './step-address.ts';
import { readText } from './stored.ts';
import { fetchAhead, openEarly, workerHost } from './worker-host.ts';

/** Loads all that a lab needs on the page, and shows it in `root`. */
export type Opener = (root: HTMLElement, host: LabHost) => Promise<LabSession>;

/**
 * Opens the lab in `root` when it is asked for or has something to run, and by itself where it
 * stands beside the text: it would cost a phone too much.
 */
export function prepareLab(root: HTMLElement, opener: Opener): void {
  let opening: Promise<LabSession> | undefined;
  const open = (): Promise<LabSession> => {
    if (opening !== undefined) return opening;
    opening = openNow(root, opener).catch((error: unknown) => {
      opening = undefined;
      // What went wrong stands on the page.
      closeSheet();
      throw error;
    });
    return opening;
  };
  const openQuietly = (): void => void open().catch(() => undefined);

  for (const way of document.querySelectorAll('[data-lab-open], a[href="#lab"]')) {
    way.addEventListener('click', (event) => {
      if (openSheet()) event.preventDefault();
      openQuietly();
    });
  }
  document.addEventListener('quorate:run', (event) => {
    const { detail, target } = event as CustomEvent<RunRequest>;
    handleRunRequest(target as Element, detail, open());
  });
  document.addEventListener('quorate:container', () => {
    openSheet();
    open()
      .then((session) => (session.isContainerWanted.value = true))
      .catch(() => undefined);
  });
  for (const button of document.querySelectorAll<HTMLElement>('[data-open-file]')) {
    const { machine = '', openFile: path = '' } = button.dataset;
    button.addEventListener('click', () => {
      openSheet();
      open()
        .then((session) => session.showFile({ machine, path }))
        .catch(() => undefined);
    });
  }
  markInView(root);
  if (isNarrow() && !isAddressed(root)) showSavedProgress(root);
  whenBeside(() => {
    // Booting takes longest, so start before the first paint. A frame may be scrolled out of view.
    if (window === top && !document.hidden) openQuietly();
    else whenSeen(root, openQuietly);
  });
  if (isAddressed(root)) openSheet();
  if (embedding() === 'lab') whenSeen(root, openQuietly);
  else if (isSheetOpen()) openQuietly();
}

/** Opens the lab in a worker and loads the page's part beside it. */
export async function openNow(root: HTMLElement, opener: Opener): Promise<LabSession> {
  root.dataset['lab'] = 'opening';
  const { lesson = '', live } = root.dataset;
  const profile = root.dataset['profile'] as ProfileName;
  const passed = live === undefined ? readProgress(lesson) : [];
  // A lab that comes back is asked for by whoever keeps its record: see record-keeper.ts.
  const isKept = live === undefined;
  const isStored = readText(`quorate:record:${lesson}`) !== undefined;
  const comesBack = isKept && (isStored || isAddressed(root));
  const host = comesBack
    ? workerHost(profile)
    : openEarly(profile, { type: 'open', lesson, passed });
  try {
    return await opener(root, host);
  } catch (error) {
    root.dataset['lab'] = 'unloaded';
    if (!comesBack) host(() => undefined).close();
    throw error;
  }
}

/** Shows in the text how far a lab has come, without opening it. */
function showSavedProgress({ dataset }: HTMLElement): void {
  const { lesson = '' } = dataset;
  showBarProgress(readProgress(lesson));
  if (readText(`quorate:record:${lesson}`) === undefined) return;
  import('./chapter/run-marks.ts')
    .then(({ markSavedRunBlocks }) => dataset['lab'] === 'open' || markSavedRunBlocks(lesson))
    .catch(() => undefined);
}

/** True where the page's address names a step, a shared lab or a problem to reproduce. */
function isAddressed(root: HTMLElement): boolean {
  return (root.dataset['problem'] ?? addressedStep() ?? addressedLab()) !== undefined;
}

/** Calls `act` once `root` is in view and the browser has nothing better to do. */
export function whenSeen(root: HTMLElement, act: () => void): void {
  const observer = new IntersectionObserver((entries) => {
    if (!entries.some((entry) => entry.isIntersecting)) return;
    observer.disconnect();
    void fetchAhead(root.dataset['profile'] as ProfileName);
    if ('requestIdleCallback' in window) requestIdleCallback(act, { timeout: 1_000 });
    else setTimeout(act, 50);
  });
  observer.observe(root);
}

/** Marks the page while the lab is in view, for what leads to it. */
function markInView(root: HTMLElement): void {
  const observer = new IntersectionObserver(([entry]) => {
    document.documentElement.toggleAttribute('data-lab-in-view', entry?.isIntersecting === true);
  });
  observer.observe(root);
}
