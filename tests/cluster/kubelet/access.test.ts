import { expect, it } from 'vitest';
import type { RestClient } from '../../../labs/cluster/client/rest/rest.ts';
import { SECOND } from '../../../labs/cluster/kernel/index.ts';
import type { KubeletContext } from '../../../labs/cluster/kubelet/kubelet-context.ts';
import { RequestAuth } from '../../../labs/cluster/kubelet/server/access.ts';
import type { HttpStream } from '../../../labs/cluster/net/http/http.ts';

interface Review {
  kind: string;
  spec: { token?: string; resourceAttributes?: { verb: string; subresource: string } };
}

/**
 * Sets up a kubelet whose API server accepts the token `good` and grants everyone the permission
 * `right`.
 */
function setUp(right: string, own: object = {}) {
  const reviews: string[] = [];
  const client = {
    *request(_method: string, _path: string, { body }: { body: Review }) {
      reviews.push(body.kind);
      const { resourceAttributes: asked, token } = body.spec;
      const allowed = `${asked?.verb} ${asked?.subresource}` === right;
      const status = { allowed, authenticated: token === 'good', user: { username: 'ann' } };
      return { status: 201, headers: {}, body: JSON.stringify({ ...body, status }) };
    },
  } as unknown as RestClient;
  const process = { nowUs: 0 };
  const settings = { authorizationMode: 'Webhook', isTokenReviewed: true, ...own };
  const access = new RequestAuth({ process, settings } as unknown as KubeletContext, client);
  const ask = (line: string, token = 'good'): number => {
    const [method, path] = line.split(' ');
    const headers = token ? { authorization: `Bearer ${token}` } : {};
    const stream = { link: {}, request: { method, path, headers } } as unknown as HttpStream;
    return (access.authorize(stream).next().value as { status: number } | undefined)?.status ?? 200;
  };
  return { ask, process, reviews };
}

it.each([
  ['GET /pods', 'get pods', 200],
  ['GET /pods', 'get proxy', 200],
  ['GET /healthz', 'get healthz', 200],
  ['GET /configz', 'get configz', 200],
  ['GET /stats/summary', 'get stats', 200],
  ['GET /metrics?x=1', 'get metrics', 200],
  ['GET /metrics', 'get proxy', 403],
  ['GET /logs/', 'get log', 200],
  ['GET /containerLogs/shop/web/c', 'get log', 403],
  ['GET /containerLogs/shop/web/c', 'get proxy', 200],
  ['POST /exec/shop/web/c', 'get proxy', 403],
  ['POST /exec/shop/web/c', 'create proxy', 200],
])('%s from a caller who may "%s" returns %i', (line, right, status) => {
  expect(setUp(right).ask(line)).toBe(status);
});

it.each([
  [{}, '', 401],
  [{}, 'bad', 401],
  [{ isTokenReviewed: false }, 'good', 401],
  [{ isAnonymousAllowed: true }, '', 403],
  [{ isAnonymousAllowed: true }, 'bad', 401],
  [{ authorizationMode: 'AlwaysAllow' }, '', 401],
  [{ authorizationMode: 'AlwaysAllow' }, 'good', 200],
])(
  'with the settings %j, a caller with the token "%s" and no permissions gets status %i',
  (settings, token, status) => {
    expect(setUp('none', settings).ask('GET /pods', token)).toBe(status);
  },
);

it.each([
  ['TokenReview', 'get stats', 120],
  ['SubjectAccessReview', 'get stats', 300],
  ['SubjectAccessReview', 'none', 30],
])('a %s for a caller with the permission "%s" is cached for %i s', (kind, right, seconds) => {
  const { ask, process, reviews } = setUp(right);
  const counts = [0, seconds - 1, seconds + 1].map((now) => {
    process.nowUs = now * SECOND;
    ask('GET /stats');
    return reviews.filter((one) => one === kind).length;
  });
  expect(counts).toEqual([1, 1, 2]);
});
