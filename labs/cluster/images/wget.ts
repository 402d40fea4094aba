import { lookUpHost } from '../net/dns/index.ts';
import { dialHttp, requestHttp, type HttpResponse } from '../net/http/http.ts';
import { statusTexts } from '../net/http/status.ts';
import { after, select, SECOND, type Process, type Program, type Task } from '../kernel/index.ts';
import { baseName, resolvePath, processEnvironmentOf } from '../machine/index.ts';

const USAGE = `Usage: wget [-cqS] [--spider] [-O FILE] [--header STR]
	[--post-data STR] [-P DIR] [-U AGENT] [-T SEC] URL...

Retrieve files via HTTP

	--spider	Only check URL existence: $? is 0 if exists
	--header STR	Add STR (of form 'header: value') to headers
	--post-data STR	Send STR using POST method
	-q		Quiet
	-P DIR		Save to DIR (default .)
	-S    		Show server response
	-T SEC		Network read timeout is SEC seconds
	-O FILE		Save to FILE ('-' for stdout)
	-U STR		Use STR for User-Agent header
`;

/** BusyBox's default, in seconds. */
const TIMEOUT = 900;

const REDIRECTS_MAX = 5;

const withValue = ['O', 'T', 'U', 'P', 'o', 'Y', 'header', 'post-data'];
const booleanFlags = ['c', 'q', 'S', 'spider', 'no-check-certificate'];
const longNames: Readonly<Record<string, string>> = {
  'output-document': 'O',
  'user-agent': 'U',
  'directory-prefix': 'P',
  'server-response': 'S',
  continue: 'c',
  quiet: 'q',
  timeout: 'T',
};

interface Request {
  readonly urls: readonly string[];
  readonly values: ReadonlyMap<string, string>;
  readonly headers: Readonly<Record<string, string>>;
}

/**
 * BusyBox's `wget`, the usual way to test a Service from inside a pod. Only plain HTTP is
 * supported.
 *
 * @see busybox 1.37 networking/wget.c, libbb/xconnect.c
 */
export const wget: Program = function* (process, argv) {
  const request = parse(argv.slice(1));
  if (typeof request === 'string' || request.urls.length === 0) {
    if (typeof request === 'string') yield* process.warn(`wget: ${request}\n`);
    yield* process.warn(`BusyBox v1.37.0 multi-call binary.\n\n${USAGE}`);
    return 1;
  }
  for (const url of request.urls) {
    const seconds = Number(request.values.get('T') ?? TIMEOUT);
    let why: string | undefined;
    const fetching = process.go(
      (function* (): Task<void> {
        why = yield* fetch(process, request, url);
      })(),
    );
    const first = yield* select({ done: fetching.done, late: after(seconds * SECOND) });
    if (first.which === 'late') {
      fetching.cancel();
      why = 'download timed out';
    }
    if (why === undefined) continue;
    yield* process.warn(`wget: ${why}\n`);
    return 1;
  }
  return 0;
};

/** Returns an error message for an invalid option. */
function parse(words: readonly string[]): Request | string {
  const urls: string[] = [];
  const values = new Map<string, string>();
  const headers: Record<string, string> = {};
  const rest = [...words];
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    if (!/^-./.test(word)) {
      urls.push(word);
      continue;
    }
    const long = /^--([^=]+)(?:=(.*))?$/s.exec(word);
    const name = long ? (longNames[long[1]!] ?? long[1]!) : word[1]!;
    const given = long ? long[2] : word.slice(2) || undefined;
    if (booleanFlags.includes(name)) {
      values.set(name, '');
      if (!long && given !== undefined) rest.unshift(`-${given}`);
    } else if (withValue.includes(name)) {
      const value = given ?? rest.shift();
      if (value === undefined) return `option requires an argument -- '${name}'`;
      const [, key = '', text = ''] = /^([^:]*):\s*(.*)$/s.exec(value) ?? [];
      if (name === 'header') headers[key] = text;
      else values.set(name, value);
    } else {
      return long ? `unrecognized option '--${name}'` : `invalid option -- '${name}'`;
    }
  }
  return { urls, values, headers };
}

