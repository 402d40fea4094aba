import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import type { Figure, Readings, Workload } from '../figure.ts';

const script = fileURLToPath(new URL('workload-process.ts', import.meta.url));
const TIMEOUT_MS = 30 * 60_000;

interface Options {
  readonly isProfiled?: boolean;
  /** The checkout whose simulator runs, if not this one. */
  readonly checkout?: string;
}

/** Runs a workload in a new process. Its errors go to stderr, and then this throws. */
export function measure({ id }: Workload, { isProfiled, checkout }: Options = {}): Readings {
  const args = [
    // Optimized code allocates less, so the moment when it takes over mustn't depend on the load.
    ...(isProfiled ? ['--no-concurrent-recompilation', script, '--profile'] : [script]),
    ...(checkout === undefined ? [] : ['--checkout', checkout]),
    id,
  ];
  const { status, signal, error, stdout } = spawnSync(process.execPath, args, {
    stdio: ['ignore', 'pipe', 'inherit'],
    encoding: 'utf8',
    timeout: TIMEOUT_MS,
  });
  if (status !== 0) {
    const how = error?.message ?? signal ?? `exit code ${status}`;
    throw new Error(`the workload failed${checkout ? ` in ${checkout}` : ''} (${how})`);
  }
  // Installing Chromium may print lines before the readings.
  return JSON.parse(stdout.trimEnd().split('\n').at(-1)!) as Readings;
}

/** A figure's value, to two decimals at most. Long times are rounded to whole milliseconds. */
export function valueOf({ reading, unit }: Figure, readings: Readings): number {
  const value = readings[reading];
  if (typeof value !== 'number') throw new Error(`the workload returned no ${reading}`);
  return unit === 'ms' && value >= 100 ? Math.round(value) : Math.round(value * 100) / 100;
}
