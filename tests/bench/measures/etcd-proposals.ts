import { EtcdClient } from '../../../labs/cluster/client/etcd/index.ts';
import { RpcError } from '../../../labs/cluster/net/grpc/grpc.ts';
import type { Program } from '../../../labs/cluster/kernel/index.ts';
import { TestCluster } from '../../cluster/etcd/harness.ts';
import { perSecond, repeatedCostOf, type Cost } from './cost.ts';

const WRITERS = 16;
const WRITES = 125;
const RUNS = 5;
const IDLE_S = 600;
const HOUR_S = 3_600;

/** A cluster on a single machine, a few seconds after it elected a leader. */
function elected(members: number): TestCluster {
  const names = Array.from({ length: members }, (_, at) => `etcd-${at}`);
  const cluster = new TestCluster('bench', new Map(), 'loopback', { names, peerPort: 24_801 });
  cluster.start();
  cluster.runUntil(() => cluster.leader !== undefined);
  cluster.runFor(3);
  return cluster;
}

/** Writes committed per real second, with 16 clients sending 2,000 writes to the leader. */
export function proposalsPerSecond(members: number): Cost {
  const cluster = elected(members);
  const endpoints = [`http://127.0.0.1:${23_791 + cluster.members.indexOf(cluster.leader!)}`];
  let done = 0;
  const writer: Program = function* (process, [name]) {
    const client = new EtcdClient(process, { endpoints });
    for (let at = 0; at < WRITES; at++) {
      const reply = yield* client.put({ key: `${name}/${at % 10}`, value: String(at) });
      if (!(reply instanceof RpcError)) done++;
    }
    client.close();
    return 0;
  };
  const cost = repeatedCostOf(RUNS, () => {
    done = 0;
    const writers = Array.from(
      { length: WRITERS },
      (_, at) => cluster.spawn(writer, [`writer-${at}`]).process,
    );
    cluster.runUntil(() => writers.every(({ state }) => state === 'exited'), 60);
    if (done !== WRITERS * WRITES) throw new Error(`${done} writes were answered`);
  });
  return perSecond(done, cost);
}

/** The real milliseconds that it takes to simulate one idle hour. Counts are for ten minutes. */
export function idleHour(members: number): Cost {
  const cluster = elected(members);
  const cost = repeatedCostOf(RUNS, () => cluster.runFor(IDLE_S));
  return { ...cost, time: (cost.time * HOUR_S) / IDLE_S };
}
