import { respond, serveHttp, type HttpStream } from '../net/http/http.ts';
import { httpDate } from '../net/http/date.ts';
import {
  calendarTime,
  Condition,
  Listener,
  wait,
  type Process,
  type Program,
  type Task,
} from '../kernel/index.ts';
import { DEFAULT_PATH, type Image } from '../machine/index.ts';
import { commonProgramNames, machinePrograms } from './machine-programs.ts';
import { clockTimeText, findPage, logTime, monthName, padTwoDigits } from './static-site.ts';
import { formatIgnoredConfigWarning, PLACEHOLDER_CONFIG } from './ignored-configuration.ts';

const PORT = 80;
const ROOT = '/usr/local/apache2/htdocs';
const CONFIGURATION = '/usr/local/apache2/conf';
const WELCOME = '<html><body><h1>It works!</h1></body></html>\n';
const weekdays = ['Sun', 'Mon', 'Tue', 'Wed', 'Thu', 'Fri', 'Sat'];

/** What an httpd process returns from `Process.view`, so that the lab can recognize it. */
export interface HttpdView {
  readonly kind: 'httpd';
}

/**
 * The image docker.io/library/httpd: Apache httpd 2.4 with its default configuration. Here it's a
 * single process, and it ignores its configuration files.
 */
export function makeHttpd(version: string): Image {
  const httpd: Program = function* (process, argv) {
    const options = argv
      .slice(1)
      .join(' ')
      .replace(/-D ?FOREGROUND/, '')
      .trim();
    if (options === '-v') {
      yield* process.print(`Server version: Apache/${version} (Unix)\n`);
      return 0;
    }
    const unread = formatIgnoredConfigWarning(process, [CONFIGURATION, `${CONFIGURATION}/extra`]);
    yield* process.warn(unread);
    if (options === '') return yield* serve(process, version);
    if (options === '-t' && unread === '') {
      yield* process.warn('Syntax OK\n');
      return 0;
    }
    if (options !== '-t') yield* process.warn(`httpd: ${options} is not part of this lab\n`);
    return 1;
  };
  return {
    programs: new Map([
      ['/usr/local/apache2/bin/httpd', httpd],
      ['/usr/local/bin/httpd-foreground', httpd],
      ...machinePrograms('/usr/bin', [...commonProgramNames, 'bash', 'getent']),
    ]),
    files: { [`${ROOT}/index.html`]: WELCOME, [`${CONFIGURATION}/httpd.conf`]: PLACEHOLDER_CONFIG },
    environment: { PATH: `/usr/local/apache2/bin:${DEFAULT_PATH}` },
    version,
    size: 45_200_000,
    entrypoint: [],
    command: ['httpd-foreground'],
    workingDir: '/usr/local/apache2',
    stopSignal: 'SIGWINCH',
  };
}

function* serve(process: Process, version: string): Task<number> {
  const stopRequested = new Condition();
  let last = '';
  for (const [signal, words] of [
    ['SIGWINCH', 'AH00492: caught SIGWINCH, shutting down gracefully'],
    ['SIGTERM', 'AH00491: caught SIGTERM, shutting down'],
  ] as const) {
    process.onSignal(signal, () => {
      last = words;
      stopRequested.notify();
    });
  }
  const [address] = process.netns.addresses;
  yield* process.warn(
    "AH00558: httpd: Could not reliably determine the server's fully qualified domain name, " +
      `using ${address}. Set the 'ServerName' directive globally to suppress this message\n`,
  );
  const listener = Listener.open(process, PORT);
  if (typeof listener === 'string') {
    const why = 'could not bind to address 0.0.0.0:80';
    yield* process.warn(`(98)Address already in use: AH00072: make_sock: ${why}\n`);
    yield* process.warn(
      'no listening sockets available, shutting down\nAH00015: Unable to open logs\n',
    );
    return 1;
  }
  process.view = (): HttpdView => ({ kind: 'httpd' });
  const name = `Apache/${version} (Unix)`;
  yield* note(process, 'mpm_event', `AH00489: ${name} configured -- resuming normal operations`);
  yield* note(process, 'core', "AH00094: Command line: 'httpd -D FOREGROUND'");
  const server = serveHttp(process, listener, (stream) => answer(process, stream, name));
  yield* wait(stopRequested.changed);
  server.close();
  yield* note(process, 'mpm_event', last);
  return 0;
}

function* answer(process: Process, stream: HttpStream, server: string): Task<void> {
  const { method = 'GET', path = '/' } = stream.request ?? {};
  const page = findPage(process, ROOT, path);
  const isRead = method === 'GET' || method === 'HEAD';
  const status = isRead ? (page ? 200 : 404) : 405;
  const body = status === 200 ? page!.text : errorPage(status);
  const headers = {
    Date: httpDate(process.wallUs),
    Server: server,
    ...(status === 200 && { 'Last-Modified': httpDate(page!.modifiedAtUs) }),
    'Content-Length': String(body.length),
    'Content-Type': status === 200 ? page!.type : 'text/html; charset=iso-8859-1',
  };
  respond(stream, status, headers, method === 'HEAD' ? '' : body);
  const client = stream.link.connection.remote.address;
  const rest = `"${method} ${path} HTTP/1.1" ${status} ${body.length}`;
  yield* process.print(`${client} - - [${logTime(process.wallUs)}] ${rest}\n`);
}

function errorPage(status: number): string {
  const [title, text] =
    status === 404
      ? ['404 Not Found', '<p>The requested URL was not found on this server.</p>']
      : ['405 Method Not Allowed', '<p>The requested method is not allowed for this URL.</p>'];
  const name = title.slice(4);
  return [
    '<!DOCTYPE HTML PUBLIC "-//IETF//DTD HTML 2.0//EN">',
    `<html><head>\n<title>${title}</title>\n</head><body>`,
    `<h1>${name}</h1>`,
    text,
    '</body></html>\n',
  ].join('\n');
}

/**
 * Logs a line such as `[Mon Nov 02 08:00:01.034567 2026] [core:notice] [pid 1:tid 1] AH00094: …`.
 */
function note(process: Process, module: string, text: string): Task<void> {
  const { day, microsecond, month, weekday, year } = calendarTime(process.wallUs);
  const time = `${clockTimeText(process.wallUs)}.${String(microsecond).padStart(6, '0')}`;
  const date = `${weekdays[weekday]} ${monthName(month)} ${padTwoDigits(day)} ${time} ${year}`;
  return process.warn(`[${date}] [${module}:notice] [pid 1:tid 1] ${text}\n`);
}
