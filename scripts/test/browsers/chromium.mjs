// Finds the Chromium that the browser tests drive.
import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { applicationPaths, findProgram } from './find-program.mjs';

const names = [
  'chromium-headless-shell',
  'chromium',
  'google-chrome-stable',
  'google-chrome',
  // Last, because on Ubuntu it can be a stub that only says to install the snap.
  'chromium-browser',
];
const elsewhere = [
  {
    macOS: 'Google Chrome.app/Contents/MacOS/Google Chrome',
    windows: 'Google/Chrome/Application/chrome.exe',
  },
  { macOS: 'Chromium.app/Contents/MacOS/Chromium', windows: 'Chromium/Application/chrome.exe' },
].flatMap(applicationPaths);

export const howToInstall =
  'No Chrome or Chromium found. Run `npx playwright install chromium` (on Debian, `sudo apt-get' +
  ' install chromium`), or set QUORATE_CHROMIUM to its path.';

/** What every start of the browser gets: no sandbox for root, and no errand of its own. */
export const chromiumArgs = [
  ...(process.getuid?.() === 0 ? ['--no-sandbox'] : []),
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
];

/** @returns {string | undefined} the path of a browser */
export function findChromium() {
  const named = process.env.QUORATE_CHROMIUM;
  if (named !== undefined) return existsSync(named) ? named : undefined;
  return findProgram(names, elsewhere) ?? findPlaywrightDownload();
}

/** @returns {string | undefined} */
function findPlaywrightDownload() {
  // CI looks for browsers before it installs the packages.
  if (!existsSync(new URL('../../../node_modules/playwright-core', import.meta.url)))
    return undefined;
  const path = createRequire(import.meta.url)('playwright-core').chromium.executablePath();
  return existsSync(path) ? path : undefined;
}
