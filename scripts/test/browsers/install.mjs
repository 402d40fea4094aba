// For .ci/run: `node scripts/test/browsers/install.mjs NAME` installs Debian's or Ubuntu's package
// of a program that the tests need, unless it's there already, and prints its path.
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import * as chromium from './chromium.mjs';
import * as firefox from './firefox.mjs';
import * as shellcheck from './shellcheck.mjs';
import * as webkit from './webkit.mjs';

/** Each has lists of packages to try in turn. */
const programs = {
  // The headless shell is the same engine at half the work, but Ubuntu has none.
  chromium: [chromium, chromium.findChromium, ['chromium-headless-shell'], ['chromium']],
  firefox: [firefox, firefox.findFirefox, ['firefox-esr']],
  webkit: [webkit, webkit.findWebkit, webkit.packages],
  shellcheck: [shellcheck, shellcheck.findShellcheck, ['shellcheck']],
};

/** @param {string[]} names @returns {boolean} whether they are installed now */
function installWithApt(names) {
  if (process.getuid?.() !== 0 || !existsSync('/usr/bin/apt-get')) return false;
  console.error(`Installing ${names.join(', ')} with apt-get …`);
  const env = { ...process.env, DEBIAN_FRONTEND: 'noninteractive' };
  const apt = (...args) => {
    const quiet = ['-qq', '-o', 'Dpkg::Use-Pty=0', '-o', 'Acquire::Retries=3', ...args];
    return spawnSync('apt-get', quiet, { env, stdio: ['ignore', 2, 2] }).status === 0;
  };
  return apt('update') && apt('install', '-y', '--no-install-recommends', ...names);
}

const [{ howToInstall }, find, ...choices] = programs[process.argv[2]];
if (find() === undefined) choices.some(installWithApt);
const path = find();
console.log(path ?? howToInstall);
if (path === undefined) process.exitCode = 1;
