import { lookUpHost } from '../net/dns/index.ts';
import type { Connection, Listener, Process, Task } from '../kernel/index.ts';
import { processEnvironmentOf } from '../machine/index.ts';

export const PORT = 3306;
export const SOCKET = '/var/run/mysqld/mysqld.sock';

/** This file exists once the database is initialized. In the lab it holds the accounts as JSON. */
export const TABLES_PATH = '/var/lib/mysql/mysql.ibd';

/** Passwords by user name. */
export type Accounts = Readonly<Record<string, string>>;

export interface Login {
  readonly user: string;
  readonly password: string;
}

/**
 * The server that a client connects to. `localhost` means the Unix socket, unless TCP is requested.
 */
export interface ServerLocation {
  readonly host: string;
  readonly port: number;
  readonly isByNetwork: boolean;
}

/** A failed login, with MySQL's error code. */
export interface LoginError {
  readonly code: 1045 | 2002 | 2003 | 2005;
  readonly text: string;
}

/** The server side: answers each client's login, then closes the connection. */
export function* serveLogins(process: Process, listener: Listener): Task<void> {
  for (;;) {
    const connection = yield* listener.accept();
    if (connection === undefined) return;
    process.go(admit(process, connection));
  }
}

function* admit(process: Process, connection: Connection): Task<void> {
  const message = yield* connection.receive();
  if (typeof message !== 'string' && message.kind === 'mysql/login') {
    const { address } = connection.remote;
    const from = address === '127.0.0.1' ? 'localhost' : address;
    const body = check(process, message.body as Login, from);
    connection.send({ kind: 'mysql/answer', body });
  }
  connection.close();
}

/** The message is ER_ACCESS_DENIED_ERROR from MySQL's messages_to_clients.txt. */
function check(process: Process, { password, user }: Login, from: string): LoginError | undefined {
  const accounts = JSON.parse(
    processEnvironmentOf(process).files.read(TABLES_PATH) ?? '{}',
  ) as Accounts;
  if (accounts[user] === password) return undefined;
  const using = `using password: ${password === '' ? 'NO' : 'YES'}`;
  return { code: 1045, text: `Access denied for user '${user}'@'${from}' (${using})` };
}

/**
 * The client side of a login. The Unix socket is a plain file here, so a local client checks the
 * password itself.
 *
 * @returns the error if the login fails
 * @see MySQL's include/errmsg.h, libmysql/errmsg.cc
 */
export function* logIn(
  process: Process,
  place: ServerLocation,
  login: Login,
): Task<LoginError | undefined> {
  const { host, port } = place;
  if (!place.isByNetwork) {
    const isThere = processEnvironmentOf(process).files.read(SOCKET) !== undefined;
    if (isThere) return check(process, login, 'localhost');
    const text = `Can't connect to local MySQL server through socket '${SOCKET}' (2)`;
    return { code: 2002, text };
  }
  const found = yield* lookUpHost(process, host);
  if (typeof found === 'string') {
    const number = found === 'EAI_NONAME' ? -2 : -3;
    return { code: 2005, text: `Unknown MySQL server host '${host}' (${number})` };
  }
  const connection = yield* process.kernel.network.dial(process, found[0]!, port);
  if (typeof connection === 'string') {
    const number = { ECONNREFUSED: 111, EHOSTUNREACH: 113, ETIMEDOUT: 110 }[connection];
    return { code: 2003, text: `Can't connect to MySQL server on '${host}:${port}' (${number})` };
  }
  connection.send({ kind: 'mysql/login', body: login });
  const answer = yield* connection.receive();
  connection.close();
  if (typeof answer !== 'string') return answer.body as LoginError | undefined;
  return { code: 2003, text: `Can't connect to MySQL server on '${host}:${port}' (104)` };
}
