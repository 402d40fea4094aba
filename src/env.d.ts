/// <reference types="astro/client" />
/// <reference types="@astrojs/starlight" />

/** The programs for a WebContainer, by file name: see scripts/site/lab-program.mjs. */
declare module 'virtual:lab-program' {
  export default function loadPrograms(): Promise<Record<string, string>>;
}

/** What whoever hosts the course has set; undefined in the package's site. */
declare module 'virtual:own-settings' {
  import type { Settings } from '../command/settings.mjs';
  const settings: Settings | undefined;
  export default settings;
  /** What the course is called. */
  export const name: string;
  /** What the sidebar calls the pages of the team. */
  export const chapters: string;
}
