import { SECOND, sleep, type Program } from '../../labs/cluster/kernel/index.ts';
import { EtcdClient, Watch } from '../../labs/cluster/client/etcd/index.ts';
import type { Change } from './history.ts';

/**
 * Watches all keys from revision 1 and records the events. It never exits, and it may fall behind,
 * because a client that only receives can't tell that its member has disappeared.
 */
export function watcherProgram(endpoints: readonly string[], received: Change[]): Program {
  return function* (process) {
    const client = new EtcdClient(process, { endpoints });
    let revision = 0;
    const open = (): Watch =>
      new Watch(client, { key: '\0', range_end: '\0', start_revision: revision + 1 }, false);
    let watch = open();
    for (;;) {
      const response = yield* watch.receive();
      if ('error' in response) {
        // In etcd 3.6, a learner's refusal is final, so the client library doesn't try again.
        const isRefused = response.error.endsWith('rpc not supported for learner');
        if (!isRefused) throw new Error(`the watch has ended: ${response.error}`);
        yield* sleep(SECOND / 10);
        watch = open();
        continue;
      }
      for (const { kv, type } of response.events) {
        revision = kv.mod_revision;
        if (type === 'PUT')
          received.push({ revision: kv.mod_revision, key: kv.key, value: kv.value });
      }
    }
  };
}
