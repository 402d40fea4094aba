import type { Headers } from '../../../cluster/net/http/http.ts';
import { statusTexts } from '../../../cluster/net/http/status.ts';

/** A request and its response. `status` is 0 if there was no response. */
export interface LoggedRequest {
  readonly method: string;
  readonly url: string;
  readonly sent: Headers;
  readonly sentBody: string;
  readonly status: number;
  readonly received?: Headers;
  readonly receivedBody?: string;
  readonly milliseconds: number;
}

type Line = readonly [source: string, text: string];

/** `-v=8` truncates bodies to this many characters. */
const BODY_MAX = 1_024;

/**
 * Formats the klog lines for one request. `-v=6` logs the URL, `-v=7` adds request headers, and
 * `-v=8` adds bodies and response headers. In the lab, higher levels only turn off body truncation.
 *
 * Source: client-go transport/round_trippers.go, rest/request.go `logBody`
 */
export function formatRequestLog(verbosity: number, logged: LoggedRequest): Line[] {
  const { method, url, status, received = {}, receivedBody, milliseconds } = logged;
  const target = `verb="${method}" url="${url}"`;
  const answer = `status="${status === 0 ? '' : `${status} ${statusTexts[status] ?? ''}`}"`;
  const response = (text: string): Line => [
    'round_trippers.go:632',
    `"Response" ${text} milliseconds=${milliseconds}`,
  ];
  if (verbosity === 6) return [response(`${target} ${answer}`)];
  const request: Line = [
    'round_trippers.go:527',
    `"Request" ${target} ${formatHeaders(logged.sent)}`,
  ];
  if (verbosity === 7) return [request, response(answer)];
  const body = (name: string, text: string): Line => {
    const extra = verbosity === 8 ? text.length - BODY_MAX : 0;
    const shown = extra > 0 ? `${text.slice(0, BODY_MAX)} [truncated ${extra} chars]` : text;
    return ['helper.go:113', `"${name} Body" body=${formatValue(shown)}`];
  };
  return [
    body('Request', logged.sentBody),
    request,
    response(`${answer} ${formatHeaders(received)}`),
    ...(receivedBody === undefined ? [] : [body('Response', receivedBody)]),
  ];
}

function formatHeaders(headers: Headers): string {
  const lines = Object.entries(headers).map(([name, value]) => {
    const canonical = name.replace(/\b[a-z]/g, (letter) => letter.toUpperCase());
    return `${canonical}: ${name === 'authorization' ? 'Bearer <masked>' : value}\n`;
  });
  return `headers=${formatValue(lines.sort().join(''))}`;
}

/** klog quotes a single-line value, and indents a multi-line value between angle brackets. */
function formatValue(text: string): string {
  if (!text.includes('\n')) return JSON.stringify(text);
  return `<\n${text.replace(/\n$/, '').replace(/^/gm, '\t')}\n >`;
}
