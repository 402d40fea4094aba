/**
 * Where labs start. Whoever hosts the course says so in `team/settings.json`, which the page brings
 * in its head; what stands here holds where that says nothing.
 */
export const settings: Settings = {
  firstHost: 'worker',
  webContainer: 'on',
  webContainerKey: undefined,
  ...readHead(),
};

export interface Settings {
  /**
   * Where a lab runs until its reader chooses otherwise: `worker`, in the page itself, or
   * `webcontainer`, which asks the vendor's servers as soon as a lab opens.
   */
  readonly firstHost: 'worker' | 'webcontainer';
  /** `off` removes the option, whatever `firstHost` says. */
  readonly webContainer: 'on' | 'off';
  /** The API key of whoever has a licence: production use by a company needs one. */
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
