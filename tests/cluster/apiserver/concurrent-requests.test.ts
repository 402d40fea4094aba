import { expect, test } from 'vitest';
import type { Service } from '../../../labs/cluster/api/index.ts';
import { runConcurrently } from '../../../labs/cluster/client/pod-control/index.ts';
import { RestClient, RestError } from '../../../labs/cluster/client/rest/rest.ts';
import { MILLISECOND, sleep, type Task } from '../../../labs/cluster/kernel/index.ts';
import { ApiLab } from './harness.ts';

const services = '/api/v1/namespaces/default/services';

/** About the time one request takes, so that the requests overlap in varying order. */
const APART_US = 3 * MILLISECOND;

/** Creates a Service on each API server almost at once, and returns the sorted status codes. */
function createTogether(lab: ApiLab, name: string, spec: object): number[] {
  const { result } = lab.as('admin', (_client, process) => {
    const makers = lab.nodes.map(function* (node, at): Task<number> {
      const client = new RestClient(process, lab.config('admin', node));
      yield* sleep(process.random.int(0, APART_US));
      const body = {
        metadata: { name: `${name}-${at}` },
        spec: { ports: [{ port: 80 }], ...spec },
      };
      const answer = yield* client.request('POST', services, { body });
      return answer instanceof RestError ? 0 : answer.status;
    });
    return runConcurrently(process, makers);
  });
  return result.toSorted();
}

test('of concurrent requests for one cluster IP or node port, only one succeeds', () => {
  const lab = new ApiLab('same moment', 3).start();
  for (let number = 10; number < 30; number++) {
    const clusterIP = `10.96.0.${number}`;
    expect(createTogether(lab, `dns-${number}`, { clusterIP })).toEqual([201, 422, 422]);
    const ports = [{ port: 80, nodePort: 30_000 + number }];
    const spec = { type: 'NodePort', ports };
    expect(createTogether(lab, `web-${number}`, spec)).toEqual([201, 422, 422]);
  }
  expect(createTogether(lab, 'any', {})).toEqual([201, 201, 201]);
  const list = JSON.parse(lab.request('GET', services).body) as { items: Service[] };
  const addresses = list.items.map(({ spec }) => spec.clusterIP);
  expect(new Set(addresses).size).toBe(addresses.length);
});

test('a duplicate Service name gives AlreadyExists, not an IP allocation error', () => {
  const lab = new ApiLab('names').start();
  const body = { metadata: { name: 'a' }, spec: { ports: [{ port: 80 }] } };
  expect(lab.request('POST', services, { body }).status).toBe(201);
  expect(lab.request('POST', services, { body }).body).toContain('\\"a\\" already exists');
});
