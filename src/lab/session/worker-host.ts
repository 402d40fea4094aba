import type { PrefetchRequest } from '../../../labs/host/protocol/downloads.ts';
import type {
  LabConnection,
  LabHost,
  LabReply,
  OpenRequest,
  ProfileName,
} from '../../../labs/host/protocol/protocol.ts';
import etcdWorker from '../../../labs/host/worker/etcd-worker.ts?worker&url';
import vipWorker from '../../../labs/host/worker/kubernetes-vip-worker.ts?worker&url';
import kubernetesWorker from '../../../labs/host/worker/kubernetes-worker.ts?worker&url';
import { early, takeWorker } from './early-worker.ts';
import { StallWatch } from './stall-watch.ts';
import { isSavingData } from '../../ui/device.ts';
import { findFileUrl } from '../../ui/loading/diagnose.ts';
import { loading } from '../../ui/loading/report.ts';

export const addresses: Readonly<Record<ProfileName, string>> = {
  etcd: etcdWorker,
  kubernetes: kubernetesWorker,
  'kubernetes-vip': vipWorker,
};

type Crash = Extract<LabReply, { type: 'crash' }>;

/** Identifies a build by the worker's file name, which includes a content hash. */
export function buildOf(profile: ProfileName): string {
  return addresses[profile].replace(/^.*\//, '');
}

/** Prefetches a worker's scripts into the browser's cache. */
export async function prefetchWorker(profile: ProfileName): Promise<void> {
  try {
    const entry = new URL(addresses[profile], location.href);
    // The worker's entry file is a stub that imports the engine, so fetch that too.
    const imports = (await load(entry)).matchAll(/\b(?:from|import)\s*["'`](\.\/[^"'`]+)/g);
    await Promise.all([...imports].map(([, file]) => load(new URL(file!, entry))));
  } catch {
    // The worker reports the error when it starts.
  }
}

async function load(address: URL): Promise<string> {
  const response = await fetch(address, { priority: 'low' });
  return response.text();
}

/**
 * The page's side of the worker host. Worker errors are converted to `crash` replies, so callers
 * need only one listener.
 *
 * @param first a request for the first worker to handle at startup, passed as the worker's name
 */
export const workerHost = (profile: ProfileName, first?: OpenRequest): LabHost => {
  let name = first === undefined ? '' : JSON.stringify(first);
  if (first) early.quorateFetchLab?.(first.lesson);
  return (receive) => {
    const { worker, replies } = takeWorker(addresses[profile], name);
    name = '';
    let hasReplied = false;
    let hasFailed = false;
    let isClosed = false;
    const unloaded = new Set<string>();
    const stall = new StallWatch();
    const fail = async (crash: Crash): Promise<void> => {
      // A later error would overtake the diagnosis, and be taken for a bug.
      if (hasFailed) return;
      hasFailed = true;
      stall.setDownloading(false);
      const isInDoubt = crash.cause !== undefined || !hasReplied;
      const explained = isInDoubt ? await withCause(crash, profile) : crash;
      if (!isClosed) receive(explained);
    };
    const handleReply = (data: LabReply): void => {
      hasReplied = true;
      stall.setDownloading(data.type === 'loading');
      if (data.type === 'boot' && data.state === 'ready' && !isSavingData())
        worker.postMessage({ type: 'prefetch' } satisfies PrefetchRequest);
      if (data.type === 'crash') void fail(data);
      else if (data.type !== 'unloaded') receive(data);
      // A pane keeps asking while it's on screen.
      else if (!unloaded.has(data.what)) {
        unloaded.add(data.what);
        reportWorkerFailure(data.what, profile, data.message);
      }
    };
    // Deliver asynchronously, because the caller doesn't have the connection yet.
    queueMicrotask(() => {
      for (const reply of replies) if (!isClosed) handleReply(reply);
    });
    worker.onmessage = ({ data }: MessageEvent<LabReply>) => handleReply(data);
    worker.onerror = (event) => {
      event.preventDefault();
      const message = event.message || 'The browser gave no details.';
      // A script that didn't load gives no message, unlike one that threw.
      const isDownload = !hasReplied && !event.message;
      void fail({ type: 'crash', message, ...(isDownload && { cause: 'no-network' }) });
    };
    worker.onmessageerror = () => {
      void fail({ type: 'crash', message: 'A message from the lab could not be read.' });
    };
    return {
      send(request) {
        if (request.type === 'open') early.quorateFetchLab?.(request.lesson);
        // A replay with no end yet is Undo's standby, which nobody waits for until it gets one.
        if (request.type === 'open' || request.type === 'extend-replay')
          stall.setAwaited(request.replay?.isOpenEnded !== true);
        worker.postMessage(request);
      },
      close() {
        isClosed = true;
        stall.setDownloading(false);
        worker.onmessage = worker.onerror = worker.onmessageerror = null;
        worker.terminate();
      },
    };
  };
};

/** Finds out why a download failed. If the file is available by now, it was interrupted. */
async function withCause(crash: Crash, profile: ProfileName): Promise<Crash> {
  const file = findFileUrl(crash.message) ?? addresses[profile];
  const cause = (await loading()?.diagnose(file, location.href)) ?? (crash.cause && 'blocked');
  return { ...crash, ...(cause && { cause }) };
}

/** Shows the page's notice, for a worker's failed download that no `FailureNote` explains. */
export function reportWorkerFailure(what: string, profile: ProfileName, message?: string): void {
  void loading()?.report(what, message, { url: findFileUrl(message) ?? addresses[profile] });
}

/**
 * Opens a lab before its UI has loaded. The returned host's first connection attaches to that lab
 * and skips its `open` request. Later connections start new labs.
 */
export function openEarly(profile: ProfileName, request: OpenRequest): LabHost {
  const host = workerHost(profile, request);
  const replies: LabReply[] = [];
  let receiveNow = (reply: LabReply): void => void replies.push(reply);
  let first: LabConnection | undefined = host((reply) => receiveNow(reply));
  return (receive) => {
    const connection = first;
    first = undefined;
    if (connection === undefined) return host(receive);
    // Deliver asynchronously, because the caller doesn't have the connection yet.
    queueMicrotask(() => {
      receiveNow = receive;
      for (const reply of replies.splice(0)) receive(reply);
    });
    return {
      send: (further) => {
        if (further.type !== 'open') connection.send(further);
      },
      close: () => connection.close(),
    };
  };
}
