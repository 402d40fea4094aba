/* Runs the package's commands as a user does, in a folder that has their inputs. */
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Readings } from '../figure.ts';
import { makeManifests, makeRunbook, SIZES } from './inputs.ts';

const TEAM_LABS = 40;
/** Node doesn't report a child's CPU time, so the child does. It includes every thread's. */
const REPORT_CPU = `data:text/javascript,
  import { writeSync } from 'node:fs';
  import { isMainThread } from 'node:worker_threads';
  if (isMainThread) process.on('exit', () => writeSync(3, JSON.stringify(process.cpuUsage())));`;

export function pack(checkout: string): void {
  execFileSync(process.execPath, [join(checkout, 'scripts/release/pack.mjs')], { stdio: 'pipe' });
}

/** @param commands the arguments of each, by its reading */
export function timeCommands(checkout: string, commands: Record<string, string>): Readings {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-bench-'));
  try {
    writeInputs(folder);
    const lines = Object.entries(commands);
    return Object.fromEntries(lines.map(([id, line]) => [id, cpuMsOf(checkout, folder, line)]));
  } finally {
    rmSync(folder, { recursive: true });
  }
}

function writeInputs(folder: string): void {
  for (const size of SIZES) {
    writeFileSync(join(folder, `${size}.md`), makeRunbook(size));
    writeFileSync(join(folder, `${size}.yaml`), makeManifests(size === 'small' ? 1 : 17));
  }
  mkdirSync(join(folder, 'labs'));
  for (let at = 0; at < TEAM_LABS; at++)
    writeFileSync(join(folder, `labs/lab-${at}.md`), makeRunbook('large'));
}

function cpuMsOf(checkout: string, cwd: string, line: string): number {
  const args = ['--import', REPORT_CPU, join(checkout, 'command/quorate.mjs'), ...line.split(' ')];
  const { output, status, stderr } = spawnSync(process.execPath, args, {
    cwd,
    // npm sets this, and the commands would look for their files there.
    env: { ...process.env, INIT_CWD: cwd },
    // A lab runs this, and exits at the end of its input.
    input: 'hostname\n',
    stdio: ['pipe', 'ignore', 'pipe', 'pipe'],
    encoding: 'utf8',
  });
  if (status !== 0) throw new Error(`\`quorate ${line}\` failed: ${stderr}`);
  const { system, user } = JSON.parse(output[3]!) as NodeJS.CpuUsage;
  return (system + user) / 1_000;
}
