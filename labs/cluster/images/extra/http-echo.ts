import { parseGoFlags } from '../../flags/index.ts';
import { formatRfc3339, never, wait, type Process, type Program } from '../../kernel/index.ts';
import type { Image } from '../../machine/index.ts';
import { respond, serveHttp } from '../../net/http/http.ts';
import { listenTcp } from '../../net/http/listen.ts';

const VERSION = '1.0.0';
const flagTable = { string: 'listen text', int: 'status-code', bool: 'version' };
const headers = {
  'X-App-Name': 'http-echo',
  'X-App-Version': VERSION,
  'Content-Type': 'text/plain; charset=utf-8',
};

/** Based on hashicorp/http-echo's main.go and handlers.go. Every tag behaves like 1.0.0. */
const httpEcho: Program = function* (process, argv, env) {
  const exit = function* (code: number, message: string) {
    yield* process.warn(`${message}\n`);
    return code;
  };
  const flags = parseGoFlags(argv.slice(1), flagTable);
  if (typeof flags === 'string') return yield* exit(2, flags);
  if (flags.values.has('version')) return yield* exit(0, `http-echo v${VERSION}`);
  const text = flags.values.get('text') || env['ECHO_TEXT'];
  if (!text) return yield* exit(127, 'Missing -text option or ECHO_TEXT env var!');
  if (flags.args.length > 0) return yield* exit(127, 'Too many arguments!');
  const address = flags.values.get('listen') ?? ':5678';
  yield* process.warn(`${timeOf(process)} [INFO] server is listening on ${address}\n`);
  const [, host, port] = /^(.*):(\d+)$/.exec(address) ?? [];
  const listener = port
    ? listenTcp(process, [host || '0.0.0.0'], Number(port))
    : `listen tcp: address ${address}: missing port in address`;
  if (typeof listener === 'string') {
    return yield* exit(1, `${timeOf(process)} [ERR] server exited with: ${listener}`);
  }
  process.onSignal('SIGTERM', () => process.end({ code: 2 }));
  const status = Number(flags.values.get('status-code') ?? 200);
  serveHttp(process, listener, function* (stream) {
    const { headers: sent, method, path: target } = stream.request!;
    const path = target.replace(/\?.*/s, '');
    if (path === '/health') return void respond(stream, 200, headers, '{"status":"ok"}\n');
    const { local, remote } = stream.link.connection.ends;
    const request = `${sent['host'] ?? local} ${remote} "${method} ${path} HTTP/1.1"`;
    const result = `${status} ${text.length + 1} "${sent['user-agent'] ?? ''}" 12µs`;
    yield* process.print(`${timeOf(process)} ${request} ${result}\n`);
    respond(stream, status, headers, `${text}\n`);
  });
  return yield* wait(never);
};

/** Like the real http-echo image, this one has no shell. */
export const httpEchoImage: Image = {
  programs: new Map([['/http-echo', httpEcho]]),
  files: {},
  size: 4_631_705,
  entrypoint: ['/http-echo'],
  command: [],
  environment: { ECHO_TEXT: 'hello-world' },
};

function timeOf({ wallUs }: Process): string {
  return formatRfc3339(wallUs).replaceAll('-', '/').replace('T', ' ').slice(0, -1);
}
