import { describeUnmodelled } from '../flags/index.ts';
import { NullStream, type Process, type Program, type Task } from '../kernel/index.ts';
import { machineOf, resolvePath } from '../machine/index.ts';
import { ParentProcess } from './parent.ts';
import { parseOptions } from './options.ts';
import { completeConfiguration, parseForProcess } from './read-configuration.ts';
import { BANNER } from './version.ts';

const DEFAULT_FILE = '/etc/keepalived/keepalived.conf';

const SIMULATED = new Set(['config-test', 'dont-fork', 'help', 'log-detail', 'use-file']);

/** The exit codes of `--config-test`, from `chk_exit_code` in lib/scheduler.h. */
const testCodes = { fatal: 4, error: 5, security: 6 } as const;

/** The exit code when a keyword in the configuration lacks a required parameter. */
const BROKEN = 2;

/**
 * `/usr/sbin/keepalived`. Validates a configuration (`-t`) or runs it. It daemonizes unless `-n` is
 * given.
 */
export const keepalived: Program = function* (process, argv) {
  const given = parseOptions(argv.slice(1));
  if ('error' in given) {
    yield* process.warn(`${given.error}\n`);
    return 1;
  }
  if (given.has('version')) {
    yield* process.warn(BANNER);
    return 0;
  }
  const ignored = describeUnmodelled([...given.keys()].filter((name) => !SIMULATED.has(name)));
  if (ignored) yield* process.warn(`${ignored}\n`);
  const file = given.get('use-file') ?? DEFAULT_FILE;
  if (given.has('config-test')) return yield* testFile(process, file);
  if (given.has('help')) {
    yield* process.warn('keepalived: the help text is not part of this lab; see keepalived(8)\n');
    return 1;
  }
  const parent = new ParentProcess(file, given.has('log-detail'));
  if (given.has('dont-fork')) return yield* parent.program(process, argv, process.env);
  const child = process.host.spawn({
    program: parent.program,
    argv,
    env: process.env,
    streams: [0, 1, 2].map(() => new NullStream()),
  });
  child.parentPid = 1;
  return 0;
};

/** `--config-test`: parses the file once for each keepalived process, and prints the errors. */
function* testFile(process: Process, file: string): Task<number> {
  const machine = machineOf(process);
  const text = machine.files.read(resolvePath(process.cwd, file));
  if (text === undefined) {
    yield* process.warn(`Config files missing '${file}'.\n`);
    return 0;
  }
  const main = parseForProcess(text, 'main', undefined, { isTest: true });
  const { globals } = main.draft;
  const readings = [main];
  for (const part of ['checker', 'vrrp', 'bfd'] as const) {
    if (!readings.at(-1)!.isWhole) break;
    const reading = parseForProcess(text, part, file, { isTest: true, globals });
    if (reading.isWhole && part === 'vrrp') completeConfiguration(machine, reading);
    readings.push(reading);
  }
  yield* process.warn(
    readings.flatMap(({ diagnostics }) => diagnostics.lines.map(toLine)).join(''),
  );
  if (!readings.at(-1)!.isWhole) return BROKEN;
  const codes = readings.map(({ diagnostics: { worst } }) => (worst ? testCodes[worst] : 0));
  return Math.max(...codes);
}

function toLine(text: string): string {
  return `${text}\n`;
}
