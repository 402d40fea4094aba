import type { Certificate } from '../../api/index.ts';
import type { Connection, Listener, Message, Process } from '../../kernel/index.ts';
import { serveHttp, type HttpHandler, type HttpServer } from '../http/server.ts';
import { acceptTls } from './tls.ts';

/**
 * Serves HTTP over TLS. The client certificate is at `stream.link.peer`, and the handler is
 * responsible for verifying it.
 */
export function serveHttps(
  process: Process,
  listener: Listener,
  certificate: Certificate | (() => Certificate),
  handler: HttpHandler,
): HttpServer {
  return serveHttp(process, listener, handler, function* (connection) {
    const current = typeof certificate === 'function' ? certificate() : certificate;
    const result = yield* acceptTls(connection, current);
    if (!('refused' in result)) return result;
    if (result.instead) refusePlainHttp(connection, result.instead);
    return undefined;
  });
}

/** Source: Go net/http/server.go `conn.serve` */
function refusePlainHttp(connection: Connection, { body }: Message): void {
  if (typeof body !== 'object' || body === null || !('stream' in body)) return;
  const response = { status: 400, headers: {} };
  const data = 'Client sent an HTTP request to an HTTPS server.\n';
  const frame = { response, data, isEnd: true };
  connection.send({ kind: 'http/400', body: { stream: body.stream, frame } });
}