/** Downloads a URL, following redirects. Returns wget's error message on failure. */
function* fetch(process: Process, request: Request, url: string): Task<string | undefined> {
  const isQuiet = request.values.has('q');
  const printProgress = (text: string): Task<void> => process.warn(isQuiet ? '' : text);
  let target = url;
  for (let count = 0; count <= REDIRECTS_MAX; count++) {
    const answer = yield* sendRequest(process, request, target, printProgress);
    if (typeof answer === 'string') return answer;
    const { headers, status } = answer;
    const line = `HTTP/1.1 ${status} ${statusTexts[status] ?? ''}`.trim();
    if (request.values.has('S')) {
      const lines = Object.entries(headers).map(([name, value]) => `  ${name}: ${value}\n`);
      yield* process.warn(`  ${line}\n${lines.join('')}`);
    }
    const place = headers['Location'] ?? headers['location'];
    if (status >= 300 && status < 400 && place !== undefined) {
      target = place.startsWith('/')
        ? target.replace(/^((?:\w+:\/\/)?[^/]*).*/s, `$1${place}`)
        : place;
      continue;
    }
    if (status < 200 || status >= 300) return `server returned error: ${line}`;
    if (!request.values.has('spider'))
      return yield* save(process, request, url, answer.body, printProgress);
    yield* printProgress('remote file exists\n');
    return undefined;
  }
  return 'too many redirections';
}

function* sendRequest(
  process: Process,
  { headers, values }: Request,
  url: string,
  printProgress: (text: string) => Task<void>,
): Task<HttpResponse | string> {
  const parts = /^(?:(\w+):\/\/)?([^/:]+)(?::(\d+))?(\/.*)?$/s.exec(url);
  if (parts === null || (parts[1] ?? 'http') !== 'http') return `not an http or ftp url: ${url}`;
  const [, , host = '', given, path = '/'] = parts;
  const port = Number(given ?? 80);
  const found = yield* lookUpHost(process, host);
  if (typeof found === 'string')
    return `bad address '${host}${given === undefined ? '' : `:${given}`}'`;
  const address = found[0]!;
  yield* printProgress(
    `Connecting to ${host}${given === undefined ? '' : `:${given}`} (${address}:${port})\n`,
  );
  const link = yield* dialHttp(process, address, port);
  if (typeof link === 'string') {
    return `can't connect to remote host (${address}): ${dialTexts[link] ?? link}`;
  }
  const data = values.get('post-data');
  const head = {
    method: data === undefined ? 'GET' : 'POST',
    path,
    headers: {
      host: given === undefined ? host : `${host}:${given}`,
      'user-agent': values.get('U') ?? 'Wget',
      ...headers,
    },
  };
  const answer = yield* requestHttp(link, head, data);
  link.close();
  return answer ?? 'error getting response';
}

const dialTexts: Readonly<Record<string, string>> = {
  ECONNREFUSED: 'Connection refused',
  EHOSTUNREACH: 'No route to host',
  ETIMEDOUT: 'Connection timed out',
  ENETUNREACH: 'Network is unreachable',
};

function* save(
  process: Process,
  { values }: Request,
  url: string,
  body: string,
  printProgress: (text: string) => Task<void>,
): Task<string | undefined> {
  const own = baseName(url.replace(/^\w+:\/\/[^/]*|[?#].*$/gs, '')) || 'index.html';
  const name = values.get('O') ?? own;
  const isOut = name === '-';
  yield* printProgress(isOut ? 'writing to stdout\n' : `saving to '${name}'\n`);
  if (isOut) yield* process.print(body);
  else {
    const folder = resolvePath(process.cwd, values.get('P') ?? '.');
    const error = processEnvironmentOf(process).files.write(resolvePath(folder, name), body);
    if (error) return `can't open '${name}': No such file or directory`;
  }
  const size = String(body.length).padStart(5);
  yield* printProgress(
    `\r${name.slice(0, 20).padEnd(20)} 100% |${'*'.repeat(32)}| ${size}  0:00:00 ETA\n`,
  );
  yield* printProgress(isOut ? 'written to stdout\n' : `'${name}' saved\n`);
  return undefined;
}
