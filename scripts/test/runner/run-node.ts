// Runs a Node script from the project root.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { getPriority, setPriority } from 'node:os';
import { fileURLToPath } from 'node:url';

export const root = fileURLToPath(new URL('../../..', import.meta.url));

/** Fewer garbage collections in tools that parse the whole project. */
export const LARGE_HEAP = ['--min-semi-space-size=64', '--max-semi-space-size=128'];

export interface NodeOptions {
  readonly env?: Readonly<Record<string, string>>;
  /** Whether to return the output instead of printing it. */
  readonly isCaptured?: boolean;
  /** Whether the script and its children should let other processes have a core first. */
  readonly isBackground?: boolean;
}

export interface NodeResult {
  readonly exitCode: number | null;
  readonly output: string;
  readonly seconds: number;
}

/** A third of the usual share. Much less, and the script's own tests could time out. */
const NICENESS = 5;

export async function runNode(args: readonly string[], how: NodeOptions = {}): Promise<NodeResult> {
  const startMs = performance.now();
  const child = spawn(process.execPath, args, {
    cwd: root,
    env: { ...process.env, ...how.env },
    stdio: how.isCaptured ? 'pipe' : 'inherit',
  });
  if (how.isBackground && child.pid) setPriority(child.pid, Math.min(19, getPriority() + NICENESS));
  let output = '';
  for (const stream of [child.stdout, child.stderr]) {
    stream?.setEncoding('utf8').on('data', (text: string) => (output += text));
  }
  const [exitCode] = (await once(child, 'close')) as [number | null];
  return { exitCode, output, seconds: (performance.now() - startMs) / 1_000 };
}
