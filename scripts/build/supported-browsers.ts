import type { Plugin } from 'vite';

/** The oldest browsers that the course supports. The popover of its menus sets these versions. */
export const supportedBrowsers = { safari: 17, firefox: 125, chrome: 114 } as const;

/** The same, as Vite and esbuild write it. */
export const buildTarget = Object.entries(supportedBrowsers).map(([name, from]) => name + from);

/** Astro builds the pages' scripts for `esnext`, whatever `build.target` says. */
export function buildTargetPlugin(): Plugin {
  return {
    name: 'quorate:client-target',
    apply: 'build',
    configEnvironment(name, config) {
      // Vite would append a returned target to Astro's.
      if (name === 'client') config.build = { ...config.build, target: buildTarget };
    },
  };
}
