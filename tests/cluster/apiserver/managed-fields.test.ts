import { beforeAll, expect, test } from 'vitest';
import type { ConfigMap, ManagedFieldsEntry, Pod } from '../../../labs/cluster/api/index.ts';
import { ApiLab } from './harness.ts';

let lab: ApiLab;

beforeAll(() => {
  lab = new ApiLab('managed-fields').start();
});

const maps = '/api/v1/namespaces/default/configmaps';

function read<T = ConfigMap>(path: string): T {
  return JSON.parse(lab.request('GET', path).body) as T;
}

/** Returns the managed fields by manager, e.g. `{ 'kubectl Apply': { 'f:data': … } }`. */
function managers(path: string): Record<string, ManagedFieldsEntry['fieldsV1']> {
  const { metadata } = read(path);
  return Object.fromEntries(
    (metadata.managedFields ?? []).map(({ fieldsV1, manager, operation, subresource = '' }) => [
      [manager, operation, subresource].join(' ').trim(),
      fieldsV1,
    ]),
  );
}

function apply(name: string, fieldManager: string, fields: object, force?: string) {
  const object = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name }, ...fields };
  const answer = lab.request('PATCH', `${maps}/${name}`, {
    body: object,
    contentType: 'application/apply-patch+yaml',
    query: { fieldManager, ...(force !== undefined && { force }) },
  });
  return {
    status: answer.status,
    said: JSON.parse(answer.body) as ConfigMap & { readonly message?: string },
  };
}

test('creates and patches record which manager set each field', () => {
  const query = { fieldManager: 'one' };
  const body = { metadata: { name: 'u', labels: { l: 'm' } }, data: { a: 'b' } };
  lab.request('POST', maps, { body, query });
  const data = { '.': {}, 'f:a': {} };
  const labels = { '.': {}, 'f:l': {} };
  expect(managers(`${maps}/u`)).toEqual({
    'one Update': { 'f:data': data, 'f:metadata': { 'f:labels': labels } },
  });
  const contentType = 'application/merge-patch+json';
  const patch = (fieldManager: string, change: object) =>
    lab.request('PATCH', `${maps}/u`, { body: change, contentType, query: { fieldManager } });
  patch('two', { data: { a: 'c', d: 'e' }, metadata: { labels: null } });
  expect(managers(`${maps}/u`)).toEqual({
    'one Update': { 'f:data': {} },
    'two Update': { 'f:data': { 'f:a': {}, 'f:d': {} } },
  });
  const version = read(`${maps}/u`).metadata.resourceVersion;
  patch('three', { data: { a: 'c' } });
  expect(read(`${maps}/u`).metadata.resourceVersion).toBe(version);
});

test('a pod’s managed fields are keyed by container name and port', () => {
  const container = { name: 'c', image: 'nginx:1.27', ports: [{ containerPort: 80 }] };
  const body = { metadata: { name: 'p' }, spec: { containers: [container] } };
  const path = '/api/v1/namespaces/default/pods';
  lab.request('POST', path, { body, query: { fieldManager: 'm' } });
  const [entry] = read<Pod>(`${path}/p`).metadata.managedFields ?? [];
  const { 'f:spec': spec } = entry!.fieldsV1;
  expect(spec!['f:containers']).toMatchObject({
    'k:{"name":"c"}': {
      '.': {},
      'f:image': {},
      'f:ports': { '.': {}, 'k:{"containerPort":80,"protocol":"TCP"}': { '.': {} } },
    },
  });
  expect(spec!['f:containers']).not.toHaveProperty(['.']);
});

test('server-side apply creates, updates, and removes fields no longer applied', () => {
  expect(apply('a', 'one', { data: { a: 'b', c: 'd' } }).status).toBe(201);
  lab.request('PATCH', `${maps}/a`, {
    body: { data: { other: 'x' } },
    contentType: 'application/merge-patch+json',
  });
  const { said, status } = apply('a', 'one', { data: { a: 'e' } });
  expect(status).toBe(200);
  expect(said.data).toEqual({ a: 'e', other: 'x' });
  const version = said.metadata.resourceVersion;
  expect(apply('a', 'one', { data: { a: 'e' } }).said.metadata.resourceVersion).toBe(version);
});

test('changing another manager’s field needs force; an equal value is shared', () => {
  apply('c', 'one', { data: { a: 'b', c: 'd' } });
  expect(apply('c', 'two', { data: { a: 'b' } }).status).toBe(200);
  const refused = apply('c', 'three', { data: { a: 'x' } });
  expect(refused).toMatchObject({
    status: 409,
    said: {
      reason: 'Conflict',
      message:
        'Apply failed with 2 conflicts: conflicts with "one":\n- .data.a\n' +
        'conflicts with "two":\n- .data.a',
      details: { causes: [{ reason: 'FieldManagerConflict', field: '.data.a' }, {}] },
    },
  });
  expect(apply('c', 'two', { data: { c: 'x' } }).said.message).toBe(
    'Apply failed with 1 conflict: conflict with "one": .data.c',
  );
  expect(apply('c', 'three', { data: { a: 'x' } }, 'true').said.data).toEqual({ a: 'x', c: 'd' });
  expect(managers(`${maps}/c`)).toEqual({
    'one Apply': { 'f:data': { 'f:c': {} } },
    'three Apply': { 'f:data': { 'f:a': {} } },
  });
});

test.each([
  [
    { dta: {} },
    422,
    /typed patch object \(default\/w; \/v1, Kind=ConfigMap\): \.dta: field not decl/,
  ],
  [{ kind: 'Pod' }, 400, /^Incorrect version specified in apply patch/],
  [{ metadata: { name: 'w', managedFields: [] } }, 400, 'metadata.managedFields must be nil'],
  [{ metadata: { name: 'other' } }, 400, /does not match the name on the URL \(w\)/],
] as const)('server-side apply rejects the fields %j', (fields, status, why) => {
  const refused = apply('w', 'one', fields);
  expect(refused.status).toBe(status);
  expect(refused.said.message).toMatch(why);
  expect(lab.request('GET', `${maps}/w`).status).toBe(404);
});
