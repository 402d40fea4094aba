/* Why a WebContainer didn't start, and what to do about it. A lab and the check share these. */
import type { Failure } from '../session/lab-failure.ts';

/** An error whose cause is known. */
export class BootError extends Error {
  readonly failure: Failure;

  constructor(failure: Failure) {
    super(failure.what);
    this.failure = failure;
  }
}

export function describe(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

/** Finds what rules out a WebContainer on this page, without contacting the vendor. */
export function findPageFailure(): Failure | undefined {
  if (!crossOriginIsolated) {
    if (!isSecureContext) return failures.insecure;
    return window === top ? failures.notIsolated : failures.embedNotIsolated;
  }
  const isSupported = 'serviceWorker' in navigator && typeof SharedArrayBuffer !== 'undefined';
  return isSupported ? undefined : failures.unsupported;
}

/** The vendor's remedies for a runtime that hangs, and for one that runs out of memory. */
const UNBLOCK =
  'Allow third-party cookies and turn off content blockers for this site, then reload the page.';
export const FREE_MEMORY =
  'Close other tabs that run a WebContainer, since memory may be short, then reload the page.';

/** StackBlitz identifies a site by its referrer, and ignores one that the key doesn't list. */
const SITE_CAUSES =
  'If you host this site, it may need a StackBlitz license. Check that it’s among the allowed sites of your StackBlitz API key, and that it doesn’t send “Referrer-Policy: same-origin” or “no-referrer”.';

export const failures = {
  insecure: {
    what: 'This page isn’t served over HTTPS, which a WebContainer requires.',
    advice: 'Open the site over HTTPS, or at localhost.',
  },
  notIsolated: {
    what: 'This page isn’t cross-origin isolated, which a WebContainer requires.',
    advice:
      'Whoever hosts the site needs to send “Cross-Origin-Opener-Policy: same-origin” and “Cross-Origin-Embedder-Policy: require-corp” with every page.',
  },
  embedNotIsolated: {
    what: 'This embedded page isn’t cross-origin isolated, which a WebContainer requires.',
    advice:
      'Open it in a tab of its own. In an embed, both pages need the isolation headers, with require-corp, and the iframe needs allow="cross-origin-isolated".',
  },
  unsupported: {
    what: 'This browser doesn’t support WebContainers.',
    advice: 'Try a recent desktop version of Chrome, Edge or Firefox, outside private browsing.',
  },
  blocked: {
    what: 'This site’s Content Security Policy blocks the WebContainer.',
    advice: 'Whoever hosts the site needs to add https://stackblitz.com to frame-src.',
  },
  unreachable: {
    what: 'The WebContainer hasn’t started: StackBlitz is unreachable.',
    advice:
      'Check that you’re online, and that your firewall, VPN and content blocker allow stackblitz.com. Then reload the page.',
    needsReload: true,
  },
  refused: {
    what: 'The WebContainer hasn’t started, although StackBlitz is reachable.',
    advice: `${UNBLOCK} ${SITE_CAUSES}`,
    needsReload: true,
  },
  unknown: {
    what: 'The WebContainer hasn’t started.',
    advice: `Check that your network allows stackblitz.com. ${UNBLOCK} ${SITE_CAUSES}`,
    needsReload: true,
  },
  crashed: {
    what: 'The WebContainer crashed during startup.',
    advice: `${UNBLOCK} If it crashes again, close other tabs that run a WebContainer.`,
    needsReload: true,
  },
  stuck: {
    what: 'The previous WebContainer hasn’t shut down, so a new one can’t start.',
    advice: 'Reload the page to try again.',
    needsReload: true,
  },
  notStarted: {
    what: 'The lab didn’t start in the WebContainer.',
    advice: FREE_MEMORY,
    needsReload: true,
  },
} satisfies Record<string, Failure>;
