import { formatRfc3339, Listener, never, SECOND, type Program } from '../kernel/index.ts';
import type { Image } from '../machine/index.ts';
import { getHttp } from '../net/http/get.ts';
import { respond, serveHttp } from '../net/http/http.ts';
import { makeBusybox } from './busybox.ts';

const PORT = 8080;
const BACKEND_TIMEOUT_US = 2 * SECOND;
const headers = { 'content-type': 'text/plain; charset=utf-8' };

const storefront: Program = function* (process, _argv, env) {
  const { BACKEND_URL: backend = 'http://shop', HOSTNAME: pod = '' } = env;
  const log = (text: string) => process.warn(`${formatRfc3339(process.wallUs)} ${text}\n`);
  process.onSignal('SIGTERM', () => process.end({ code: 0 }));
  const listener = Listener.open(process, PORT);
  if (typeof listener === 'string') {
    yield* log(`listen tcp :${PORT}: bind: address already in use`);
    return 1;
  }
  serveHttp(process, listener, function* (stream) {
    const answer = yield* getHttp(process, backend, BACKEND_TIMEOUT_US);
    if (typeof answer !== 'string' && answer.status < 400) {
      respond(stream, 200, headers, `The shop is open. Served by ${pod}\n`);
      return;
    }
    const error = typeof answer === 'string' ? answer : `HTTP ${answer.status}`;
    yield* log(`502 Get "${backend}": ${error}`);
    respond(stream, 502, headers, `502 Bad Gateway. Served by ${pod}\n`);
  });
  yield* log(`listening on :${PORT}, backend ${backend}`);
  yield never;
  return 0;
};

const base = makeBusybox('1.37.0');

/**
 * The front end of the example shop that the incident scenarios use. There's no such real image. It
 * calls `BACKEND_URL` for each request and logs failures. It's built on busybox so that readers can
 * debug from inside the container.
 */
export const storefrontImage: Image = {
  ...base,
  programs: new Map([...base.programs, ['/bin/storefront', storefront]]),
  size: 6_480_512,
  command: ['storefront'],
};
