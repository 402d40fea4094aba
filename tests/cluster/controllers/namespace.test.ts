import { expect, test } from 'vitest';
import { ControlLab } from './control-lab.ts';

test('a deleted namespace is emptied and removed once the controller runs', () => {
  const lab = new ControlLab('namespace').start();
  lab.request('POST', '/api/v1/namespaces', { body: { metadata: { name: 'shop' } } });
  const maps = '/api/v1/namespaces/shop/configmaps';
  lab.request('POST', maps, { body: { metadata: { name: 'a' } } });
  lab.request('POST', maps, { body: { metadata: { name: 'b', finalizers: ['x.io/hold'] } } });
  lab.request('DELETE', '/api/v1/namespaces/shop');
  lab.run(60);
  const phase = (): string => lab.request('GET', '/api/v1/namespaces/shop').body;
  expect(phase()).toContain('"phase":"Terminating"');
  lab.startManager();
  lab.run(30);
  expect(phase()).toContain('"phase":"Terminating"');
  expect(lab.list(maps).map(({ metadata }) => metadata.name)).toEqual(['b']);
  const body = { metadata: { finalizers: null } };
  lab.request('PATCH', `${maps}/b`, { body, contentType: 'application/merge-patch+json' });
  lab.run(20);
  expect(phase()).toContain('"reason":"NotFound"');
});

test('pods are deleted first, and the namespace reports what remains', () => {
  const lab = new ControlLab('namespace with a pod').start();
  lab.startManager();
  lab.request('POST', '/api/v1/namespaces', { body: { metadata: { name: 'shop' } } });
  const inside = '/api/v1/namespaces/shop';
  lab.request('POST', `${inside}/configmaps`, { body: { metadata: { name: 'settings' } } });
  const spec = { nodeName: 'silent', containers: [{ name: 'c', image: 'c' }] };
  lab.request('POST', `${inside}/pods`, { body: { metadata: { name: 'web' }, spec } });
  lab.request('DELETE', inside);
  lab.run(30);
  expect(lab.request('GET', `${inside}/configmaps/settings`).status).toBe(200);
  const { body } = lab.request('GET', inside);
  expect(body).toContain('Some resources are remaining: pods. has 1 resource instances');
  // The pod is finally removed much later. The retry delay is capped at a minute.
  lab.run(700);
  lab.request('DELETE', `${inside}/pods/web`, { body: { gracePeriodSeconds: 0 } });
  lab.run(65);
  expect(lab.request('GET', inside).status).toBe(404);
});
