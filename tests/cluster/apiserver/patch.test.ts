import { beforeAll, expect, test } from 'vitest';
import type { ConfigMap, Status } from '../../../labs/cluster/api/index.ts';
import { ApiLab } from './harness.ts';

const maps = '/api/v1/namespaces/default/configmaps';
const types = {
  json: 'application/json-patch+json',
  merge: 'application/merge-patch+json',
  strategic: 'application/strategic-merge-patch+json',
};
let lab: ApiLab;

beforeAll(() => {
  lab = new ApiLab('patch', 3).start();
});

/** Reads an object from every API server, both from etcd and from the watch cache. */
function readFromAllServers(path: string): ConfigMap[] {
  lab.run(0.5);
  return lab.nodes.flatMap((node) =>
    [{}, { resourceVersion: '0' }].map(
      (query) => JSON.parse(lab.request('GET', path, { node, query }).body) as ConfigMap,
    ),
  );
}

test.each([
  ['json', [{ op: 'replace', path: '/data/a', value: '2' }]],
  ['json', [{ op: 'add', path: '/metadata/labels', value: { z: 'y' } }]],
  ['merge', { data: { a: '2', b: null } }],
  ['strategic', { data: { a: '2' }, metadata: { finalizers: null } }],
] as const)('every API server returns the result of a %s patch', (type, body) => {
  const path = `${maps}/${type}-${JSON.stringify(body).length}`;
  const data = { a: '1', b: '1' };
  lab.request('POST', maps, { body: { metadata: { name: path.split('/').at(-1) }, data } });
  lab.run(0.5);
  const answer = lab.request('PATCH', path, { body, contentType: types[type] });
  expect(answer.status).toBe(200);
  const patched = JSON.parse(answer.body) as ConfigMap;
  expect([patched.data?.['a'], patched.metadata.labels?.['z']]).toContain(
    JSON.stringify(body).includes('labels') ? 'y' : '2',
  );
  expect(readFromAllServers(path)).toEqual(Array.from({ length: 6 }, () => patched));
});

const notApplied = 'the server rejected our request due to an error in our request';

test.each([
  [
    'json',
    [
      { op: 'replace', path: '/data/a', value: '2' },
      { op: 'test', path: '/kind' },
    ],
    notApplied,
  ],
  [
    'json',
    [{ op: 'add', path: '/data', value: 5 }],
    /^ "" is invalid: patch: .*: json: cannot unmarshal number into Go struct field Conf/,
  ],
  ['json', { data: {} }, 'json: cannot unmarshal object into Go value of type jsonpatch.Patch'],
  ['merge', { data: ['a'] }, /: json: cannot unmarshal array into Go struct field ConfigMap\.data/],
  [
    'strategic',
    { data: ['a'] },
    ' "" is invalid: patch: Invalid value: "map[data:[a]]": cannot restore map from slice',
  ],
  [
    'merge',
    { metadata: { name: 'other' } },
    /metadata\.name: Invalid value: "other": field is imm/,
  ],
  ['merge', { metadata: { resourceVersion: '1' }, data: { a: '2' } }, /object has been modified/],
] as const)('a rejected %s patch changes nothing: %j', (type, body, why) => {
  const path = `${maps}/kept`;
  lab.request('POST', maps, { body: { metadata: { name: 'kept' }, data: { a: '1' } } });
  const before = readFromAllServers(path);
  const answer = lab.request('PATCH', path, { body, contentType: types[type] });
  const { code, message } = JSON.parse(answer.body) as Status;
  expect([400, 409, 422]).toContain(code);
  expect(message).toMatch(why);
  expect(readFromAllServers(path)).toEqual(before);
});
