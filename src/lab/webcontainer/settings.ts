/**
 * Where labs run. These defaults are overridden by `team/settings.json`, which reaches the page in
 * a `<meta>` tag.
 */
export const settings: Settings = {
  firstHost: 'worker',
  webContainer: 'on',
  webContainerKey: undefined,
  ...readHead(),
};

export interface Settings {
  /**
   * Where a lab runs by default: in a web worker, or in a WebContainer, which contacts the vendor's
   * servers as soon as a lab opens, except on iOS.
   */
  readonly firstHost: 'worker' | 'webcontainer';
  /** `off` removes the option, whatever `firstHost` says. */
  readonly webContainer: 'on' | 'off';
  /** The WebContainer API key. Commercial production use requires a license. */
  readonly webContainerKey: string | undefined;
}

export function containerAvailability(): 'available' | 'off' | 'not-isolated' {
  if (settings.webContainer === 'off') return 'off';
  return crossOriginIsolated ? 'available' : 'not-isolated';
}

/** On iOS, a boot can exhaust the page's memory, so a lab stays in the page until asked. */
export function startsInContainer(): boolean {
  return (
    settings.firstHost === 'webcontainer' && containerAvailability() === 'available' && !isIos()
  );
}

/** An iPad says that it's a Mac, but no Mac has a touch screen. */
export function isIos(): boolean {
  const { maxTouchPoints, userAgent } = navigator;
  return /iPhone|iPad/.test(userAgent) || (userAgent.includes('Macintosh') && maxTouchPoints > 1);
}

function readHead(): Partial<Settings> {
  const meta = document.querySelector<HTMLMetaElement>('meta[name="quorate-labs"]');
  return meta === null ? {} : (JSON.parse(meta.content) as Partial<Settings>);
}
