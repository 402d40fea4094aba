// Finds the Firefox that some browser tests drive. It's a stock Firefox, as readers have, and not
// one that Playwright patched. Playwright drives it over WebDriver BiDi, as `moz-firefox`.
import { existsSync, mkdirSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { applicationPaths, findProgram } from './find-program.mjs';

const elsewhere = applicationPaths({
  macOS: 'Firefox.app/Contents/MacOS/firefox',
  windows: 'Mozilla Firefox/firefox.exe',
});

const installCommand =
  { darwin: '`brew install --cask firefox`', win32: '`winget install Mozilla.Firefox`' }[
    process.platform
  ] ?? '`sudo apt-get install firefox-esr` (on Ubuntu, `sudo snap install firefox`)';

export const howToInstall = `No Firefox found. Run ${installCommand}, or set QUORATE_FIREFOX.`;

/** @returns {string | undefined} the path of a browser */
export function findFirefox() {
  const named = process.env.QUORATE_FIREFOX;
  if (named !== undefined) return existsSync(named) ? named : undefined;
  return findProgram(['firefox-esr', 'firefox'], elsewhere);
}

/**
 * The environment that it starts in: Firefox refuses a HOME that belongs to somebody else, which is
 * what `sudo` and many containers leave it with.
 */
export function firefoxEnv() {
  const home = process.env.HOME;
  const isOwn = home !== undefined && existsSync(home) && statSync(home).uid === process.getuid?.();
  if (isOwn || process.getuid === undefined) return process.env;
  const own = join(tmpdir(), `quorate-firefox-${process.getuid()}`);
  mkdirSync(own, { recursive: true, mode: 0o700 });
  return { ...process.env, HOME: own };
}
