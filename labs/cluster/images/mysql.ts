import {
  Condition,
  formatRfc3339,
  Listener,
  MILLISECOND,
  sleep,
  wait,
  type Environment,
  type Process,
  type Program,
  type Task,
} from '../kernel/index.ts';
import { baseName, parentPath, processEnvironmentOf, type Image } from '../machine/index.ts';
import { commonProgramNames, machinePrograms } from './machine-programs.ts';
import { mysql, mysqladmin } from './mysql-client.ts';
import {
  entrypointLines,
  shutdownLines,
  firstStartLines,
  temporaryServerStartLines,
  TIME_ZONE_LOAD_MS,
  startupLines,
  temporaryServerStopLines,
  type LogLine,
} from './mysql-log-table.ts';
import { checkVariables, randomPassword, readVariables } from './mysql-settings.ts';
import { serveLogins, PORT, SOCKET, TABLES_PATH, type Accounts } from './mysql-login.ts';

const SCRIPT = '/usr/local/bin/docker-entrypoint.sh';

/**
 * The image docker.io/library/mysql. It starts slowly, because it initializes its data directory
 * before listening. Without a password it exits at once, a classic cause of CrashLoopBackOff.
 *
 * The server only checks logins: it runs no SQL and ignores its options. Startup follows the real
 * entrypoint script, and every version logs like 9.6.0.
 */
export function makeMysql(version: string): Image {
  const mysqld: Program = (process, _, env) => serve(process, version, env);
  return {
    programs: new Map([
      [SCRIPT, makeScript(mysqld)],
      ['/usr/sbin/mysqld', mysqld],
      ['/usr/bin/mysql', mysql],
      ['/usr/bin/mysqladmin', mysqladmin],
      ...machinePrograms('/usr/bin', [...commonProgramNames, 'bash', 'curl', 'getent']),
    ]),
    files: {},
    version,
    size: 246_437_000,
    entrypoint: [baseName(SCRIPT)],
    command: ['mysqld'],
  };
}

/** The entrypoint. It passes options to mysqld, and runs any other first argument as a program. */
function makeScript(mysqld: Program): Program {
  return function* (process, argv, env) {
    const words = argv.slice(1);
    const [name = ''] = words;
    if (name === 'mysqld' || name.startsWith('-')) return yield* mysqld(process, words, env);
    const found = processEnvironmentOf(process).findProgram(name, process.cwd, env['PATH']);
    if (found) return yield* found.program(process, words, env);
    yield* process.warn(`${SCRIPT}: line 413: exec: ${name}: not found\n`);
    return 127;
  };
}

function* serve(process: Process, version: string, given: Environment): Task<number> {
  const { files } = processEnvironmentOf(process);
  const logLines = function* (lines: readonly LogLine[]): Task<void> {
    for (const [pauseMs, words] of lines) {
      yield* sleep(pauseMs * MILLISECOND);
      yield* process.warn(formatLine(process.wallUs, words.replaceAll('VERSION', version)));
    }
  };
  for (const path of [TABLES_PATH, SOCKET]) files.makeDirectory(parentPath(path), true);
  yield* logLines(entrypointLines.slice(0, 1));
  const env = readVariables(given, files, SCRIPT);
  if (typeof env === 'string') {
    yield* env.startsWith('[') ? logLines([[50, env]]) : process.warn(`${env}\n`);
    return 1;
  }
  yield* logLines(entrypointLines.slice(1));
  if (files.read(TABLES_PATH) === undefined) {
    const fault = checkVariables(env);
    if (fault) yield* logLines([[400, fault]]);
    if (fault.startsWith('[ERROR]')) return 1;
    yield* logLines(firstStartLines);
    yield* prepare(process, env, logLines);
  }
  yield* logLines(startupLines.slice(0, -1));
  const listener = Listener.open(process, PORT);
  if (typeof listener === 'string') return 1;
  files.write(SOCKET, '');
  process.go(serveLogins(process, listener));
  const stopRequested = new Condition();
  process.onSignal('SIGTERM', () => stopRequested.notify());
  yield* logLines(startupLines.slice(-1));
  yield* wait(stopRequested.changed);
  files.remove(SOCKET);
  yield* logLines(shutdownLines);
  return 0;
}

type LogLines = (lines: readonly LogLine[]) => Task<void>;

/**
 * Initializes the database with a temporary server that listens only on the Unix socket. An exec
 * probe can mistake this server for the real one.
 */
function* prepare(process: Process, env: Environment, logLines: LogLines): Task<void> {
  const { files } = processEnvironmentOf(process);
  const write = (accounts: Accounts): unknown => files.write(TABLES_PATH, JSON.stringify(accounts));
  write({ root: '' });
  files.write(SOCKET, '');
  yield* logLines(temporaryServerStartLines);
  yield* sleep(TIME_ZONE_LOAD_MS * MILLISECOND);
  const {
    MYSQL_DATABASE: database,
    MYSQL_PASSWORD: password,
    MYSQL_RANDOM_ROOT_PASSWORD: isRandom,
    MYSQL_USER: user,
  } = env;
  const root = isRandom ? randomPassword(process.random) : (env['MYSQL_ROOT_PASSWORD'] ?? '');
  if (isRandom) yield* logLines([[0, `GENERATED ROOT PASSWORD: ${root}`]]);
  write({ root, ...(user && password && { [user]: password }) });
  if (database) yield* logLines([[0, `Creating database ${database}`]]);
  if (user && password) {
    yield* logLines([[0, `Creating user ${user}`]]);
    if (database) yield* logLines([[0, `Giving user ${user} access to schema ${database}`]]);
  }
  files.remove(SOCKET);
  yield* logLines(temporaryServerStopLines);
}

/** The server's timestamps have microseconds; the entrypoint script's have whole seconds. */
function formatLine(wallUs: number, words: string): string {
  if (/^\d+ \[/.test(words)) return `${formatRfc3339(wallUs, 6)} ${words}\n`;
  const [, level = '[Note]', text = ''] = /^(\[(?:ERROR|Warn)\])? ?(.*)$/s.exec(words) ?? [];
  const time = formatRfc3339(wallUs).replace('T', ' ').replace('Z', '+00:00');
  return `${time} ${level} [Entrypoint]: ${text}\n`;
}
