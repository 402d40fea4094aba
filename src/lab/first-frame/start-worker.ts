/*
 * An inline script at the top of a chapter's head, from scripts/build/plugins/early-worker.ts. It
 * starts the worker if the lab will open at once, and session/early-worker.ts takes it over. A
 * visit that's for the article leaves from here, before the lab loads.
 */
import type { LabReply } from '../../../labs/host/protocol/protocol.ts';
import { early } from '../session/early-worker.ts';
import type { LabFiles } from '../session/lab-files.ts';
import { chooseOpening, type Opening } from '../session/opening/choose-opening.ts';
import { openArticle } from './open-article.ts';

const { dataset } = document.currentScript!;
const labs = JSON.parse(dataset['labs']!) as Record<string, LabFiles>;
const folder = dataset['worker']!.replace(/[^/]*$/, '');
const downloads: Record<string, Promise<void>> = {};

const filesOf = (lab: string): LabFiles | undefined => labs[lab] ?? labs[lab.split('/')[0]!];

async function download(file: string): Promise<void> {
  await (await fetch(folder + file)).arrayBuffer();
}

function load(files: readonly string[]): Promise<unknown> {
  return Promise.all(files.map((file) => (downloads[file] ??= download(file))));
}

/** Puts a lab's files in the cache. The setup's come last, to download during the boot. */
function fetchLab(lab: string): void {
  const files = filesOf(lab);
  if (files === undefined) return;
  // Safari might download the engine twice, since its cache doesn't share a download in progress.
  const engine = navigator.vendor.startsWith('Apple') ? [] : files.engine;
  load([...engine, ...files.lesson])
    .then(() => load(files.setup))
    .catch(() => undefined);
}

function startWorker({ lab, request }: Opening): void {
  const name = request ? JSON.stringify(request) : '';
  const address = folder + filesOf(lab)!.worker;
  const worker = new Worker(address, { type: 'module', name });
  const started = { address, name, worker, replies: [] as LabReply[], hasFailed: false };
  early.quorateEarlyWorker = started;
  worker.onmessage = ({ data }) => started.replies.push(data);
  worker.onerror = (event) => {
    event.preventDefault();
    started.hasFailed = true;
  };
  fetchLab(lab);
}

early.quorateFetchLab = fetchLab;
const isInView = matchMedia('(width >= 64rem)').matches && window === top && !document.hidden;
try {
  const opening = chooseOpening(JSON.parse(dataset['outline']!), location, document.referrer);
  // A presentation's own storage isn't in place yet.
  const isPresented = new URLSearchParams(location.search).has('present');
  if (opening.article) openArticle(opening.article);
  else if (isInView && !isPresented) startWorker(opening);
} catch {
  // The page tries again when it opens the lab, and reports the error.
}
