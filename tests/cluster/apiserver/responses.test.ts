import { beforeAll, describe, expect, it } from 'vitest';
import type { ConfigMap, KubeObject, Status } from '../../../labs/cluster/api/index.ts';
import { ApiLab } from './harness.ts';

const maps = '/api/v1/namespaces/default/configmaps';
const pods = '/api/v1/namespaces/default/pods';
let lab: ApiLab;

beforeAll(() => {
  lab = new ApiLab('texts').start();
});

/** Sends a request and formats the returned Status as `code reason: message`. */
function statusLine(...args: Parameters<ApiLab['request']>): string {
  const response = lab.request(...args);
  const { code, message, reason } = JSON.parse(response.body) as Status;
  expect(response.status).toBe(code);
  return `${code} ${reason}: ${message}`;
}

describe('the API server', () => {
  it('returns 404 for a missing object, path or namespace', () => {
    expect(statusLine('GET', `${pods}/nosuch`)).toBe('404 NotFound: pods "nosuch" not found');
    expect(statusLine('GET', '/nosuch')).toBe(
      '404 NotFound: the server could not find the requested resource',
    );
    const body = { metadata: { name: 'x' } };
    expect(statusLine('POST', '/api/v1/namespaces/nosuch/configmaps', { body })).toBe(
      '404 NotFound: namespaces "nosuch" not found',
    );
    const list = JSON.parse(lab.request('GET', '/api/v1/namespaces/nosuch/pods').body) as object;
    expect(list).toMatchObject({ kind: 'PodList', apiVersion: 'v1', items: [] });
  });

  it('rejects malformed, unsupported and oversized requests', () => {
    expect(statusLine('POST', maps, { body: '{"kind":' })).toBe(
      '400 BadRequest: the object provided is unrecognized (must be of type ConfigMap): ' +
        `couldn't get version/kind; json parse error: unexpected end of JSON input ({"kind":)`,
    );
    expect(statusLine('POST', maps, { body: 'hi', contentType: 'text/plain' })).toBe(
      '415 UnsupportedMediaType: the body of the request was in an unknown format - accepted ' +
        'media types include: application/json, application/yaml, ' +
        'application/vnd.kubernetes.protobuf',
    );
    const body = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'x' } };
    expect(statusLine('POST', maps, { body })).toBe(
      '400 BadRequest: Pod in version "v1" cannot be handled as a ConfigMap: converting (v1.Pod) ' +
        'to (core.ConfigMap): unknown conversion',
    );
    expect(
      statusLine('PATCH', maps, { body: {}, contentType: 'application/merge-patch+json' }),
    ).toBe('405 MethodNotAllowed: the server does not allow this method on the requested resource');
    expect(statusLine('POST', maps, { body: ' '.repeat(3_145_729) })).toBe(
      '413 RequestEntityTooLarge: Request entity too large: limit is 3145728',
    );
  });

  it('returns 409 for a duplicate name or a stale resourceVersion', () => {
    const create = { body: { metadata: { name: 'late' } } };
    const first = JSON.parse(lab.request('POST', maps, create).body) as KubeObject;
    expect(statusLine('POST', maps, create)).toBe(
      '409 AlreadyExists: configmaps "late" already exists',
    );
    const labels = { z: '1' };
    lab.request('PATCH', `${maps}/late`, {
      body: { metadata: { labels } },
      contentType: 'application/merge-patch+json',
    });
    expect(statusLine('PUT', `${maps}/late`, { body: first })).toBe(
      '409 Conflict: Operation cannot be fulfilled on configmaps "late": the object has been ' +
        'modified; please apply your changes to the latest version and try again',
    );
    const preconditions = { resourceVersion: '1' };
    expect(statusLine('DELETE', `${maps}/late`, { body: { preconditions } })).toMatch(
      /^409 Conflict: Operation cannot be fulfilled on configmaps "late": Precondition failed: /,
    );
  });

  it('returns 409 for the name of an object that is being deleted', () => {
    const create = { body: { metadata: { name: 'held', finalizers: ['example.com/hold'] } } };
    const publicMaps = '/api/v1/namespaces/kube-public/configmaps';
    lab.request('POST', publicMaps, create);
    lab.request('DELETE', `${publicMaps}/held`);
    expect(statusLine('POST', publicMaps, create)).toBe(
      '409 AlreadyExists: object is being deleted: configmaps "held" already exists',
    );
  });

  it('returns 403 to users without permission', () => {
    expect(statusLine('GET', pods, { user: 'alice' })).toBe(
      '403 Forbidden: pods is forbidden: User "alice" cannot list resource "pods" in API group ' +
        '"" in the namespace "default"',
    );
    expect(statusLine('GET', '/api/v1/nodes', { user: 'alice' })).toBe(
      '403 Forbidden: nodes is forbidden: User "alice" cannot list resource "nodes" in API group ' +
        '"" at the cluster scope',
    );
    expect(statusLine('GET', '/api/v1/pods', { user: 'nobody' })).toBe(
      '403 Forbidden: pods is forbidden: User "system:anonymous" cannot list resource "pods" in ' +
        'API group "" at the cluster scope',
    );
    expect(lab.request('GET', '/healthz', { user: 'nobody' }).body).toBe('ok');
  });

  it('forbids a kubelet to create another node’s Node object', () => {
    const node = { metadata: { name: 'cp-2' } };
    expect(statusLine('POST', '/api/v1/nodes', { user: 'kubelet', body: node })).toBe(
      '403 Forbidden: nodes "cp-2" is forbidden: node "cp-1" is not allowed to modify node "cp-2"',
    );
    const own = { metadata: { name: 'cp-1' } };
    expect(lab.request('POST', '/api/v1/nodes', { user: 'kubelet', body: own }).status).toBe(201);
  });

  it('returns 422 for an invalid object', () => {
    const spec = { containers: [{ name: 'c' }] };
    const noImage = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'ni' }, spec };
    expect(statusLine('POST', pods, { body: noImage })).toBe(
      '422 Invalid: Pod "ni" is invalid: spec.containers[0].image: Required value',
    );
  });

  it('rejects fields of the wrong type, and unknown fields in strict mode', () => {
    const refuse = (spec: unknown, query = {}): string => {
      return statusLine('POST', pods, { body: { metadata: { name: 'odd' }, spec }, query });
    };
    const head = '400 BadRequest: Pod in version "v1" cannot be handled as a Pod: ';
    const cannot = (what: string, field: string): string =>
      `${head}json: cannot unmarshal ${what} into Go struct field ${field}`;
    expect(refuse({ containers: { name: 'a' } })).toBe(
      cannot('object', 'PodSpec.spec.containers of type []v1.Container'),
    );
    expect(refuse({ containers: [{ ports: 80 }] })).toBe(
      cannot('number', 'Container.spec.containers.ports of type []v1.ContainerPort'),
    );
    expect(refuse({ terminationGracePeriodSeconds: 1.5 })).toBe(
      cannot('number 1.5', 'PodSpec.spec.terminationGracePeriodSeconds of type int64'),
    );
    expect(refuse({ restartPolicy: 1 })).toBe(
      cannot('number', 'PodSpec.spec.restartPolicy of type v1.RestartPolicy'),
    );
    expect(refuse({ containers: [{ imgae: 'x' }] }, { fieldValidation: 'Strict' })).toBe(
      `${head}strict decoding error: unknown field "spec.containers[0].imgae"`,
    );
    expect(refuse(null)).toBe('422 Invalid: Pod "odd" is invalid: spec.containers: Required value');
  });

  it('accepts null values', () => {
    const body = { metadata: { name: 'nulls', labels: null }, data: null, binaryData: null };
    const { data, metadata } = JSON.parse(lab.request('POST', maps, { body }).body) as ConfigMap;
    expect([data, metadata.name, metadata.labels]).toEqual([undefined, 'nulls', undefined]);
    const item = { metadata: { name: 'null-item' }, data: { a: null } };
    expect(JSON.parse(lab.request('POST', maps, { body: item }).body)).toMatchObject({
      data: { a: '' },
    });
    for (const name of ['nulls', 'null-item']) lab.request('DELETE', `${maps}/${name}`);
  });
});

