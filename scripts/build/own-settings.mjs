// Loads team/settings.json for the build. Pages import the settings as `virtual:own-settings`, and
// the team's logo and stylesheet are added to the site. See command/settings.mjs.
import { existsSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { legacyHookDecode } from '#encoding';
import { defaultChapters, ownFiles, packedChapters, packedName } from '../../command/own-parts.mjs';
import { checkSettings, readSettings } from '../../command/settings.mjs';
import { teamFolder } from '../../src/curriculum/team-folder.ts';

const file = `${teamFolder}/settings.json`;
const module = 'virtual:own-settings';

/** `npm run new` writes the second one last when it begins the folder: the sidebar then has it. */
const watched = [file, `${teamFolder}/tsconfig.json`];

/** The package's site is built without: `quorate` puts them in. */
const isPacked = process.env.QUORATE_PACKED === '1';

/** @returns {import('../../command/settings.mjs').Settings} */
export function readOwnSettings() {
  const path = resolve(fileURLToPath(new URL('../..', import.meta.url)), file);
  const settings = existsSync(path) ? readSettings(path, legacyHookDecode) : {};
  const github = process.env.QUORATE_REPOSITORY;
  if (!github) return settings;
  const [problem] = checkSettings({ reports: { github } });
  if (problem) throw new Error(problem.replace('reports.github', 'QUORATE_REPOSITORY'));
  return { ...settings, reports: { github } };
}

/**
 * Reads the current settings. Astro calls this again when the file changes.
 * @returns {{
 *   name: string,
 *   chapters: string,
 *   integration: import('astro').AstroIntegration,
 * }} `chapters` is the sidebar heading of the team's pages
 */
export function loadOwnSettings() {
  const settings = isPacked ? undefined : readOwnSettings();
  const chapters = isPacked ? packedChapters : (settings?.chapters ?? defaultChapters);
  const name = isPacked ? packedName : (settings?.name ?? 'Quorate');
  return { name, chapters, integration: integrate({ settings, name, chapters }) };
}

/** @returns {import('astro').AstroIntegration} */
function integrate({ settings, ...labels }) {
  const files = ownFiles(settings ?? {});
  return {
    name: 'quorate:own-settings',
    hooks: {
      'astro:config:setup': ({ addWatchFile, config, updateConfig }) => {
        for (const path of watched) addWatchFile(new URL(path, config.root));
        updateConfig({ vite: { plugins: [provide({ settings, ...labels })] } });
      },
      'astro:server:setup': ({ server }) => {
        server.middlewares.use((request, response, next) => {
          const path = new URL(request.url ?? '/', 'http://localhost').pathname;
          const text = files.get(path.slice(path.lastIndexOf('/') + 1));
          if (text === undefined) return next();
          response.setHeader('Content-Type', path.endsWith('.svg') ? 'image/svg+xml' : 'text/css');
          return response.end(text);
        });
      },
      'astro:build:done': ({ dir }) => {
        for (const [path, text] of files) writeFileSync(new URL(path, dir), text);
      },
    },
  };
}

/** @returns {import('vite').Plugin} */
function provide({ settings, name, chapters }) {
  const code = `
export default ${JSON.stringify(settings)};
export const name = ${JSON.stringify(name)};
export const chapters = ${JSON.stringify(chapters)};
`;
  return {
    name: 'quorate:own-settings',
    resolveId: (id) => (id === module ? `\0${module}` : undefined),
    load: (id) => (id === `\0${module}` ? code : undefined),
  };
}
