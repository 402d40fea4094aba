import { expect, it } from 'vitest';
import type { Input } from '../../../../labs/host/protocol/protocol.ts';
import { findSecrets } from '../../../../src/lab/sharing/find-secrets.ts';

const machine = 'workstation';
const saved = (text: string): Input => ({ type: 'write-file', machine, path: '/a', text });
const typed = (text: string): Input => ({ type: 'type', terminal: machine, text });
const find = (...inputs: Input[]): string[] =>
  findSecrets(inputs.map((input) => ({ atUs: 0, input })));

it.each([
  'kind: ConfigMap\n---\ndata:\n  a: Yg==\nkind: Secret\n',
  '{"kind":"List","items":[{"kind":"Secret","stringData":{"a":"b"}}]}',
  'kubectl -n shop create secret generic db --from-literal=a=b\n',
])('finds a Secret in the file %j, even after it’s overwritten', (text) => {
  expect(find(saved(text), saved(''))).toEqual(['The file `/a`']);
});

it.each([
  'kubectl create secret generic db --from-literal=a=b\r',
  'k create -n shop secret generic db --from-literal=a=b\x03',
  'kubectl create secrx\x7fet generic db --from-literal=a=b\r',
  'kubectl apply -f - <<EOF\rkind: Secret\rstringData: {a: b}\rEOF\r',
])('finds a Secret in the keys %j', (text) => {
  expect(find(...[...text].map(typed))).toEqual(['A command that you typed on workstation']);
});

it('ignores references to Secrets, and Secrets without values', () => {
  const files = [
    'kind: Gateway\nspec:\n  certificateRefs:\n  - kind: Secret\n---\nkind: ConfigMap\ndata: {}',
    'kind: Secret\nmetadata:\n  name: empty\n',
    'kind: SecretStore\ndata: {}',
    '# The operator needs to create secrets.',
  ];
  expect(find(...files.map(saved), typed('kubectl get secret db\r'))).toEqual([]);
});
