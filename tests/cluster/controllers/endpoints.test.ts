import { expect, test } from 'vitest';
import type { Endpoints } from '../../../labs/cluster/api/index.ts';
import { ControlLab } from './control-lab.ts';

const services = '/api/v1/namespaces/default/services';
const endpoints = '/api/v1/namespaces/default/endpoints';
const pods = '/api/v1/namespaces/default/pods';

test('Endpoints list ready and unready pods, and are deleted with their Service', () => {
  const lab = new ControlLab('endpoints').start();
  lab.startManager();
  lab.run(5);
  const addPod = (name: string, podIP: string, ready: 'True' | 'False'): void => {
    const containers = [{ name: 'c', image: 'c', ports: [{ name: 'http', containerPort: 8080 }] }];
    const body = { metadata: { name, labels: { app: 'shop' } }, spec: { containers } };
    lab.request('POST', pods, { body });
    const status = { phase: 'Running', podIP, conditions: [{ type: 'Ready', status: ready }] };
    const contentType = 'application/merge-patch+json';
    lab.request('PATCH', `${pods}/${name}/status`, { body: { status }, contentType });
  };
  const spec = { selector: { app: 'shop' }, ports: [{ port: 80, targetPort: 'http' }] };
  lab.request('POST', services, { body: { metadata: { name: 'shop', labels: { a: 'b' } }, spec } });
  addPod('b', '10.244.1.3', 'True');
  addPod('a', '10.244.1.2', 'True');
  addPod('c', '10.244.1.4', 'False');
  lab.run(2);
  const answer = lab.request('GET', `${endpoints}/shop`);
  const { metadata, subsets } = JSON.parse(answer.body) as Endpoints;
  expect(metadata.labels).toEqual({
    a: 'b',
    'endpoints.kubernetes.io/managed-by': 'endpoint-controller',
  });
  expect(subsets).toMatchObject([
    {
      addresses: [{ ip: '10.244.1.2' }, { ip: '10.244.1.3', targetRef: { name: 'b' } }],
      notReadyAddresses: [{ ip: '10.244.1.4' }],
      ports: [{ port: 8080, protocol: 'TCP' }],
    },
  ]);
  expect(answer.headers['warning']).toContain('use discovery.k8s.io/v1 EndpointSlice');
  lab.request('DELETE', `${services}/shop`);
  lab.run(2);
  expect(lab.request('GET', `${endpoints}/shop`).status).toBe(404);
});
