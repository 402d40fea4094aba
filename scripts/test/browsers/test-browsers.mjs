// Decides which of Playwright's projects can run on this machine.
import * as chromium from './chromium.mjs';
import * as firefox from './firefox.mjs';
import * as webkit from './webkit.mjs';

const browsers = {
  quick: { find: chromium.findChromium, advice: chromium.howToInstall },
  chromium: { find: chromium.findChromium, advice: chromium.howToInstall },
  firefox: { find: firefox.findFirefox, advice: firefox.howToInstall },
  webkit: { find: webkit.findWebkit, advice: webkit.howToInstall },
};

/**
 * A missing browser is skipped on a contributor's machine. In CI it counts as a failure, because
 * nobody would notice the skip.
 * @param {readonly (keyof typeof browsers)[]} wanted  Playwright project names
 * @returns {{projects: string[], skipped: string[], failures: string[]}}
 */
export function checkBrowsers(wanted) {
  const isCI = !['', '0', 'false'].includes(process.env.CI ?? '');
  const missing = wanted.filter((name) => browsers[name].find() === undefined);
  const reasons = missing.map((name) => `the ${name} browser tests. ${browsers[name].advice}`);
  return {
    projects: wanted.filter((name) => !missing.includes(name)),
    skipped: isCI ? [] : reasons,
    failures: isCI ? reasons : [],
  };
}
