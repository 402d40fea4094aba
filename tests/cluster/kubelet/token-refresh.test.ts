import { expect, it } from 'vitest';
import type { RestClient } from '../../../labs/cluster/client/rest/rest.ts';
import { SECOND, type Process } from '../../../labs/cluster/kernel/index.ts';
import { Tokens } from '../../../labs/cluster/kubelet/volumes/tokens.ts';
import type { Klog } from '../../../labs/cluster/logging/klog.ts';
import { webPod } from './fakes.ts';

/**
 * Sets up a token manager without jitter. Its fake API server issues token-1, token-2 and so on,
 * each valid for `expirationSeconds`.
 */
function setUp(expirationSeconds: number) {
  const server = { isUp: true, requests: [] as unknown[] };
  const process = { wallUs: 0, random: { int: () => 0 } };
  const client = {
    *request(_method: string, path: string, { body }: { body: { spec: object } }) {
      if (!server.isUp) return { status: 500, headers: {}, body: 'down' };
      const token = `token-${server.requests.push({ path, ...body.spec })}`;
      const made = { kind: 'TokenRequest', spec: { expirationSeconds }, status: { token } };
      return { status: 201, headers: {}, body: JSON.stringify(made) };
    },
  } as unknown as RestClient;
  const tokens = new Tokens(process as unknown as Process, client, {
    error() {},
  } as unknown as Klog);
  const at = (seconds: number, source: object = {}): string => {
    process.wallUs = seconds * SECOND;
    const pod = webPod({ serviceAccountName: 'robot' });
    const got = tokens.get(pod, { path: 't', ...source }).next().value as
      string | { token: string };
    return typeof got === 'string' ? got : got.token;
  };
  at(0);
  return { at, server, tokens };
}

it.each([
  [3_600, 2_879, 'token-1'],
  [3_600, 2_881, 'token-2'],
  [600, 481, 'token-2'],
  [864_000, 86_399, 'token-1'],
  [864_000, 86_401, 'token-2'],
])(
  'a token valid for %i s is refreshed at 80 percent or after a day: at %i s it is %s',
  (lifetime, seconds, expected) => {
    expect(setUp(lifetime).at(seconds)).toBe(expected);
  },
);

it.each([
  [3_600, /^token-1$/],
  [3_601, /expired and refresh failed/],
])(
  'a token that can’t be refreshed is used only until it expires (checked at %i s)',
  (seconds, expected) => {
    const { at, server } = setUp(3_600);
    server.isUp = false;
    expect(at(seconds)).toMatch(expected);
  },
);

it('tokens are bound to the pod, and requested for each audience and lifetime', () => {
  const { at, server } = setUp(3_600);
  at(0, { audience: 'vault' });
  at(0, { expirationSeconds: 600 });
  const usual = {
    path: '/api/v1/namespaces/shop/serviceaccounts/robot/token',
    expirationSeconds: 3_600,
    boundObjectRef: { apiVersion: 'v1', kind: 'Pod', name: 'web', uid: 'uid' },
  };
  const others = [{ audiences: ['vault'] }, { expirationSeconds: 600 }];
  expect(server.requests).toEqual([usual, ...others.map((own) => ({ ...usual, ...own }))]);
});

it.each([
  ['uid', 'token-2'],
  ['other', 'token-1'],
])('deleting the pod with UID "%s" drops only that pod’s tokens', (uid, expected) => {
  const { at, tokens } = setUp(3_600);
  tokens.forget(uid);
  expect(at(1)).toBe(expected);
});
