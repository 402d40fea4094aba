import { respond, serveHttp, type Headers, type HttpStream } from '../net/http/http.ts';
import { httpDate } from '../net/http/date.ts';
import {
  calendarTime,
  Condition,
  Listener,
  MILLISECOND,
  sleep,
  wait,
  type Process,
  type Program,
  type Signal,
  type Task,
} from '../kernel/index.ts';
import {
  LINUX_RELEASE,
  machineOf,
  pidOf,
  processEnvironmentOf,
  type Image,
} from '../machine/index.ts';
import { containerOf } from '../machine/process-environment.ts';
import { commonProgramNames, machinePrograms } from './machine-programs.ts';
import { parseOptions, signals } from './nginx-options.ts';
import { clockTimeText, fileOf, findPage, logTime, padTwoDigits } from './static-site.ts';
import { formatIgnoredConfigWarning, PLACEHOLDER_CONFIG } from './ignored-configuration.ts';
import { WELCOME_PAGE } from './welcome-page.ts';

const PORT = 80;
const ROOT = '/usr/share/nginx/html';
const CONFIGURATION = '/etc/nginx/nginx.conf';
const PID_FILE = '/run/nginx.pid';
const folders = ['/etc/nginx', '/etc/nginx/conf.d', '/etc/nginx/templates'];

/** nginx retries when its port is in use. See ngx_connection.c. */
const BIND_TRIES = 5;
const BIND_PAUSE_US = 500 * MILLISECOND;

/** The output of docker-nginx's entrypoint script, printed before the server starts. */
const entrypointOutput = `
/docker-entrypoint.sh: /docker-entrypoint.d/ is not empty, will attempt to perform configuration
/docker-entrypoint.sh: Looking for shell scripts in /docker-entrypoint.d/
/docker-entrypoint.sh: Launching /docker-entrypoint.d/10-listen-on-ipv6-by-default.sh
10-listen-on-ipv6-by-default.sh: info: Getting the checksum of /etc/nginx/conf.d/default.conf
10-listen-on-ipv6-by-default.sh: info: Enabled listen on IPv6 in /etc/nginx/conf.d/default.conf
/docker-entrypoint.sh: Sourcing /docker-entrypoint.d/15-local-resolvers.envsh
/docker-entrypoint.sh: Launching /docker-entrypoint.d/20-envsubst-on-templates.sh
/docker-entrypoint.sh: Launching /docker-entrypoint.d/30-tune-worker-processes.sh
/docker-entrypoint.sh: Configuration complete; ready for start up
`.trimStart();

/** What an nginx process returns from `Process.view`, so that the lab can recognize it. */
export interface NginxView {
  readonly kind: 'nginx';
  /** Whether someone has removed the image's page, so that a request for `/` gets a 403. */
  readonly hasLostPage: () => boolean;
}

/** Each process's `Server` header, such as `nginx/1.29.6`. */
const versions = new WeakMap<Process, string>();

/**
 * The image docker.io/library/nginx, modelled on 1.29 with its default configuration. It serves
 * /usr/share/nginx/html on port 80 and writes an access log.
 *
 * Here it's a single process that ignores its configuration files. Range and conditional requests
 * aren't supported.
 */
