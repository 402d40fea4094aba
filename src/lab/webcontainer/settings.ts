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
   * servers as soon as a lab opens.
   */
  readonly firstHost: 'worker' | 'webcontainer';
  /** `off` removes the option, whatever `firstHost` says. */
  readonly webContainer: 'on' | 'off';
  /** The WebContainer API key. Commercial production use requires a licence. */
  readonly webContainerKey: string | undefined;
}

export function containerAvailability(): 'available' | 'off' | 'not-isolated' {
  if (settings.webContainer === 'off') return 'off';
  return crossOriginIsolated ? 'available' : 'not-isolated';
}

function readHead(): Partial<Settings> {
  const meta = document.querySelector<HTMLMetaElement>('meta[name="quorate-labs"]');
  return meta === null ? {} : (JSON.parse(meta.content) as Partial<Settings>);
}
