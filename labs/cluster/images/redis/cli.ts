import type { Connection, Process, Program, Task } from '../../kernel/index.ts';
import { lookUpHost } from '../../net/dns/index.ts';
import type { Reply } from './commands.ts';
import { COMMAND_MESSAGE } from './server.ts';
import { DEFAULT_PORT, splitWords } from './settings.ts';

const VALUE_OPTIONS = ['-h', '-p', '-a'];
const SWITCHES = ['--raw', '--no-raw', '--no-auth-warning', '-e'];
const PASSWORD_WARNING =
  "Warning: Using a password with '-a' or '-u' option on the command line interface " +
  'may not be safe.\n';

const failures = {
  EAI_NONAME: 'Name or service not known',
  EAI_AGAIN: 'Temporary failure in name resolution',
  ECONNREFUSED: 'Connection refused',
  EHOSTUNREACH: 'No route to host',
  ETIMEDOUT: 'Connection timed out',
};

/** Runs the command in its arguments, or else each line of its input. */
export const redisCli: Program = function* (process, [, ...words], env) {
  const options = new Map<string, string>();
  while (words[0]?.startsWith('-')) {
    const name = words.shift()!;
    const value = VALUE_OPTIONS.includes(name) ? words.shift() : SWITCHES.includes(name) && '';
    if (typeof value !== 'string') {
      const known = [...VALUE_OPTIONS.map((one) => `${one} VALUE`), ...SWITCHES].join(', ');
      yield* process.warn(`redis-cli: can't use '${name}'. This lab supports ${known}\n`);
      return 1;
    }
    options.set(name, value);
  }
  if (options.has('-a') && !options.has('--no-auth-warning')) yield* process.warn(PASSWORD_WARNING);
  const [host, port] = [options.get('-h') ?? '127.0.0.1', options.get('-p') ?? DEFAULT_PORT];
  const connection = yield* connect(process, host, Number(port));
  if (typeof connection === 'string') {
    yield* process.warn(`Could not connect to Redis at ${host}:${port}: ${connection}\n`);
    return 1;
  }
  const password = options.get('-a') ?? env['REDISCLI_AUTH'];
  const login = password ? yield* ask(connection, ['AUTH', password]) : undefined;
  if (login && 'error' in login) yield* process.warn(`AUTH failed: ${login.error}\n`);
  const isTerminal = process.streams[1]?.terminal !== undefined;
  const isRaw = options.has('--raw') || (!isTerminal && !options.has('--no-raw'));
  const run = function* (command: readonly string[]): Task<number> {
    const reply = yield* ask(connection, command);
    if (reply === undefined) yield* process.warn('Error: Server closed the connection\n');
    else yield* process.print(`${isRaw ? formatRaw(reply) : formatReply(reply)}\n`);
    return reply === undefined || ('error' in reply && options.has('-e')) ? 1 : 0;
  };
  if (words.length > 0) return yield* run(words);
  return yield* runLines(process, process.streams[0]?.terminal ? `${host}:${port}> ` : '', run);
};

function* runLines(
  process: Process,
  prompt: string,
  run: (command: readonly string[]) => Task<number>,
): Task<number> {
  let rest = '';
  for (;;) {
    if (prompt) yield* process.print(prompt);
    const text = yield* process.read();
    const lines = (rest + text).split('\n');
    rest = text === '' ? '' : lines.pop()!;
    for (const command of lines.map(splitWords).filter(({ length }) => length > 0)) {
      if (/^(quit|exit)$/i.test(command[0]!)) return 0;
      if ((yield* run(command)) !== 0) return 1;
    }
    if (text === '') return 0;
  }
}

function* connect(process: Process, host: string, port: number): Task<Connection | string> {
  const found = yield* lookUpHost(process, host);
  if (typeof found === 'string') return failures[found];
  const connection = yield* process.kernel.network.dial(process, found[0]!, port);
  return typeof connection === 'string' ? failures[connection] : connection;
}

function* ask(connection: Connection, body: readonly string[]): Task<Reply | undefined> {
  connection.send({ kind: COMMAND_MESSAGE, body });
  const answer = yield* connection.receive();
  return typeof answer !== 'string' && answer.kind === 'redis/reply'
    ? (answer.body as Reply)
    : undefined;
}

function formatRaw(reply: Reply): string {
  if ('list' in reply) return reply.list.join('\n');
  return 'error' in reply ? `${reply.error}\n` : (Object.values(reply)[0] ?? '');
}

function formatReply(reply: Reply): string {
  if ('status' in reply) return reply.status;
  if ('error' in reply) return `(error) ${reply.error}`;
  if ('integer' in reply) return `(integer) ${reply.integer}`;
  if ('value' in reply) return reply.value === null ? '(nil)' : JSON.stringify(reply.value);
  const width = String(reply.list.length).length;
  const lines = reply.list.map(
    (item, at) => `${String(at + 1).padStart(width)}) ${JSON.stringify(item)}`,
  );
  return lines.join('\n') || '(empty array)';
}
