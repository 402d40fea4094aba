import { isIgnoredVariable } from '../api/ignored-variables.ts';
import { NullStream, withCause, type Process, type Program } from '../kernel/index.ts';
import { serviceArguments, serviceEnvironment } from './exec-start.ts';
import { JournalStream } from './journal-stream.ts';
import { baseName } from './path.ts';
import type { Systemd } from './systemd.ts';
import type { UnitFile } from './unit-file.ts';

/**
 * Starts a service's main process, with stdout and stderr going to the journal.
 *
 * @returns ENOENT if an environment file is missing. A missing executable still yields a process,
 * which exits with 203 as it does under systemd.
 */
export function startMain(systemd: Systemd, file: UnitFile): Process | 'ENOENT' {
  const { machine } = systemd;
  const env = serviceEnvironment(machine, file);
  if (env === undefined) return 'ENOENT';
  for (const name of Object.keys(env).filter(isIgnoredVariable)) {
    systemd.log(`${file.name}: This lab does not model ${name}: ignored`, file.name);
  }
  const argv = serviceArguments(machine, file, env);
  const path = argv[0] ?? '';
  const program = machine.findProgram(path, '/')?.program;
  const identifier = program ? baseName(path) : `(${baseName(path)})`;
  const output = new JournalStream(machine.journal, file.name, identifier);
  const options = {
    program: program ?? missingProgram(file.name, path),
    argv,
    env: { ...env, INVOCATION_ID: invocationId(systemd, file) },
    cwd: file.workingDirectory,
    streams: [new NullStream(), output, output],
  };
  // Don't attribute the daemon's later activity to the command that started it.
  const main = withCause(undefined, () => systemd.spawn(options));
  output.pid = main.pid;
  return main;
}

/** Identifies one run of a service, as 32 hex digits. */
function invocationId({ machine }: Systemd, { name }: UnitFile): string {
  const { bootCount, kernel } = machine;
  return kernel.random.fork(`${machine.name}/${bootCount}/${name}/${kernel.nowUs}`).hex(32);
}

/** Stands in for a missing executable: logs systemd's error and exits with 203 (EXEC). */
function missingProgram(unit: string, path: string): Program {
  return function* (process) {
    const why = 'No such file or directory';
    yield* process.warn(`${unit}: Failed to locate executable ${path}: ${why}\n`);
    yield* process.warn(`${unit}: Failed at step EXEC spawning ${path}: ${why}\n`);
    return 203;
  };
}
