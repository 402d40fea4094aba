import {
  Condition,
  formatRfc3339,
  Listener,
  wait,
  type Connection,
  type Process,
  type Program,
  type Task,
} from '../../kernel/index.ts';
import { parentPath, resolvePath, processEnvironmentOf } from '../../machine/index.ts';
import { httpDate } from '../../net/http/date.ts';
import { isWrite, OK, runCommand, type Database, type Reply } from './commands.ts';
import { parseSettings, type Settings } from './settings.ts';

export const COMMAND_MESSAGE = 'redis/command';
const SNAPSHOT = 'dump.rdb';
const APPEND_ONLY = 'appendonlydir/appendonly.aof.1.incr.aof';

interface Server {
  readonly process: Process;
  readonly settings: Settings;
  readonly keys: Map<string, string>;
}

export function makeServer(version: string): Program {
  return function* (process, [, ...args]) {
    const { files } = processEnvironmentOf(process);
    const path = args[0]?.startsWith('--') ? undefined : args.shift();
    const file = path === undefined ? '' : files.read(resolvePath(process.cwd, path));
    if (file === undefined) {
      const why = 'No such file or directory';
      return yield* fail(process, `Fatal error, can't open config file '${path}': ${why}`);
    }
    const settings = parseSettings(file, args, process.cwd);
    const { ignored, port } = settings;
    yield* log(process, 'oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo');
    yield* log(process, `Redis version=${version}, bits=64, modified=0, pid=1, just started`);
    if (ignored.length > 0)
      yield* log(process, `No effect in this lab: ${ignored.join(', ')}`, '#');
    const isPort = Number.isInteger(port) && port > 0 && port < 65_536;
    const listener = isPort ? Listener.open(process, port) : 'EINVAL';
    if (typeof listener === 'string') {
      return yield* fail(process, `Failed listening on port ${port} (tcp), aborting.`);
    }
    yield* log(process, `Running mode=standalone, port=${port}.`);
    yield* log(process, 'Server initialized');
    const server = { process, settings, keys: new Map<string, string>() };
    if (!(yield* load(server))) return yield* fail(process, 'Fatal error loading the DB. Exiting.');
    yield* log(process, 'Ready to accept connections tcp');
    process.go(acceptClients(server, listener));
    return yield* shutDownOnSignal(server);
  };
}

function pathOf({ process, settings }: Server, name: string): string {
  return resolvePath(process.cwd, `${settings.directory}/${name}`);
}

/** Loads the saved keys at startup. Returns false if their file is damaged. */
function* load(server: Server): Task<boolean> {
  const { keys, process, settings } = server;
  const { files } = processEnvironmentOf(process);
  files.makeDirectory(pathOf(server, '.'), true);
  const text = files.read(pathOf(server, settings.isAppendOnly ? APPEND_ONLY : SNAPSHOT));
  if (text === undefined) return true;
  try {
    for (const [key, value] of JSON.parse(text)) keys.set(String(key), String(value));
  } catch {
    return false;
  }
  const source = settings.isAppendOnly ? 'append only file' : 'disk';
  yield* log(process, `DB loaded from ${source}: 0.000 seconds`);
  return true;
}

function store(server: Server, name: string): boolean {
  const { files } = processEnvironmentOf(server.process);
  const [path, text] = [pathOf(server, name), `${JSON.stringify([...server.keys])}\n`];
  files.makeDirectory(parentPath(path), true);
  files.write(path, text);
  return files.read(path) === text;
}

function* shutDownOnSignal(server: Server): Task<number> {
  const { process, settings } = server;
  const asked = new Condition();
  for (const signal of ['SIGINT', 'SIGTERM'] as const) {
    process.onSignal(signal, () => asked.notify());
  }
  yield* wait(asked.changed);
  yield* log(process, 'User requested shutdown...');
  if (settings.savesOnExit) {
    yield* log(process, 'Saving the final RDB snapshot before exiting.');
    if (!store(server, SNAPSHOT)) return yield* fail(process, 'Error trying to save the DB');
    yield* log(process, 'DB saved on disk');
  }
  yield* log(process, 'Redis is now ready to exit, bye bye...', '#');
  return 0;
}

function* acceptClients(server: Server, listener: Listener): Task<void> {
  for (;;) {
    const connection = yield* listener.accept();
    if (connection === undefined) return;
    server.process.go(serveClient(server, connection));
  }
}

function* serveClient(server: Server, connection: Connection): Task<void> {
  const { password } = server.settings;
  let isAllowed = password === '';
  for (;;) {
    const message = yield* connection.receive();
    if (typeof message === 'string' || message.kind !== COMMAND_MESSAGE) return connection.close();
    const words = message.body as readonly string[];
    let reply: Reply = { error: 'NOAUTH Authentication required.' };
    if (words[0]?.toLowerCase() === 'auth') {
      reply = checkPassword(password, words.at(-1)!);
      isAllowed ||= reply === OK;
    } else if (isAllowed) reply = execute(server, words);
    connection.send({ kind: 'redis/reply', body: reply });
  }
}

function checkPassword(password: string, given: string): Reply {
  if (password !== '' && given === password) return OK;
  return {
    error: password
      ? 'WRONGPASS invalid username-password pair or user is disabled.'
      : 'ERR AUTH <password> called without any password configured for the default user. ' +
        'Are you sure your configuration is correct?',
  };
}

function execute(server: Server, words: readonly string[]): Reply {
  const database: Database = { keys: server.keys, save: () => store(server, SNAPSHOT) };
  const reply = runCommand(database, words);
  const mustStore = server.settings.isAppendOnly && isWrite(words[0] ?? '');
  if (mustStore && !store(server, APPEND_ONLY)) {
    return { error: 'MISCONF Errors writing to the AOF file: No space left on device' };
  }
  return reply;
}

function* fail(process: Process, text: string): Task<number> {
  yield* log(process, text, '#');
  return 1;
}

/** Logs a line such as `1:M 02 Nov 2026 08:00:01.250 * Server initialized`. */
function log(process: Process, text: string, level = '*'): Task<void> {
  const date = httpDate(process.wallUs).slice(5, 16);
  const time = formatRfc3339(process.wallUs, 3).slice(11, -1);
  return process.print(`1:M ${date} ${time} ${level} ${text}\n`);
}
