import { expect, test } from 'vitest';
import type { Pod } from '../../../labs/cluster/api/index.ts';
import type { Klog } from '../../../labs/cluster/logging/klog.ts';
import type { RestClient } from '../../../labs/cluster/client/rest/rest.ts';
import type { Process } from '../../../labs/cluster/kernel/index.ts';
import { Tokens } from '../../../labs/cluster/kubelet/volumes/tokens.ts';

test('a non-JSON response to a token request is returned as an error', () => {
  const body = 'This request caused apiserver to panic. Look in the logs for details.\n';
  const request = function* (): Generator<never, object> {
    return { status: 500, headers: {}, body };
  };
  const client = { request } as unknown as RestClient;
  const tokens = new Tokens({} as Process, client, {} as Klog);
  const pod = { metadata: { name: 'web' }, spec: {} } as Pod;
  const made = tokens.get(pod, { path: 'token' }).next();
  const why = expect.stringMatching(/^failed to fetch token: .*caused apiserver/) as string;
  expect(made).toMatchObject({ done: true, value: why });
});
