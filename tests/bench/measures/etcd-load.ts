import { EtcdClient, Watch } from '../../../labs/cluster/client/etcd/index.ts';
import type { Program } from '../../../labs/cluster/kernel/index.ts';
import { Store } from '../../../labs/cluster/etcd/mvcc/index.ts';
import { TestCluster } from '../../cluster/etcd/harness.ts';
import { costOf, perSecond, type Cost } from './cost.ts';
import { heapUsed } from './heap.ts';

const WATCHERS = 1_000;
const WRITES = 100;
const KEYS = 100_000;

/**
 * Watch events delivered per real second, with one member, 1,000 watches on one key and 100 writes.
 */
export function watchFanOut(): Cost {
  const cluster = new TestCluster('fan-out', new Map(), 'hosts');
  cluster.start();
  cluster.runFor(3);
  const endpoints = ['http://10.0.0.11:2379'];
  let arrived = 0;
  const watchers: Program = function* (process) {
    const client = new EtcdClient(process, { endpoints });
    for (let at = 1; at < WATCHERS; at++) process.go(follow(client));
    yield* follow(client);
    return 0;
  };
  function* follow(client: EtcdClient) {
    const watch = new Watch(client, { key: 'k' }, false);
    for (;;) {
      const response = yield* watch.receive();
      if ('error' in response) throw new Error(response.error);
      arrived += response.events.length;
    }
  }
  const writer: Program = function* (process) {
    const client = new EtcdClient(process, { endpoints });
    for (let at = 0; at < WRITES; at++) yield* client.put({ key: 'k', value: String(at) });
    return 0;
  };
  cluster.spawn(watchers, ['watchers']);
  cluster.runFor(1);
  const cost = costOf(() => {
    cluster.spawn(writer, ['writer']);
    cluster.runFor(3);
  });
  if (arrived !== WATCHERS * WRITES) throw new Error(`${arrived} events arrived`);
  return perSecond(arrived, cost);
}

/** Heap bytes per key, in a store of 100,000 ten-character keys and values. */
export function bytesPerKey(): number {
  const before = heapUsed();
  const store = new Store();
  for (let at = 0; at < KEYS; at++) {
    const text = String(at).padStart(9, '0');
    store.transact(() => store.put({ key: `k${text}`, value: `v${text}` }));
  }
  const bytes = heapUsed() - before;
  if (store.keyCount !== KEYS) throw new Error(`the store holds ${store.keyCount} keys`);
  return Math.round(bytes / KEYS);
}
