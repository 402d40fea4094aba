import type { Program } from '../../labs/cluster/kernel/index.ts';
import { EtcdClient, Watch } from '../../labs/cluster/client/etcd/index.ts';
import type { Change } from './history.ts';

/**
 * Watches all keys from revision 1 and records the events. It never exits, and it may fall behind,
 * because a client that only receives can't tell that its member has disappeared.
 */
export function watcherProgram(endpoints: readonly string[], received: Change[]): Program {
  return function* (process) {
    const client = new EtcdClient(process, { endpoints });
    const watch = new Watch(client, { key: '\0', range_end: '\0', start_revision: 1 }, false);
    for (;;) {
      const response = yield* watch.receive();
      if ('error' in response) throw new Error(`the watch has ended: ${response.error}`);
      for (const { kv, type } of response.events) {
        if (type === 'PUT')
          received.push({ revision: kv.mod_revision, key: kv.key, value: kv.value });
      }
    }
  };
}
