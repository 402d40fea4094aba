import { beforeAll, expect, test } from 'vitest';
import type { Pod, Status } from '../../../labs/cluster/api/index.ts';
import { ApiLab } from './harness.ts';

const classes = '/apis/scheduling.k8s.io/v1/priorityclasses';
const pods = '/api/v1/namespaces/default/pods';

let lab: ApiLab;
beforeAll(() => {
  lab = new ApiLab('priority').start();
});

function createPod(name: string, spec: object = {}): Pod & Status {
  const containers = [{ name: 'c', image: 'c' }];
  const body = { metadata: { name }, spec: { containers, ...spec } };
  return JSON.parse(lab.request('POST', pods, { body }).body) as Pod & Status;
}

function createClass(name: string, fields: object): string | undefined {
  const body = { metadata: { name }, ...fields };
  const answer = JSON.parse(lab.request('POST', classes, { body }).body) as Status;
  return answer.kind === 'Status' ? answer.message : undefined;
}

test('a pod gets its PriorityClass’s values, and keeps them if the class is deleted', () => {
  expect(createClass('idle', { value: -5, preemptionPolicy: 'Never' })).toBeUndefined();
  const pod = createPod('a', { priorityClassName: 'idle' });
  expect(pod.spec).toMatchObject({ priority: -5, preemptionPolicy: 'Never' });
  lab.request('DELETE', `${classes}/idle`);
  const labels = { metadata: { labels: { a: 'b' } } };
  const patch = { body: labels, contentType: 'application/merge-patch+json' };
  expect(lab.request('PATCH', `${pods}/a`, patch).status).toBe(200);
  expect(createPod('b', { priorityClassName: 'idle' }).message).toContain(
    'no PriorityClass with name idle was found',
  );
});

test('only one class can be the global default, which applies to pods without a class', () => {
  expect(createPod('before').spec).toMatchObject({ priority: 0 });
  expect(createClass('usual', { value: 10, globalDefault: true })).toBeUndefined();
  expect(createClass('more', { value: 20, globalDefault: true })).toContain(
    'PriorityClass usual is already marked as default. Only one default can exist',
  );
  expect(createPod('after').spec).toMatchObject({ priority: 10, priorityClassName: 'usual' });
  expect(createPod('own', { priority: 7 }).message).toContain(
    'the integer value of priority (7) must not be provided in pod spec; ' +
      'priority admission controller computed 10 from the given PriorityClass name',
  );
});

test('rejects reserved names and values, and an unknown preemptionPolicy', () => {
  const reserved = "priority class names with 'system-' prefix are reserved for system use only";
  expect(createClass('system-mine', { value: 1 })).toContain(
    `${reserved}. error: system-mine is not a known system priority class`,
  );
  expect(createClass('big', { value: 1_000_000_001 })).toContain(
    'maximum allowed value of a user defined priority is 1000000000',
  );
  expect(createClass('odd', { value: 1, preemptionPolicy: 'Maybe' })).toContain('"Maybe"');
});
