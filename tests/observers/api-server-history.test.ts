/* What the observer reports for the API server tab. The tests share one cluster. */
import { beforeAll, expect, test } from 'vitest';
import type { ContainerRoot } from '../../labs/cluster/machine/container-root.ts';
import { containerOf } from '../../labs/cluster/machine/index.ts';
import type { Session } from '../../labs/host/session.ts';
import { observeCluster, type StateReader } from '../../labs/observers/state/index.ts';
import { apiServers, openFloodLab } from '../cluster/apiserver/cost/flood-lab.ts';
import { run } from '../topology/playground-lab.ts';

let session: Session;
let read: StateReader;
/** Attached at the same time as `read`, but not called until the end, as in a replay. */
let readLate: StateReader;

beforeAll(async () => {
  session = await openFloodLab('history', 1, 1);
  [read, readLate] = [observeCluster(session.cluster), observeCluster(session.cluster)];
});

test("a server's samples outlive its process, and the outage says why it ended", () => {
  run(session, 10);
  const before = read().apiHistory!.servers[0]!.samples;
  expect(before.length).toBeGreaterThan(1);
  expect(read().apiServers![0]!.priorityLevels!.map(({ name }) => name)).toContain('node-high');

  const startUs = session.nowUs;
  (containerOf(apiServers(session)[0]!) as ContainerRoot).killForMemory();
  expect(read().apiServers).toEqual([{ host: 'cp-1' }]);
  expect(read().apiHistory!.servers).toEqual([
    { host: 'cp-1', samples: before, outages: [{ startUs, isOutOfMemory: true }] },
  ]);

  run(session, 30);
  const { outages, samples } = read().apiHistory!.servers[0]!;
  expect(outages[0]!.endUs).toBeGreaterThan(startUs);
  expect(samples.slice(0, before.length)).toEqual(before);
  expect(samples.at(-1)!.endUs).toBeGreaterThan(outages[0]!.endUs!);
});

test("the history doesn't depend on how often it was read", () => {
  apiServers(session)[0]!.signal('SIGKILL');
  run(session, 20);
  const { apiHistory } = readLate();
  expect(apiHistory!.servers[0]!.outages.map((one) => one.isOutOfMemory)).toEqual([true, false]);
  expect(apiHistory).toEqual(read().apiHistory);
  expect(session.cluster.kernel.panics).toEqual([]);
});
