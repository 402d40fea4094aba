import type { Environment, Process, Program, Task } from '../kernel/index.ts';
import { baseName } from '../machine/index.ts';
import { logIn, PORT, SOCKET, type LoginError } from './mysql-login.ts';

/**
 * Options whose value may be the next argument. `-p` isn't one of them, because a password must be
 * attached to its option, as in `-psecret`.
 */
const withValue = [
  ...['u', 'h', 'P', 'S', 'e', 'D', 'user', 'host', 'port', 'socket', 'protocol', 'execute'],
  ...['database', 'connect-timeout', 'connect_timeout'],
];

const longNames: Readonly<Record<string, string>> = {
  user: 'u',
  host: 'h',
  port: 'P',
  password: 'p',
  execute: 'e',
  silent: 's',
};

interface Request {
  readonly options: ReadonlyMap<string, string>;
  readonly operands: readonly string[];
}

function parse(words: readonly string[]): Request {
  const options = new Map<string, string>();
  const operands: string[] = [];
  const rest = [...words];
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    const [, long, short, given] = /^(?:--([^=]+)=?|-(\w))(.*)$/s.exec(word) ?? [];
    const name = long ?? short;
    if (name === undefined) operands.push(word);
    else {
      const takesNext = withValue.includes(name) && !given;
      options.set(longNames[name] ?? name, (takesNext ? rest.shift() : given) ?? '');
    }
  }
  return { options, operands };
}

/** Logs in for `mysql` or `mysqladmin`. Returns the error if the login fails. */
function* connectAndLogIn(
  process: Process,
  name: string,
  { options }: Request,
  env: Environment,
): Task<LoginError | undefined> {
  const given = options.get('p');
  if (given) {
    const why = 'Using a password on the command line interface can be insecure.';
    yield* process.warn(`${name}: [Warning] ${why}\n`);
  }
  const host = options.get('h') || 'localhost';
  const isByNetwork = host !== 'localhost' || /^tcp$/i.test(options.get('protocol') ?? '');
  const place = { host, port: Number(options.get('P') ?? PORT), isByNetwork };
  const password = given ?? env['MYSQL_PWD'] ?? '';
  return yield* logIn(process, place, { user: options.get('u') ?? 'root', password });
}

/**
 * `mysqladmin ping`, a common probe command. It succeeds even if access is denied, and also against
 * the temporary server that initializes the database.
 *
 * @see MySQL's client/mysqladmin.cc `main`, `sql_connect`
 */
export const mysqladmin: Program = function* (process, argv, env) {
  const request = parse(argv.slice(1));
  const { operands, options } = request;
  const other = operands.find((word) => word !== 'ping');
  if (other !== undefined || operands.length === 0) {
    yield* process.warn(`mysqladmin: '${other ?? ''}' is not part of this lab; try ping\n`);
    return 1;
  }
  const refusal = yield* connectAndLogIn(process, 'mysqladmin', request, env);
  if (refusal === undefined) {
    yield* process.print('mysqld is alive\n');
    return 0;
  }
  const host = options.get('h') || 'localhost';
  const port = options.get('P') ?? PORT;
  const advice = {
    1045: '',
    2002: `Check that mysqld is running and that the socket: '${SOCKET}' exists!\n`,
    2003:
      `Check that mysqld is running on ${host} and that the port is ${port}.\n` +
      `You can check this by doing 'telnet ${host} ${port}'\n`,
  };
  if (!options.has('s')) {
    const what = `mysqladmin: connect to server at '${host}' failed\nerror: '${refusal.text}'\n`;
    yield* process.warn(what + advice[refusal.code === 2005 ? 2003 : refusal.code]);
  }
  return refusal.code === 1045 ? 0 : 1;
};

/**
 * The `mysql` client. The only SQL it supports is `SELECT 1`, which probes use to test a login.
 *
 * @see MySQL's client/mysql.cc
 */
export const mysql: Program = function* (process, argv, env) {
  const request = parse(argv.slice(1));
  const name = baseName(argv[0] ?? 'mysql');
  const refusal = yield* connectAndLogIn(process, name, request, env);
  if (refusal) {
    const state = refusal.code === 1045 ? '28000' : 'HY000';
    yield* process.warn(`ERROR ${refusal.code} (${state}): ${refusal.text}\n`);
    return 1;
  }
  if (/^\s*select\s+1\s*;?\s*$/i.test(request.options.get('e') ?? '')) {
    const line = '+---+\n';
    const isTable = process.streams[1]?.terminal !== undefined;
    yield* process.print(isTable ? `${line}| 1 |\n${line}| 1 |\n${line}` : '1\n1\n');
    return 0;
  }
  yield* process.warn(`${name}: SQL is not part of this lab, but -e 'SELECT 1' is\n`);
  return 1;
};
