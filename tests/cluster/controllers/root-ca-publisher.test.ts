import { expect, test } from 'vitest';
import type { ConfigMap } from '../../../labs/cluster/api/index.ts';
import { encodeCertificate } from '../../../labs/cluster/api/index.ts';
import { authority } from '../api/certificates.ts';
import { ControlLab } from './control-lab.ts';

const NAME = 'kube-root-ca.crt';

/** Returns `ca.crt` from the namespace's kube-root-ca.crt ConfigMap, if there is one. */
function certificateIn(lab: ControlLab, namespace: string): string | undefined {
  const maps = lab.list<ConfigMap>(`/api/v1/namespaces/${namespace}/configmaps`);
  return maps.find(({ metadata }) => metadata.name === NAME)?.data?.['ca.crt'];
}

test('every namespace gets kube-root-ca.crt, restored if edited or deleted', () => {
  const lab = new ControlLab('root ca').start();
  const wanted = encodeCertificate(authority);
  lab.startManager();
  lab.run(5);
  for (const namespace of ['default', 'kube-system', 'kube-public', 'kube-node-lease']) {
    expect(certificateIn(lab, namespace)).toBe(wanted);
  }
  lab.request('POST', '/api/v1/namespaces', { body: { metadata: { name: 'shop' } } });
  lab.run(1);
  expect(certificateIn(lab, 'shop')).toBe(wanted);

  const path = `/api/v1/namespaces/default/configmaps/${NAME}`;
  const contentType = 'application/merge-patch+json';
  lab.request('PATCH', path, { body: { data: { 'ca.crt': 'other', more: 'x' } }, contentType });
  lab.run(1);
  const reconciled = JSON.parse(lab.request('GET', path).body) as ConfigMap;
  expect(reconciled.data).toEqual({ 'ca.crt': wanted });
  lab.request('DELETE', path);
  lab.run(1);
  expect(certificateIn(lab, 'default')).toBe(wanted);

  lab.request('DELETE', '/api/v1/namespaces/shop');
  lab.run(20);
  expect(lab.request('GET', '/api/v1/namespaces/shop').status).toBe(404);
});

test('the controller manager exits if --root-ca-file doesn’t exist', () => {
  const lab = new ControlLab('root ca file').start();
  const path = '/pki/none.crt';
  const { log, process } = lab.startManager(lab.node, `--root-ca-file=${path}`);
  lab.run(5);
  expect(process.exit?.code).toBe(1);
  const why = `error parsing root-ca-file at ${path}: open ${path}: no such file or directory`;
  expect(log.text).toContain(`"Error building controllers" err="${why}"`);
});