export function makeNginx(version: string): Image {
  const nginx: Program = function* (process, argv) {
    versions.set(process, `nginx/${version}`);
    const options = parseOptions(argv.slice(1));
    if (typeof options === 'string') {
      yield* process.warn(`nginx: ${options}\n`);
      return 1;
    }
    const named = options.get('c') ?? CONFIGURATION;
    const unread = (): string =>
      formatIgnoredConfigWarning(process, folders, named === CONFIGURATION ? [] : [named]);
    if (options.has('v') || options.has('V')) {
      yield* process.warn(`nginx version: nginx/${version}\n`);
      if (!options.has('t')) return 0;
    }
    if (options.has('t')) return yield* testConfiguration(process, unread(), options.has('q'));
    yield* process.warn(unread());
    const signal = signals.get(options.get('s') ?? '');
    return yield* signal ? signalServer(process, signal) : serve(process, unread);
  };
  return {
    programs: new Map([
      ['/usr/sbin/nginx', nginx],
      ...machinePrograms('/usr/bin', [...commonProgramNames, 'bash', 'curl', 'getent']),
    ]),
    files: {
      [`${ROOT}/index.html`]: WELCOME_PAGE,
      [CONFIGURATION]: PLACEHOLDER_CONFIG,
      '/etc/nginx/conf.d/default.conf': PLACEHOLDER_CONFIG,
    },
    version,
    size: 72_223_946,
    // The real entrypoint script just execs its arguments, so it's omitted.
    entrypoint: [],
    command: ['nginx', '-g', 'daemon off;'],
    stopSignal: 'SIGQUIT',
  };
}

/** `nginx -t` fails for a custom configuration, because the lab can't validate it. */
function* testConfiguration(process: Process, unread: string, isQuiet: boolean): Task<number> {
  if (unread !== '') {
    yield* process.warn(unread);
    return 1;
  }
  const file = `configuration file ${CONFIGURATION}`;
  const good = `nginx: the ${file} syntax is ok\nnginx: ${file} test is successful\n`;
  if (!isQuiet) yield* process.warn(good);
  return 0;
}

/**
 * Implements `nginx -s`. It finds the server in the process table rather than through a PID file,
 * because writing that file would force every nginx container to unpack its image.
 */
function* signalServer(process: Process, signal: Signal): Task<number> {
  const { processes } = processEnvironmentOf(process);
  yield* note(process, 'notice', 'signal process started');
  const server = [...processes.values()].find((one) => versions.has(one) && one.view !== undefined);
  if (server === undefined) {
    const why = `open() "${PID_FILE}" failed (2: No such file or directory)`;
    yield* process.warn(`nginx: [error] ${why}\n`);
    return 1;
  }
  server.signal(signal);
  return 0;
}

function* reconfigure(process: Process, unread: string): Task<void> {
  yield* note(process, 'notice', 'signal 1 (SIGHUP) received, reconfiguring');
  yield* note(process, 'notice', 'reconfiguring');
  yield* process.warn(unread);
}

function* serve(process: Process, unread: () => string): Task<number> {
  const stopRequested = new Condition();
  let signal = '';
  for (const [name, words] of [
    ['SIGTERM', 'signal 15 (SIGTERM) received, exiting'],
    ['SIGQUIT', 'signal 3 (SIGQUIT) received, shutting down'],
  ] as const) {
    process.onSignal(name, () => {
      signal = words;
      stopRequested.notify();
    });
  }
  process.onSignal('SIGHUP', () => process.go(reconfigure(process, unread())));
  process.onSignal('SIGUSR1', () => process.go(note(process, 'notice', 'reopening logs')));
  yield* process.print(entrypointOutput);
  const listener = yield* bind(process);
  if (!listener) return 1;
  process.view = (): NginxView => ({ kind: 'nginx', hasLostPage: () => hasLostPage(process) });
  for (const line of [
    'using the "epoll" event method',
    versions.get(process)!,
    'built by gcc 14.2.0 (Debian 14.2.0-19) ',
    `OS: Linux ${LINUX_RELEASE}`,
    'getrlimit(RLIMIT_NOFILE): 1048576:1048576',
    'start worker processes',
    'start worker process 29',
    'start worker process 30',
  ]) {
    yield* note(process, 'notice', line);
  }
  const server = serveHttp(process, listener, (stream) => answer(process, stream));
  yield* wait(stopRequested.changed);
  yield* note(process, 'notice', signal);
  server.close();
  yield* note(process, 'notice', 'exit');
  return 0;
}

/** A mounted site may never have had an index.html, and its clients then ask for other paths. */
function hasLostPage(process: Process): boolean {
  const container = containerOf(process);
  const page = `${ROOT}/index.html`;
  if (!container || container.isUntouched(page)) return false;
  const { files, path } = container.locate(page);
  return files !== machineOf(process).files && !files.isFile(path);
}

