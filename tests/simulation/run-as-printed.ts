import { execSync } from 'node:child_process';
import { delimiter } from 'node:path';

/** Runs a command in a shell whose `node` is the machine's own, and returns its output. */
export function runAsPrinted(command: string): string {
  const folders = (process.env['PATH'] ?? '').split(delimiter);
  const PATH = folders.filter((folder) => !/node_modules[\\/]\.bin$/.test(folder)).join(delimiter);
  // An outer npm or npx passes its own options on in these.
  const others = Object.entries(process.env).filter(([name]) => !/^(npm_|PATH$)/i.test(name));
  return execSync(command, { env: { ...Object.fromEntries(others), PATH }, encoding: 'utf8' });
}