describe('lists', () => {
  it('are paginated', () => {
    for (let at = 1; at <= 7; at++) {
      lab.request('POST', maps, { body: { metadata: { name: `page-${at}`, labels: { p: '' } } } });
    }
    const page = (query: Record<string, string>) =>
      JSON.parse(lab.request('GET', maps, { query: { limit: '3', ...query } }).body) as {
        metadata: { continue?: string; remainingItemCount?: number };
        items: KubeObject[];
      };
    const names: string[] = [];
    const remaining: (number | undefined)[] = [];
    let token: string | undefined = '';
    while (token !== undefined) {
      const { metadata, items } = page(token === '' ? {} : { continue: token });
      names.push(...items.map((item) => item.metadata.name ?? ''));
      remaining.push(metadata.remainingItemCount);
      token = metadata.continue;
    }
    expect(names).toEqual(['late', ...[1, 2, 3, 4, 5, 6, 7].map((at) => `page-${at}`)]);
    expect(remaining).toEqual([5, 2, undefined]);
  });

  it('serve an exact old resourceVersion, and time out on a future one', () => {
    const exact = { resourceVersion: '2', resourceVersionMatch: 'Exact', limit: '1' };
    expect(JSON.parse(lab.request('GET', maps, { query: exact }).body)).toEqual({
      kind: 'ConfigMapList',
      apiVersion: 'v1',
      metadata: { resourceVersion: '2' },
      items: [],
    });
    const { result, seconds } = lab.as('admin', (client) =>
      client.request('GET', maps, { query: { resourceVersion: '99999999' }, timeoutUs: 3_500_000 }),
    );
    expect(seconds).toBeCloseTo(3, 1);
    const { message } = JSON.parse('body' in result ? result.body : '{}') as Status;
    expect(message).toMatch(/^Too large resource version: 99999999, current: \d+$/);
  });

  it('are returned as Tables when kubectl asks for that', () => {
    const accept = 'application/json;as=Table;v=v1;g=meta.k8s.io,application/json';
    const nodes = JSON.parse(lab.request('GET', '/api/v1/nodes', { accept }).body) as {
      columnDefinitions: { name: string }[];
      rows: { cells: unknown[] }[];
    };
    expect(nodes.columnDefinitions.map(({ name }) => name).slice(0, 5)).toEqual([
      'Name',
      'Status',
      'Roles',
      'Age',
      'Version',
    ]);
    expect(nodes.rows[0]?.cells.slice(0, 3)).toEqual(['cp-1', 'Unknown', '<none>']);
  });
});

