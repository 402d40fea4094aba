import { describe, expect, it } from 'vitest';
import { encodeBase64, type Container } from '../../../labs/cluster/api/index.ts';
import type { ApiObjects } from '../../../labs/cluster/kubelet/api-objects.ts';
import { environmentOf } from '../../../labs/cluster/kubelet/environment.ts';
import { pod } from '../controllers/objects.ts';

const TIMEOUT = 'failed to sync configmap cache: timed out waiting for the condition';
const stored: Readonly<Record<string, object | string>> = {
  'configmap default/app': { data: { A: 'plain', EMPTY: '' } },
  'configmap default/slow': TIMEOUT,
  'secret default/dollars': { data: { A: encodeBase64('pa$$word $(HOST)') } },
  'configmap default/dollars': { data: { A: 'pa$$word $(HOST)' } },
  'secret default/app': { data: { A: encodeBase64('hidden') } },
};

/** The container's variables, or the kubelet's error. */
function resolve(own: Partial<Container>, services: Record<string, string> = {}): unknown {
  const objects = {
    *get(kind: string, namespace: string, name: string) {
      return stored[`${kind} ${namespace}/${name}`] ?? `${kind} "${name}" not found`;
    },
  } as unknown as ApiObjects;
  return environmentOf(objects, pod('web'), { name: 'c', image: 'nginx', ...own }, services).next()
    .value;
}

describe("a container's environment", () => {
  it.each([
    ['configMapKeyRef', 'app', 'A', undefined, { V: 'plain' }],
    ['configMapKeyRef', 'app', 'A', true, { V: 'plain' }],
    ['configMapKeyRef', 'app', 'EMPTY', undefined, { V: '' }],
    ['configMapKeyRef', 'app', 'B', undefined, "couldn't find key B in ConfigMap default/app"],
    ['configMapKeyRef', 'app', 'B', true, {}],
    ['configMapKeyRef', 'gone', 'A', undefined, 'configmap "gone" not found'],
    ['configMapKeyRef', 'gone', 'A', true, {}],
    ['configMapKeyRef', 'slow', 'A', true, TIMEOUT],
    ['secretKeyRef', 'app', 'A', undefined, { V: 'hidden' }],
    ['secretKeyRef', 'app', 'B', undefined, "couldn't find key B in Secret default/app"],
    ['secretKeyRef', 'app', 'B', true, {}],
    ['secretKeyRef', 'gone', 'A', undefined, 'secret "gone" not found'],
    ['secretKeyRef', 'gone', 'A', true, {}],
  ])(
    'resolves a %s (name %s, key %s, optional %s) to %j',
    (source, name, key, optional, expected) => {
      const valueFrom = { [source]: { name, key, optional } };
      expect(resolve({ env: [{ name: 'V', valueFrom }] })).toStrictEqual(expected);
    },
  );

  it.each([
    ['configMapRef', 'app', undefined, { X_A: 'plain', X_EMPTY: '' }],
    ['configMapRef', 'gone', undefined, 'configmap "gone" not found'],
    ['configMapRef', 'gone', true, {}],
    ['configMapRef', 'slow', true, TIMEOUT],
    ['secretRef', 'app', undefined, { X_A: 'hidden' }],
    ['secretRef', 'gone', undefined, 'secret "gone" not found'],
    ['secretRef', 'gone', true, {}],
  ])(
    'resolves an envFrom %s with a prefix (name %s, optional %s) to %j',
    (source, name, optional, expected) => {
      const envFrom = [{ prefix: 'X_', [source]: { name, optional } }];
      expect(resolve({ envFrom })).toStrictEqual(expected);
    },
  );

  it.each(['secretKeyRef', 'configMapKeyRef'])('never expands a value from a %s', (source) => {
    const env = [
      { name: 'V', valueFrom: { [source]: { name: 'dollars', key: 'A' } } },
      { name: 'COPY', value: '$(V)' },
    ];
    const text = 'pa$$word $(HOST)';
    expect(resolve({ env }, { HOST: 'x' })).toMatchObject({ V: text, COPY: text });
  });

  it.each([
    [[], '10.96.0.1'],
    [[{ name: 'KUBERNETES_SERVICE_HOST', value: 'own' }], 'own'],
  ])('expands a Service variable that follows the entries %j to %s', (before, host) => {
    const env = [...before, { name: 'V', value: '$(KUBERNETES_SERVICE_HOST)' }];
    expect(resolve({ env }, { KUBERNETES_SERVICE_HOST: '10.96.0.1' })).toStrictEqual({
      KUBERNETES_SERVICE_HOST: host,
      V: host,
    });
  });

  it('takes a repeated name from the last envFrom source, unless env sets it', () => {
    const envFrom = [{ configMapRef: { name: 'app' } }, { secretRef: { name: 'app' } }];
    expect(resolve({ envFrom })).toMatchObject({ A: 'hidden' });
    expect(resolve({ envFrom, env: [{ name: 'A', value: 'own' }] })).toMatchObject({ A: 'own' });
  });

  it.each([
    ['$(BEFORE)', '1'],
    ['$(A)', 'plain'],
    ['$(AFTER)', '$(AFTER)'],
    ['$$(BEFORE)', '$(BEFORE)'],
    ['$BEFORE', '$BEFORE'],
  ])('expands %s to %s', (value, expected) => {
    const env = [
      { name: 'BEFORE', value: '1' },
      { name: 'V', value },
      { name: 'AFTER', value: '2' },
    ];
    const envFrom = [{ configMapRef: { name: 'app' } }];
    expect(resolve({ env, envFrom })).toMatchObject({ V: expected });
  });
});
