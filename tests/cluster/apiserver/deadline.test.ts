import { expect, test } from 'vitest';
import { checkTimeout, timeoutOf } from '../../../labs/cluster/apiserver/pipeline/deadline.ts';
import { parseFlags } from '../../../labs/cluster/apiserver/flags.ts';
import {
  readRequestInfo,
  type ApiRequest,
} from '../../../labs/cluster/apiserver/pipeline/request.ts';
import { SECOND } from '../../../labs/cluster/kernel/index.ts';

const PATH = '/api/v1/namespaces/default/pods';

/** Returns the timeout, in seconds, that a server with these flags gives a request. */
function limit(method: string, timeout: string, ...flags: string[]): number {
  const config = parseFlags(['kube-apiserver', ...flags]);
  if (!('requestTimeoutUs' in config)) throw new Error('flags');
  const query = new Map([['timeout', timeout]]);
  const info = readRequestInfo(method, PATH, query);
  return timeoutOf(info, query, config.requestTimeoutUs) / SECOND;
}

test.each([
  ['GET', '', [], 60],
  ['POST', '', [], 34],
  ['GET', '1h', [], 60],
  ['GET', '1500ms', [], 1.5],
  ['GET', '0', [], 60],
  ['GET', '', ['--request-timeout=1m30s'], 90],
  ['POST', '', ['--request-timeout=10s'], 10],
])(
  'a %s with ?timeout=%s and the server flags %j times out after %d s',
  (method, timeout, flags, seconds) => {
    expect(limit(method, timeout, ...flags)).toBe(seconds);
  },
);

test('an invalid timeout parameter is rejected, except on a watch', () => {
  const judge = (query: ReadonlyMap<string, string>): unknown =>
    checkTimeout.judge({ query, info: readRequestInfo('GET', PATH, query) } as ApiRequest);
  const message =
    'invalid timeout specified in the request URL - time: missing unit in duration "6"';
  expect(judge(new Map([['timeout', '6']]))).toMatchObject({ status: 400, body: { message } });
  const watch = ['watch', 'true'] as const;
  expect(judge(new Map([['timeout', '6'], watch]))).toBeUndefined();
  expect(judge(new Map([['timeout', '6s']]))).toBeUndefined();
});
