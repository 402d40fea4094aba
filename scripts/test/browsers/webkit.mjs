// Finds WebKitGTK's driver and a screen for it: the engine of Safari, and of every browser on an
// iPhone.
import { findProgram } from './find-program.mjs';

export const packages = ['webkit2gtk-driver', 'xvfb', 'dbus-x11'];

export const howToInstall =
  process.platform === 'linux'
    ? `No WebKitGTK found. On Debian or Ubuntu, run \`sudo apt-get install ${packages.join(' ')}\`.`
    : 'WebKitGTK is only available on Linux.';

/** @returns {string | undefined} the path of its driver, if all that it needs is there */
export function findWebkit() {
  const needed = ['WebKitWebDriver', 'Xvfb', 'dbus-run-session'].map((name) => findProgram([name]));
  return needed.includes(undefined) ? undefined : needed[0];
}
