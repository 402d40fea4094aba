// The commands in package.json start here, so that a fresh clone needs no install step:
//
//     node scripts/run.mjs [--site] [SCRIPT [ARGUMENT...]]
//
// This installs any missing packages, and then runs the script. `--site` leaves out the test tools.
// It runs on the reader's own Node before anything is installed, so it's plain JavaScript.
import { spawn } from 'node:child_process';
import { setUp } from './install/setup.mjs';

const args = process.argv.slice(2);
const isSiteOnly = args[0] === '--site';
const command = args.slice(isSiteOnly ? 1 : 0);
const node = setUp({ isSiteOnly });

if (command.length > 0) {
  const flags = ['--disable-warning=ExperimentalWarning'];
  // A build creates many short-lived objects, so a larger young generation saves collections.
  if (command[1] === 'build') flags.push('--min-semi-space-size=64', '--max-semi-space-size=128');
  const child = spawn(node, [...flags, ...command], { stdio: 'inherit' });
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) {
    process.on(signal, () => child.kill(signal));
  }
  child.on('exit', (code, signal) => {
    if (signal === null) process.exit(code);
    // Ending with the same signal tells the shell that the command was interrupted.
    process.removeAllListeners(signal);
    process.kill(process.pid, signal);
  });
}
