import { encodeJson, withGoFieldOrder } from '../../api/index.ts';
import { httpDate } from '../../net/http/date.ts';
import type { Headers } from '../../net/http/http.ts';
import type { ApiReply, ApiRequest } from './request.ts';
import { flowHeaders } from './fairness.ts';
import { makeUuid } from '../housekeeping/identity.ts';
import { formatWarnings } from './warning.ts';

/**
 * Go's server sets Content-Length only if the body fits in a buffer of this many bytes.
 *
 * Source: x/net/http2 `handlerChunkWriteSize`
 */
const BUFFERED_MAX = 4_096;

/**
 * Sends a complete response with the API server's standard headers.
 *
 * Source: apiserver endpoints/handlers/responsewriters/writers.go
 */
export function send(request: ApiRequest, answer: Exclude<ApiReply, 'abort' | { serve: unknown }>) {
  const { stream, head } = request;
  const { process } = stream.link.connection;
  const isText = typeof answer.body === 'string';
  const body = isText ? (answer.body as string) : encode(request, answer.body as object);
  const warning = formatWarnings(request.warnings);
  const length = utf8Length(body);
  const headers: Headers = {
    'audit-id': auditId(request),
    'cache-control': 'no-cache, private',
    'content-type': isText ? 'text/plain; charset=utf-8' : 'application/json',
    ...answer.headers,
    ...(isText && { 'x-content-type-options': 'nosniff' }),
    ...(warning !== undefined && { warning }),
    ...flowHeaders(request),
    ...(length <= BUFFERED_MAX && { 'content-length': String(length) }),
    date: httpDate(process.wallUs),
  };
  const response = { status: answer.status, headers };
  const data = head.method === 'HEAD' ? '' : body;
  stream.send(`http/${answer.status}`, { response, data, isEnd: true });
}

/** Sends only the headers, for a response whose body is streamed afterwards. */
export function sendHead(request: ApiRequest, contentType = 'application/json'): boolean {
  const { stream } = request;
  const headers = {
    'audit-id': auditId(request),
    'cache-control': 'no-cache, private',
    'content-type': contentType,
    ...flowHeaders(request),
    date: httpDate(stream.link.connection.process.wallUs),
  };
  return stream.send('http/200', { response: { status: 200, headers } });
}

function encode({ head, query }: ApiRequest, body: object): string {
  const agent = head.headers['user-agent'] ?? '';
  const pretty = query.get('pretty');
  const isPretty =
    pretty === undefined
      ? /^(curl|Wget|Mozilla)/.test(agent)
      : pretty === 'true' || pretty === '1' || pretty === '';
  return encodeJson(withGoFieldOrder(body), isPretty) + (isPretty ? '' : '\n');
}

function auditId({ stream }: ApiRequest): string {
  return makeUuid(stream.link.connection.process.random);
}

function utf8Length(text: string): number {
  const isAscii = !/[^\0-\x7f]/.test(text);
  return isAscii ? text.length : new TextEncoder().encode(text).length;
}
