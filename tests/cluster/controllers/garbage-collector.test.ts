import { beforeAll, describe, expect, test } from 'vitest';
import type { KubeObject } from '../../../labs/cluster/api/index.ts';
import { ControlLab } from './control-lab.ts';

const MAPS = '/api/v1/namespaces/default/configmaps';
let lab: ControlLab;

beforeAll(() => {
  lab = new ControlLab('garbage').start();
  lab.startManager();
  lab.run(5);
});

/** Creates a ConfigMap and returns its UID. `owners` maps each owner's name to its UID. */
function make(
  name: string,
  owners: Record<string, string> = {},
  finalizers: string[] = [],
): string {
  const ownerReferences = Object.entries(owners).map(([owner, uid]) => {
    const kind = { apiVersion: 'v1', kind: 'ConfigMap', name: owner, uid };
    return { ...kind, blockOwnerDeletion: true };
  });
  const body = { metadata: { name, ownerReferences, finalizers } };
  return (JSON.parse(lab.request('POST', MAPS, { body }).body) as KubeObject).metadata.uid!;
}

/** Lists the ConfigMap names, except kube-root-ca.crt, which every namespace has. */
function names(): string[] {
  const all = lab.list(MAPS).map(({ metadata }) => metadata.name!);
  return all.filter((name) => name !== 'kube-root-ca.crt');
}

function remove(name: string, propagationPolicy?: string): void {
  lab.request('DELETE', `${MAPS}/${name}`, { body: { kind: 'DeleteOptions', propagationPolicy } });
}

describe('a dependent', () => {
  test('is deleted after its owner, along with its own dependents', () => {
    const child = make('child', { parent: make('parent') });
    make('grandchild', { child });
    remove('parent');
    lab.run(2);
    expect(names()).toEqual([]);
  });

  test('stays while another owner exists, and loses only the stale reference', () => {
    make('shared', { one: make('one'), two: make('two') });
    remove('one');
    lab.run(2);
    expect(names()).toEqual(['shared', 'two']);
    const shared = lab.list(MAPS).find(({ metadata }) => metadata.name === 'shared');
    expect(shared!.metadata.ownerReferences?.map(({ name }) => name)).toEqual(['two']);
    remove('two');
    lab.run(2);
    expect(names()).toEqual([]);
  });

  test('is deleted immediately if its owner never existed', () => {
    make('lost', { nobody: 'no-such-uid' });
    lab.run(2);
    expect(names()).toEqual([]);
  });
});

describe('deleting an owner', () => {
  test('with Foreground waits for its dependents', () => {
    make('slow', { waiting: make('waiting') }, ['example.com/hold']);
    remove('waiting', 'Foreground');
    lab.run(5);
    expect(names()).toEqual(['slow', 'waiting']);
    const body = { metadata: { finalizers: null } };
    lab.request('PATCH', `${MAPS}/slow`, { body, contentType: 'application/merge-patch+json' });
    lab.run(2);
    expect(names()).toEqual([]);
  });

  test('with Orphan keeps its dependents', () => {
    make('kept', { gone: make('gone') });
    remove('gone', 'Orphan');
    lab.run(2);
    expect(names()).toEqual(['kept']);
    const [kept] = lab.list(MAPS).filter(({ metadata }) => metadata.name === 'kept');
    expect(kept!.metadata.ownerReferences).toBeUndefined();
    remove('kept');
  });
});

test('a pod on a deleted node is removed within 90 s', () => {
  const pods = '/api/v1/namespaces/default/pods';
  lab.startKubelet('worker-1');
  lab.run(2);
  lab.createPod('web', 'worker-1');
  lab.request('DELETE', '/api/v1/nodes/worker-1');
  lab.run(30);
  expect(lab.list(pods)).toHaveLength(1);
  lab.run(60);
  expect(lab.list(pods)).toHaveLength(0);
});