describe('watches', () => {
  it('send 410 Expired for a resourceVersion that is too old', () => {
    lab.node.apiserver!.signal('SIGKILL');
    lab.startApiserver();
    lab.runUntil(() => lab.view(lab.node)?.isReady === true);
    const query = { watch: '1', resourceVersion: '1', timeoutSeconds: '2' };
    const { status, body } = lab.request('GET', maps, { query });
    expect(status).toBe(200);
    expect(body.replace(/\(\d+\)/, '(448)')).toBe(
      '{"type":"ERROR","object":{"kind":"Status","apiVersion":"v1","metadata":{},' +
        '"status":"Failure","message":"too old resource version: 1 (448)","reason":"Expired",' +
        '"code":410}}\n',
    );
  });
});

describe('deletion and status updates', () => {
  it('a pod is deleted gracefully, and a namespace waits for its controller', () => {
    const spec = { containers: [{ name: 'c', image: 'a' }], nodeName: 'cp-1' };
    lab.request('POST', pods, { body: { metadata: { name: 'p' }, spec } });
    lab.request('DELETE', `${pods}/p`);
    const going = JSON.parse(lab.request('GET', `${pods}/p`).body) as KubeObject;
    expect(going.metadata.deletionGracePeriodSeconds).toBe(30);
    lab.request('DELETE', `${pods}/p`, { body: { gracePeriodSeconds: 0 } });
    expect(lab.request('GET', `${pods}/p`).status).toBe(404);
    lab.request('POST', '/api/v1/namespaces', { body: { metadata: { name: 'nsx' } } });
    lab.request('DELETE', '/api/v1/namespaces/nsx');
    const nsx = JSON.parse(lab.request('GET', '/api/v1/namespaces/nsx').body) as KubeObject;
    expect(nsx.status).toEqual({ phase: 'Terminating' });
    expect(statusLine('DELETE', '/api/v1/namespaces/kube-system')).toBe(
      '403 Forbidden: namespaces "kube-system" is forbidden: this namespace may not be deleted',
    );
  });

  it('DeleteOptions are validated, and dryRun deletes nothing', () => {
    const create = (): number =>
      lab.request('POST', maps, { body: { metadata: { name: 'kept' } } }).status;
    expect(create()).toBe(201);
    const path = `${maps}/kept`;
    expect(lab.request('DELETE', path, { body: { dryRun: ['All'] } }).status).toBe(200);
    expect(lab.request('DELETE', path, { query: { dryRun: 'All' } }).status).toBe(200);
    expect(lab.request('DELETE', maps, { body: { dryRun: ['All'] } }).status).toBe(200);
    const of = '422 Invalid: DeleteOptions.meta.k8s.io "" is invalid: ';
    expect(statusLine('DELETE', path, { body: { dryRun: ['Yes'] } })).toBe(
      `${of}dryRun: Unsupported value: "Yes": supported values: "All"`,
    );
    expect(statusLine('DELETE', path, { body: { propagationPolicy: 'Up' } })).toContain(
      `${of}propagationPolicy: Unsupported value: "Up": supported values: "Foreground"`,
    );
    expect(statusLine('DELETE', path, { body: { preconditions: { uid: 'u' } } })).toContain(
      '409 Conflict',
    );
    expect(statusLine('DELETE', path, { body: { gracePeriodSeconds: 'soon' } })).toBe(
      '400 BadRequest: json: cannot unmarshal string into Go struct field ' +
        'DeleteOptions.gracePeriodSeconds of type int64',
    );
    expect(statusLine('PUT', path, { body: {}, query: { dryRun: 'true' } })).toContain(
      'UpdateOptions',
    );
    expect(create()).toBe(409);
    // No garbage collector is running, so the orphan finalizer stays.
    expect(lab.request('DELETE', path, { body: { propagationPolicy: 'Orphan' } }).body).toContain(
      '"finalizers":["orphan"]',
    );
    expect(create()).toBe(409);
    const removeFinalizers = [{ op: 'remove', path: '/metadata/finalizers' }];
    const headers = { 'content-type': 'application/json-patch+json' };
    expect(lab.request('PATCH', path, { body: removeFinalizers, headers }).status).toBe(200);
    expect(create()).toBe(201);
  });

  it('status can be changed only through its subresource', () => {
    const status = { conditions: [{ type: 'Ready', status: 'True' }] };
    const contentType = 'application/strategic-merge-patch+json';
    const patch = (path: string, body: object): KubeObject =>
      JSON.parse(lab.request('PATCH', path, { body, contentType }).body) as KubeObject;
    const node = '/api/v1/nodes/cp-1';
    expect(patch(node, { status })).not.toHaveProperty('status.conditions');
    expect(patch(`${node}/status`, { status })).toHaveProperty('status.conditions');
    const pressure = { conditions: [{ type: 'DiskPressure', status: 'False' }] };
    const merged = patch(`${node}/status`, { status: pressure }).status as typeof status;
    // Items from the patch come first, as in the real API server.
    expect(merged.conditions.map(({ type }) => type)).toEqual(['DiskPressure', 'Ready']);
  });
});
