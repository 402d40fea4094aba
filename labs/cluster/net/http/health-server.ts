import { forbidden } from '../../api/index.ts';
import type { Process, Task } from '../../kernel/index.ts';
import { respond, type HttpStream } from './http.ts';
import { openSecurePort } from './listen.ts';
import { selfSigned } from '../tls/self-signed.ts';
import { serveHttps } from '../tls/server.ts';

const paths = ['healthz', 'livez', 'readyz'];

/**
 * Serves `/healthz`, `/livez` and `/readyz` over TLS with a self-signed certificate. Every client
 * is treated as anonymous, so all other paths are forbidden.
 *
 * Source: apiserver server/healthz; controller-manager app/serve.go
 *
 * @param checks Returns the names of the checks: leader election and each running controller.
 * @returns An error message if the port can't be opened.
 */
export function serveHealth(
  process: Process,
  address: string,
  port: number,
  checks: () => readonly string[],
): string | undefined {
  const listener = openSecurePort(process, address, port);
  if (typeof listener === 'string') return listener;
  serveHttps(process, listener, selfSigned(process, address), (stream) => answer(stream, checks()));
  return undefined;
}

function* answer(stream: HttpStream, checks: readonly string[]): Task<void> {
  const [path = '/', query = ''] = (stream.request?.path ?? '/').split('?');
  const [name = '', check] = path.slice(1).split('/');
  const text = { 'content-type': 'text/plain; charset=utf-8' };
  if (!paths.includes(name)) {
    const why = `User "system:anonymous" cannot get path "${path}"`;
    const body = JSON.stringify(forbidden({ group: '', resource: '' }, '', why));
    respond(stream, 403, { 'content-type': 'application/json' }, body);
  } else if (check !== undefined && !checks.includes(check)) {
    respond(stream, 404, text, '404 page not found\n');
  } else if (check === undefined && /(^|&)verbose(&|=|$)/.test(query)) {
    const lines = checks.map((one) => `[+]${one} ok\n`).join('');
    respond(stream, 200, text, `${lines}${name} check passed\n`);
  } else {
    respond(stream, 200, text, 'ok');
  }
}