function* bind(process: Process): Task<Listener | undefined> {
  for (let tries = 0; tries < BIND_TRIES; tries++) {
    const listener = Listener.open(process, PORT);
    if (typeof listener !== 'string') return listener;
    const why = `bind() to 0.0.0.0:${PORT} failed (98: Address already in use)`;
    yield* note(process, 'emerg', why);
    yield* process.warn(`nginx: [emerg] ${why}\n`);
    yield* sleep(BIND_PAUSE_US);
  }
  yield* note(process, 'emerg', 'still could not bind()');
  yield* process.warn('nginx: [emerg] still could not bind()\n');
  return undefined;
}

function* answer(process: Process, stream: HttpStream): Task<void> {
  const { method = 'GET', path = '/', headers = {} } = stream.request ?? {};
  const [status, body, more] = pageFor(process, method, path);
  const shared = { Server: versions.get(process)!, Date: httpDate(process.wallUs), ...more };
  const length = { 'Content-Length': String(body.length), Connection: 'keep-alive' };
  respond(stream, status, { ...shared, ...length }, method === 'HEAD' ? '' : body);
  const client = stream.link.connection.remote.address;
  const request = `"${method} ${path} HTTP/1.1"`;
  if (status === 403 || status === 404) {
    const file =
      status === 403
        ? `directory index of "${folderOf(path)}" is forbidden`
        : `open() "${fileOf(ROOT, path)}" failed (2: No such file or directory)`;
    const who = `client: ${client}, server: localhost, request: ${request}`;
    yield* note(process, 'error', `${file}, ${who}, host: "${headers['host'] ?? ''}"`);
  }
  const sent = method === 'HEAD' ? 0 : body.length;
  const agent = headers['user-agent'] ?? '-';
  const rest = `${status} ${sent} "-" "${agent}" "-"`;
  yield* process.print(`${client} - - [${logTime(process.wallUs)}] ${request} ${rest}\n`);
}

function pageFor(
  process: Process,
  method: string,
  path: string,
): [status: number, body: string, headers: Headers] {
  const html = { 'Content-Type': 'text/html' };
  if (method !== 'GET' && method !== 'HEAD')
    return [405, errorPage(process, '405 Not Allowed'), html];
  const page = findPage(process, ROOT, path);
  if (page === undefined) {
    const folder = folderOf(path);
    return folder !== undefined &&
      processEnvironmentOf(process).files.isDirectory(folder.slice(0, -1))
      ? [403, errorPage(process, '403 Forbidden'), html]
      : [404, errorPage(process, '404 Not Found'), html];
  }
  const { modifiedAtUs, text, type } = page;
  return [200, text, { 'Content-Type': type, 'Last-Modified': httpDate(modifiedAtUs) }];
}

/** Returns the directory for a path that ends in a slash, and undefined for any other path. */
function folderOf(path: string): string | undefined {
  return /^[^?#]*\/([?#]|$)/.test(path)
    ? fileOf(ROOT, path).replace(/index\.html$/, '')
    : undefined;
}

function errorPage(process: Process, title: string): string {
  return [
    '<html>',
    `<head><title>${title}</title></head>`,
    '<body>',
    `<center><h1>${title}</h1></center>`,
    `<hr><center>${versions.get(process)}</center>`,
    '</body>',
    '</html>',
    '',
  ].join('\r\n');
}

/** Logs a line such as `2026/11/02 08:00:01 [notice] 1#1: nginx/1.29.6`. */
function* note(process: Process, level: string, text: string): Task<void> {
  const at = calendarTime(process.wallUs);
  const pid = pidOf(process);
  const date = [at.year, padTwoDigits(at.month), padTwoDigits(at.day)].join('/');
  yield* process.warn(
    `${date} ${clockTimeText(process.wallUs)} [${level}] ${pid}#${pid}: ${text}\n`,
  );
}
