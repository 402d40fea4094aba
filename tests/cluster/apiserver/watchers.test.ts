import { expect, test } from 'vitest';
import type { KubeObject } from '../../../labs/cluster/api/index.ts';
import { Watchers, type Watcher } from '../../../labs/cluster/apiserver/watch/watchers.ts';

const pod = (nodeName?: string): KubeObject => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'web' },
  spec: { ...(nodeName !== undefined && { nodeName }) },
});

/** Returns the watchers notified of a pod change, in order. `gone` is removed beforehand. */
function notifiedWatchers(object: KubeObject, previous?: KubeObject, gone?: string): string[] {
  const notifiedNames: string[] = [];
  const watchers = new Watchers();
  const add = (name: string, node?: string): Watcher => {
    const watcher = { node, take: () => notifiedNames.push(name), end: () => undefined };
    watchers.add(watcher);
    return watcher;
  };
  const all = {
    a: add('kubelet a', 'a'),
    controller: add('controller'),
    b: add('kubelet b', 'b'),
    waiting: add('waiting', ''),
  };
  if (gone !== undefined) watchers.delete(all[gone as keyof typeof all]);
  watchers.notify({ type: 'MODIFIED', key: '/web', revision: 2, object, previous });
  return notifiedNames;
}

test('a kubelet gets only its own pods, and watchers are notified oldest first', () => {
  expect(notifiedWatchers(pod('a'), pod('a'))).toEqual(['kubelet a', 'controller']);
  expect(notifiedWatchers(pod('b'), pod('b'))).toEqual(['controller', 'kubelet b']);
  expect(notifiedWatchers(pod('c'))).toEqual(['controller']);
});

test('binding a pod notifies the watchers of unscheduled pods', () => {
  expect(notifiedWatchers(pod('b'), pod())).toEqual(['controller', 'kubelet b', 'waiting']);
});

test('a removed watcher gets no more events', () => {
  expect(notifiedWatchers(pod('a'), pod('a'), 'a')).toEqual(['controller']);
});
