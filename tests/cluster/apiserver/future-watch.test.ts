import { expect, test } from 'vitest';
import type { ConfigMap } from '../../../labs/cluster/api/index.ts';
import { openWatch } from '../../../labs/cluster/client/rest/resource.ts';
import { RestClient } from '../../../labs/cluster/client/rest/rest.ts';
import { RestWatch } from '../../../labs/cluster/client/rest/watch.ts';
import { ApiLab } from './harness.ts';

const maps = '/api/v1/namespaces/default/configmaps';

/*
 * After an etcd restore, a client may hold a revision that was rolled back. Its watch is accepted,
 * but gets no events or bookmarks until the cluster reaches that revision again.
 */
test('a watch from a future resourceVersion sends nothing until it is reached', () => {
  const lab = new ApiLab('future').start();
  const create = (name: string): number => {
    const { body } = lab.request('POST', maps, { body: { metadata: { name } } });
    return Number((JSON.parse(body) as ConfigMap).metadata.resourceVersion);
  };
  const future = create('a') + 40;
  const received: string[] = [];
  lab.workstation.spawn({
    argv: ['client'],
    streams: [],
    program: function* (process) {
      const query = { resourceVersion: String(future), allowWatchBookmarks: 'true' };
      const client = new RestClient(process, lab.config('admin', lab.node));
      const watch = yield* openWatch<ConfigMap>(client, maps, { query });
      if (!(watch instanceof RestWatch)) return 1;
      for (;;) {
        const event = yield* watch.next();
        if (typeof event !== 'object') return 1;
        received.push(`${event.type} ${(event.object as ConfigMap).metadata.name ?? ''}`.trim());
      }
    },
  });
  lab.run(70);
  expect(received).toEqual([]);
  const names = Array.from({ length: 45 }, (_, at) => `b-${at}`);
  const late = names.filter((name) => create(name) > future);
  lab.run(1);
  expect(late.length).toBeGreaterThan(0);
  expect(late.length).toBeLessThan(names.length);
  expect(received).toEqual(late.map((name) => `ADDED ${name}`));
  lab.run(60);
  expect(received).toContain('BOOKMARK');
});
