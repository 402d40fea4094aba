import { beforeEach, describe, expect, test } from 'vitest';
import { eventKind, podKind, serviceKind, type Status } from '../../../labs/cluster/api/index.ts';
import type { Admission } from '../../../labs/cluster/apiserver/admission/index.ts';
import { storageLimit } from '../../../labs/cluster/apiserver/admission/storage-limit.ts';
import { ApiLab } from './harness.ts';

const apps = '/apis/apps/v1/namespaces/default';
const batch = '/apis/batch/v1/namespaces/default';
const configMaps = '/api/v1/namespaces/default/configmaps';

const labels = { app: 'web' };
const containers = [{ name: 'c', image: 'nginx' }];
const replicated = {
  selector: { matchLabels: labels },
  template: { metadata: { labels }, spec: { containers } },
};
const job = { template: { spec: { containers, restartPolicy: 'Never' } } };

let lab: ApiLab;

/** Returns the error message, or 'ok'. */
function send(
  method: 'POST' | 'PATCH',
  path: string,
  body: object,
  type = 'merge-patch+json',
): string | undefined {
  const headers = { 'content-type': `application/${method === 'POST' ? 'json' : type}` };
  const answer = JSON.parse(lab.request(method, path, { body, headers }).body) as Status;
  return answer.kind === 'Status' ? answer.message : 'ok';
}

const create = (path: string, name: string, spec: object): string | undefined =>
  send('POST', path, { metadata: { name }, spec });
const patch = (path: string, spec: object): string | undefined => send('PATCH', path, { spec });
const deploy = (name: string, replicas: number): string | undefined =>
  create(`${apps}/deployments`, name, { ...replicated, replicas });

describe('the lab’s size limits', () => {
  beforeEach(() => {
    lab = new ApiLab('lab-limits').start();
  });

  test('reject every way of asking for too many pods', () => {
    expect(deploy('big', 100_000)).toBe(
      'deployments.apps "big" is forbidden: too many pods:\n100,000 requested, ' +
        '25,000 more during a rollout\n(lab limit: 3,000 pods)',
    );
    expect(deploy('web', 2_400)).toBe('ok');
    const web = `${apps}/deployments/web`;
    const applied = {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: { name: 'web' },
      spec: { replicas: 2_401 },
    };
    const parallel = { ...job, parallelism: 601 };
    for (const answer of [
      patch(web, { replicas: 2_401 }),
      patch(`${web}/scale`, { replicas: 2_401 }),
      patch(web, { strategy: { rollingUpdate: { maxSurge: 601 } } }),
      send('PATCH', `${web}?fieldManager=test&force=true`, applied, 'apply-patch+yaml'),
      deploy('second', 500),
      create(`${apps}/replicasets`, 'web', { ...replicated, replicas: 601 }),
      create(`${batch}/jobs`, 'job', parallel),
      create(`${batch}/cronjobs`, 'cron', {
        schedule: '* * * * *',
        jobTemplate: { spec: parallel },
      }),
      create('/apis/autoscaling/v2/namespaces/default/horizontalpodautoscalers', 'web', {
        scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' },
        minReplicas: 3_001,
        maxReplicas: 4_000,
      }),
    ]) {
      expect(answer).toContain('(lab limit: 3,000 pods)');
    }
  });

  test('count each pod once, and only if it would run', () => {
    deploy('web', 2_400);
    const ownerReferences = [
      { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web', uid: 'u', controller: true },
    ];
    const owned = {
      metadata: { name: 'web-1', ownerReferences },
      spec: { ...replicated, replicas: 2_400 },
    };
    expect(send('POST', `${apps}/replicasets`, owned)).toBe('ok');
    expect(create(`${batch}/jobs`, 'few', { ...job, parallelism: 9_000, completions: 600 })).toBe(
      'ok',
    );
    expect(create(`${batch}/jobs`, 'later', { ...job, suspend: true })).toBe('ok');
    expect(patch(`${batch}/jobs/later`, { suspend: false })).toContain('3,000 in other workloads');
    expect(patch(`${apps}/deployments/web/scale`, { replicas: 2_399 })).toBe('ok');
    expect(patch(`${batch}/jobs/later`, { suspend: false })).toBe('ok');
  });

  test('still allow small updates when reached, and new objects after a delete', () => {
    const data = { value: 'x'.repeat(1_000_000) };
    const store = (name: string): string | undefined =>
      send('POST', configMaps, { metadata: { name }, data });
    for (let at = 0; at < 17; at++) expect(store(`c${at}`)).toBe('ok');
    expect(store('more')).toContain('(lab limit: 16 MiB)');
    expect(send('PATCH', `${configMaps}/c0`, { data: { more: 'x'.repeat(9_000) } })).toContain(
      '16 MiB',
    );
    expect(send('PATCH', `${configMaps}/c0`, { metadata: { labels } })).toBe('ok');
    lab.request('DELETE', `${configMaps}/c0`);
    expect(store('more')).toBe('ok');
  });
});

test.each([
  { kind: podKind, max: 3_000 },
  { kind: serviceKind, max: 500 },
  { kind: eventKind, max: 20_000 },
])('a lab holds at most $max $kind.plural', ({ kind, max }) => {
  const admit = (operation: string, count: number): unknown => {
    const admissionContext = { usageOf: () => ({ count, bytes: 0 }) };
    const object = { metadata: { name: 'one' } };
    const admission = {
      kind,
      operation,
      object,
      name: 'one',
      user: { groups: [] },
      admissionContext,
    };
    return storageLimit.admit(admission as unknown as Admission).next().value;
  };
  expect(admit('create', max - 1)).toBeUndefined();
  expect(admit('create', max)).toMatchObject({ code: 403 });
  expect(admit('update', max)).toBeUndefined();
});
