import { expect, test } from 'vitest';
import {
  MergeError,
  applyStrategicMergePatch,
  type JsonFields,
} from '../../../labs/cluster/api/index.ts';

const pod = {
  metadata: { name: 'p', finalizers: ['a/x', 'b/x'], labels: { a: 'b', c: 'd' } },
  spec: {
    containers: [
      { name: 'one', image: 'i:1', ports: [{ containerPort: 80 }], args: ['-v'] },
      { name: 'two', image: 'i:1' },
    ],
    volumes: [{ name: 'v', emptyDir: {} }],
    tolerations: [{ key: 'k', operator: 'Exists' }],
  },
} satisfies JsonFields;

const patched = (patch: JsonFields): typeof pod => {
  const before = structuredClone(pod);
  const merged = applyStrategicMergePatch('Pod', pod, patch);
  expect(pod).toEqual(before);
  if (merged instanceof MergeError) throw merged;
  return merged as typeof pod;
};
const namesOf = (items: readonly { readonly name: string }[]): string =>
  items.map(({ name }) => name).join(' ');

test('merges list items by their merge key, and puts new items first', () => {
  const containers = [{ name: 'two', image: 'i:2' }, { name: 'new' }];
  const { spec } = patched({ spec: { containers } });
  expect(namesOf(spec.containers)).toBe('one two new');
  expect(spec.containers[0]).toBe(pod.spec.containers[0]);
  expect(spec.containers[1]).toEqual({ name: 'two', image: 'i:2' });
  expect(namesOf(patched({ spec: { containers: [{ name: 'new' }] } }).spec.containers)).toBe(
    'new one two',
  );
});

test('merges ports by port number, and replaces a list that has no merge key', () => {
  const ports = [{ containerPort: 81 }, { containerPort: 80, name: 'web' }];
  const { spec } = patched({
    spec: { containers: [{ name: 'one', ports, args: ['-q'] }], tolerations: [] },
  });
  expect(spec.containers[0]).toEqual({ ...pod.spec.containers[0], ports, args: ['-q'] });
  expect(spec.tolerations).toEqual([]);
});

test('applies the $patch, $retainKeys and list directives', () => {
  const gone = { name: 'one', $patch: 'delete' };
  expect(namesOf(patched({ spec: { containers: [gone] } }).spec.containers)).toBe('two');
  const only = [{ $patch: 'replace' }, { name: 'new' }];
  expect(namesOf(patched({ spec: { containers: only } }).spec.containers)).toBe('new');
  expect(patched({ metadata: { labels: { $patch: 'replace', e: 'f' } } }).metadata.labels).toEqual({
    e: 'f',
  });
  const { metadata } = patched({
    metadata: { finalizers: ['c/x'], '$deleteFromPrimitiveList/finalizers': ['a/x'] },
  });
  expect([...metadata.finalizers].sort()).toEqual(['b/x', 'c/x']);
  const order = [{ name: 'two' }, { name: 'one' }];
  const reordered = patched({ spec: { '$setElementOrder/containers': order } });
  expect(namesOf(reordered.spec.containers)).toBe('two one');
  const volume = { name: 'v', configMap: { name: 'm' }, $retainKeys: ['name', 'configMap'] };
  expect(patched({ spec: { volumes: [volume] } }).spec.volumes).toEqual([
    { name: 'v', configMap: { name: 'm' } },
  ]);
});

test.each([
  [
    { spec: { containers: [{ image: 'i:2' }] } },
    'map: map[image:i:2] does not contain declared merge key: name',
  ],
  [{ spec: { $patch: 'merge' } }, 'unknown patch type: merge in map: map[$patch:merge]'],
  [{ spec: { $retainKeys: ['a'], nodeName: 'n' } }, 'invalid patch format of retainKeys'],
] as const)('rejects the malformed patch %j', (patch, why) => {
  const merged = applyStrategicMergePatch('Pod', pod, patch as unknown as JsonFields);
  expect(merged).toBeInstanceOf(MergeError);
  expect((merged as MergeError).message).toBe(why);
});
