import { beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import type { KubeObject } from '../../../labs/cluster/api/index.ts';
import { ControlLab } from './control-lab.ts';

const MAPS = '/api/v1/namespaces/default/configmaps';
let lab: ControlLab;

beforeAll(() => {
  lab = new ControlLab('garbage').start();
  lab.startManager();
  lab.run(5);
});

function referencesTo(owners: Record<string, string>): object[] {
  return Object.entries(owners).map(([name, uid]) => {
    return { apiVersion: 'v1', kind: 'ConfigMap', name, uid, blockOwnerDeletion: true };
  });
}

function patch(name: string, metadata: object): void {
  const contentType = 'application/merge-patch+json';
  lab.request('PATCH', `${MAPS}/${name}`, { body: { metadata }, contentType });
}

/** Creates ConfigMaps that each own the next. The last owns the first. */
function makeCycle(members: readonly string[]): void {
  const uids = members.map((name) => make(name));
  for (const [at, name] of members.entries()) {
    patch(name, { ownerReferences: referencesTo({ [members.at(at - 1)!]: uids.at(at - 1)! }) });
  }
  lab.run(1);
}

/** Creates a ConfigMap and returns its UID. `owners` maps each owner's name to its UID. */
function make(
  name: string,
  owners: Record<string, string> = {},
  finalizers: string[] = [],
): string {
  const body = { metadata: { name, ownerReferences: referencesTo(owners), finalizers } };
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
    patch('slow', { finalizers: null });
    lab.run(2);
    expect(names()).toEqual([]);
  });

  test('with Foreground doesn’t wait for a dependent that another owner keeps', () => {
    make('shared', { leaving: make('leaving'), staying: make('staying') });
    remove('leaving', 'Foreground');
    lab.run(2);
    expect(names()).toEqual(['shared', 'staying']);
    remove('staying');
    lab.run(2);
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

describe('foreground deletion in a cycle of owners', () => {
  test.each([['self'], ['a', 'b'], ['a', 'b', 'c', 'd']])('deletes them all: %#', (...members) => {
    makeCycle(members);
    remove(members[0], 'Foreground');
    lab.run(2);
    expect(names()).toEqual([]);
  });

  test('unblocks the last one’s owner, which then needn’t wait for its finalizer', () => {
    makeCycle(['a', 'b']);
    patch('b', { finalizers: ['example.com/hold'] });
    remove('a', 'Foreground');
    lab.run(2);
    expect(names()).toEqual(['b']);
    const held = lab.list(MAPS).find(({ metadata }) => metadata.name === 'b');
    expect(held!.metadata.ownerReferences).toMatchObject([{ blockOwnerDeletion: false }]);
    patch('b', { finalizers: null });
  });

  test('still waits for a dependent outside the cycle', () => {
    const self = make('self');
    patch('self', { ownerReferences: referencesTo({ self }) });
    make('slow', { self }, ['example.com/hold']);
    remove('self', 'Foreground');
    lab.run(2);
    expect(names()).toEqual(['self', 'slow']);
    patch('slow', { finalizers: null });
    lab.run(2);
    expect(names()).toEqual([]);
  });

  test('deletes them in a lab of an earlier generation too', () => {
    const { settings } = lab.kernel;
    onTestFinished(() => void (lab.kernel.settings = settings));
    const { unblocksOwners: _, ...earlier } = settings;
    lab.kernel.settings = earlier;
    makeCycle(['a', 'b', 'c']);
    remove('a', 'Foreground');
    lab.run(2);
    expect(names()).toEqual([]);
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
