import type { Environment, Process } from '../../cluster/kernel/index.ts';
import { DEFAULT_PATH, resolvePath, processEnvironmentOf } from '../../cluster/machine/index.ts';
import { isLaterProgram } from '../later-programs.ts';

/** Why a command couldn't start, and the exit code that wrappers such as `env` return for it. */
export interface SpawnFailure {
  readonly why: string;
  readonly code: 126 | 127;
}

/** Starts a child process that inherits its parent's file descriptors and process group. */
export function spawnChild(
  process: Process,
  words: readonly string[],
  env: Environment,
  findsScripts = process.kernel.settings.spawnsScripts,
): Process | SpawnFailure {
  const environment = processEnvironmentOf(process);
  // Only the shell can start a script.
  const needsShell = findsScripts && isScript(process, words[0] ?? '', env);
  const argv = needsShell ? ['/bin/sh', '-c', 'exec "$@"', process.argv[0]!, ...words] : words;
  const name = argv[0] ?? '';
  const found = environment.findProgram(name, process.cwd, env['PATH']);
  const program = found && !isLaterProgram(found.path, process) ? found.program : undefined;
  if (program === undefined) {
    const path = resolvePath(process.cwd, name);
    const isThere = name.includes('/') && environment.files.stat(path) !== undefined;
    return isThere
      ? { why: 'Permission denied', code: 126 }
      : { why: 'No such file or directory', code: 127 };
  }
  const { group, streams } = process;
  return process.host.spawn({ program, argv, env, streams, group, parent: process });
}

/** Whether a command names a script, such as the wrapper that gives etcdctl its certificates. */
function isScript(process: Process, name: string, env: Environment): boolean {
  const host = processEnvironmentOf(process);
  const folders = (env['PATH'] ?? DEFAULT_PATH).split(':');
  const path = (name.includes('/') ? [name] : folders.map((folder) => `${folder}/${name}`))
    .map((one) => resolvePath(process.cwd, one))
    .find((one) => host.files.isFile(one) && (host.files.stat(one)!.mode & 0o111) !== 0);
  return path !== undefined && host.findProgram(path, process.cwd) === undefined;
}

/** A process and all its descendants. */
export function processTreeOf(process: Process): Process[] {
  const pids = new Set([process.pid]);
  return [...process.host.processes.values()].filter(({ parentPid, pid }) => {
    if (pids.has(parentPid)) pids.add(pid);
    return pids.has(pid);
  });
}
