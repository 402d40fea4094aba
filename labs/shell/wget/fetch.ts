import { decodeCertificates } from '../../cluster/api/index.ts';
import { after, SECOND, select, type Task } from '../../cluster/kernel/index.ts';
import { lookUpHost } from '../../cluster/net/dns/index.ts';
import { dialHttp, HttpLink, requestHttp, type HttpResponse } from '../../cluster/net/http/http.ts';
import { statusTexts } from '../../cluster/net/http/status.ts';
import { dialTls } from '../../cluster/net/tls/tls.ts';
import type { Tool } from '../coreutils/tool.ts';
import type { ParsedUrl } from '../curl/connect.ts';

export interface FetchFailure {
  readonly exitCode: number;
  /** True if wget should retry the request. */
  readonly isTransient?: boolean;
}

const [NETWORK_ERROR, TLS_ERROR] = [4, 5];
const READ_TIMEOUT_US = 900 * SECOND;

const dialTexts: Readonly<Record<string, string>> = {
  ECONNREFUSED: 'Connection refused',
  EHOSTUNREACH: 'No route to host',
  ETIMEDOUT: 'Connection timed out',
};

export function* log(tool: Tool, text: string): Task<void> {
  if (!tool.has('quiet')) yield* tool.process.warn(text);
}

/** Sends one request. Failures are logged here, so the caller doesn't need to print them. */
export function* fetch(tool: Tool, place: ParsedUrl): Task<HttpResponse | FetchFailure> {
  const { host, port } = place;
  const isAddress = /^[\d.]+$/.test(host);
  if (!isAddress) yield* log(tool, `Resolving ${host} (${host})... `);
  const found = yield* lookUpHost(tool.process, host);
  if (typeof found === 'string') {
    const why =
      found === 'EAI_AGAIN' ? 'Temporary failure in name resolution' : 'Name or service not known';
    yield* log(tool, `failed: ${why}.\nwget: unable to resolve host address ‘${host}’\n`);
    return { exitCode: NETWORK_ERROR };
  }
  if (!isAddress) yield* log(tool, `${found.join(', ')}\n`);
  const address = found[0]!;
  yield* log(tool, `Connecting to ${host}${isAddress ? '' : ` (${host})|${address}|`}:${port}... `);
  const link = yield* connect(tool, place, address);
  if (!(link instanceof HttpLink)) return link;
  yield* log(tool, 'connected.\nHTTP request sent, awaiting response... ');
  const answer = yield* exchange(tool, place, link);
  link.close();
  if (typeof answer === 'string') {
    yield* log(tool, `${answer}\n`);
    return { exitCode: NETWORK_ERROR, isTransient: true };
  }
  const status = `${answer.status} ${statusTexts[answer.status] ?? ''}\n`;
  const headers = Object.entries(answer.headers).map(([name, value]) => `  ${name}: ${value}\n`);
  yield* log(tool, tool.has('server-response') ? '\n' : status);
  if (tool.has('server-response'))
    yield* tool.process.warn(`  HTTP/1.1 ${status}${headers.join('')}`);
  return answer;
}

function timeoutOf(tool: Tool): { readonly timeoutUs?: number } {
  const seconds = Number(tool.value('timeout'));
  return seconds > 0 ? { timeoutUs: Math.round(seconds * SECOND) } : {};
}

function* connect(tool: Tool, place: ParsedUrl, address: string): Task<HttpLink | FetchFailure> {
  const { host, isTls, port } = place;
  if (!isTls) {
    const link = yield* dialHttp(tool.process, address, port, timeoutOf(tool));
    return typeof link === 'string' ? yield* failToConnect(tool, link) : link;
  }
  const trusted = tool.files.read(tool.resolve(tool.value('ca-certificate') ?? ''));
  const dialled = yield* dialTls(tool.process, address, port, {
    authorities: decodeCertificates(trusted ?? ''),
    certificate: undefined,
    serverName: host,
    isInsecure: tool.has('no-check-certificate'),
    ...timeoutOf(tool),
  });
  if (!('error' in dialled)) return new HttpLink(dialled.connection);
  if (dialled.cause in dialTexts) return yield* failToConnect(tool, dialled.cause);
  if (dialled.cause !== 'certificate') {
    yield* log(tool, 'connected.\nUnable to establish SSL connection.\n');
    return { exitCode: NETWORK_ERROR };
  }
  const why = /valid for|IP SANs/.test(dialled.error)
    ? `The certificate's owner does not match hostname ‘${host}’`
    : `ERROR: The certificate of ‘${host}’ is not trusted.`;
  yield* log(tool, `connected.\n${why}\n`);
  return { exitCode: TLS_ERROR };
}

function* failToConnect(tool: Tool, error: string): Task<FetchFailure> {
  yield* log(tool, `failed: ${dialTexts[error] ?? error}.\n`);
  return { exitCode: NETWORK_ERROR, isTransient: error === 'ETIMEDOUT' };
}

function* exchange(tool: Tool, place: ParsedUrl, link: HttpLink): Task<HttpResponse | string> {
  const { host, isTls, path, port } = place;
  const headers: Record<string, string> = {
    host: port === (isTls ? 443 : 80) ? host : `${host}:${port}`,
    'user-agent': 'Wget/1.21.3',
    accept: '*/*',
  };
  for (const line of tool.values('header')) {
    const [name = '', ...value] = line.split(':');
    headers[name.trim().toLowerCase()] = value.join(':').trim();
  }
  const body = tool.value('post-data');
  const head = { method: body === undefined ? 'GET' : 'POST', path, headers };
  let answer: HttpResponse | string = 'Read error (Connection timed out) in headers.';
  const request = tool.process.go(
    (function* (): Task<void> {
      answer = (yield* requestHttp(link, head, body)) ?? 'No data received.';
    })(),
  );
  yield* select({ done: request.done, late: after(timeoutOf(tool).timeoutUs ?? READ_TIMEOUT_US) });
  request.cancel();
  return answer;
}
