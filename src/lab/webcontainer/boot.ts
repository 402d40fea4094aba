/*
 * Boots the page's one WebContainer. The vendor's client never reports a failure: it just doesn't
 * answer. So a slow boot and a failed one look alike, and the reader decides how long to wait.
 */
import { configureAPIKey, WebContainer } from '@webcontainer/api';
import { BootError, describe, failures, findPageFailure } from './failures.ts';
import { settings } from './settings.ts';
import type { Failure } from '../session/lab-failure.ts';

const SLOW_AFTER_MS = 10_000;
/** How long to wait to learn whether a host answers at all. */
const PROBE_LIMIT_MS = 3_000;
/**
 * How long to wait for a CSP violation event, which arrives after the blocked request has failed.
 */
const VIOLATION_DELAY_MS = 100;

const blocked = new BootError(failures.blocked);
const stuck = new BootError(failures.stuck);

interface Boot {
  readonly result: Promise<WebContainer | BootError>;
  /** False while nobody waits for it. */
  isWanted: boolean;
}

/**
 * The boot in progress. It can't be cancelled, and is reused because a second boot would only queue
 * behind it.
 */
let booting: Boot | undefined;

/**
 * Returns undefined once `signal` is aborted, and tears the container down if it still boots. After
 * ten seconds, `onSlow` gets the likely reason.
 *
 * @throws BootError
 */
export async function bootContainer(
  signal: AbortSignal,
  onSlow: (reason: Failure) => void,
): Promise<WebContainer | undefined> {
  const failure = findPageFailure();
  if (failure) throw new BootError(failure);
  const current = (booting ??= startBoot());
  current.isWanted = true;
  const cancelled = new Promise<undefined>((resolve) => {
    signal.addEventListener('abort', () => resolve(undefined));
  });
  let isWaiting = true;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const givenUp = new Promise<BootError>((resolve) => {
    timer = setTimeout(async () => {
      if (lastTeardown()) return resolve(stuck);
      const reason = await findReason();
      if (isWaiting) onSlow(withLocalhostHint(reason));
    }, SLOW_AFTER_MS);
  });
  const result = await Promise.race([current.result, cancelled, givenUp]);
  isWaiting = current.isWanted = false;
  clearTimeout(timer);
  if (result instanceof BootError) throw result;
  return result;
}

function startBoot(): Boot {
  const started: Boot = { result: Promise.race([whenFrameBlocked(), boot()]), isWanted: true };
  void started.result.then((result) => {
    // The client never retries a blocked frame until the page reloads.
    if (result !== blocked) booting = undefined;
    // Otherwise, it would hold its memory for as long as the page is open.
    if (!started.isWanted && !(result instanceof BootError)) result.teardown();
  });
  return started;
}

async function boot(): Promise<WebContainer | BootError> {
  try {
    configureOnce();
    return await WebContainer.boot({ coep: await readEmbedderPolicy(), workdirName: 'lab' });
  } catch (error) {
    return new BootError({ ...failures.crashed, detail: describe(error) });
  }
}

/**
 * The client must be told which of the two isolating policies the page has. A page can't read its
 * own headers, so this asks the site again, and otherwise assumes the one that the build ships.
 */
async function readEmbedderPolicy(): Promise<'require-corp' | 'credentialless'> {
  try {
    const signal = AbortSignal.timeout(PROBE_LIMIT_MS);
    const { headers } = await fetch(location.href, { method: 'HEAD', signal });
    const policy = headers.get('Cross-Origin-Embedder-Policy');
    return policy?.startsWith('credentialless') ? 'credentialless' : 'require-corp';
  } catch {
    return 'require-corp';
  }
}

/**
 * The last container's teardown. A boot first waits for it, and a hung container never confirms it.
 * The client has no public way to ask, so a test checks this field against the pinned version.
 */
export function lastTeardown(): Promise<void> | null {
  return Reflect.get(WebContainer, '_teardownPromise') as Promise<void> | null;
}

/** `npm start` prints 127.0.0.1, but use without a key is only known to work on localhost. */
function withLocalhostHint(reason: Failure): Failure {
  const url = new URL(location.href);
  const isLoopback = ['127.0.0.1', '[::1]'].includes(url.hostname);
  if (!isLoopback || reason === failures.unreachable) return reason;
  url.hostname = 'localhost';
  const hint =
    `Try this site at ${url.origin}, where StackBlitz is known to work without a key. Your` +
    ' browser saves labs and progress separately for that URL.';
  return { ...reason, advice: `${hint} ${reason.advice}` };
}

let isConfigured = false;

/** The client accepts a key only before its first boot. */
function configureOnce(): void {
  if (!isConfigured && settings.webContainerKey) configureAPIKey(settings.webContainerKey);
  isConfigured = true;
}

function frameUrl(): string {
  return document.querySelector<HTMLIFrameElement>('iframe[src*="/headless?"]')?.src ?? '';
}

/** Resolves if the site's Content Security Policy blocks the vendor's host for this directive. */
function whenBlocked(directive: 'frame-src' | 'connect-src'): Promise<void> {
  return new Promise((resolve) => {
    document.addEventListener('securitypolicyviolation', (event) => {
      const isVendor = event.blockedURI !== '' && frameUrl().startsWith(event.blockedURI);
      const isEnforced = event.disposition === 'enforce';
      if (isVendor && isEnforced && event.effectiveDirective === directive) resolve();
    });
  });
}

function whenFrameBlocked(): Promise<BootError> {
  return whenBlocked('frame-src').then(() => blocked);
}

async function findReason(): Promise<Failure> {
  // The CSP in nginx.conf allows the vendor's frame but blocks this probe, leaving the cause
  // unknown.
  const unknown = whenBlocked('connect-src').then(() => failures.unknown);
  try {
    await fetch(frameUrl(), {
      mode: 'no-cors',
      credentials: 'omit',
      cache: 'no-store',
      signal: AbortSignal.timeout(PROBE_LIMIT_MS),
    });
    return failures.refused;
  } catch {
    const unreachable = new Promise<Failure>((resolve) => {
      setTimeout(() => resolve(failures.unreachable), VIOLATION_DELAY_MS);
    });
    return Promise.race([unknown, unreachable]);
  }
}
