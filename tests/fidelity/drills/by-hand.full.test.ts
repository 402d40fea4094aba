/*
 * Checks that a cluster built with kubeadm handles faults like a prebuilt one, as seen by a client.
 */
import { expect, test } from 'vitest';
import { runPreloaded, SECOND } from '../../../labs/cluster/kernel/index.ts';
import { openSession } from '../../../labs/host/open-session.ts';
import { ApiClient, LIMIT_US, PERIOD_US } from '../../../labs/host/probe/api-client.ts';
import type { Sample } from '../../../labs/host/probe/probe.ts';
import { findLesson } from '../../../labs/lessons/index.ts';
import type { Lesson } from '../../../labs/lessons/kit/definition/lesson.ts';
import { observeCluster } from '../../../labs/observers/state/index.ts';
import { applyFault } from '../../../labs/topology/apply-fault.ts';
import type { Fault } from '../../../labs/topology/fault.ts';
import { withSetup } from '../../../labs/topology/spec.ts';
import { sampled } from '../../sampling.ts';
import { externalBuild, stackedBuild } from './by-hand.ts';

/** The etcd leader and the timing of health checks differ between any two clusters. */
const TOLERANCE_S = 8;
const WATCHED_US = 60 * SECOND;

const LAYOUTS = {
  stacked: { prebuilt: 'stacked-3-2', empty: 'empty-3-2', lines: stackedBuild },
  external: { prebuilt: 'external-3-3-2', empty: 'empty-external-3-3-2', lines: externalBuild },
};

const powerOff = (...hosts: string[]): Fault[] =>
  hosts.map((machine) => ({ kind: 'power-off', machine }));
const stopEtcd = (...hosts: string[]): Fault[] =>
  hosts.map((machine) => ({ kind: 'stop', machine, unit: 'etcd' }));

/** What a client sees just before the faults, and in the minute after them. */
async function measure(lesson: Lesson, faults: readonly Fault[]) {
  const { cluster } = await openSession({ lesson });
  const { kernel } = cluster;
  const wait = (us: number): void => runPreloaded(kernel.runTask(kernel.nowUs + us));
  const readState = observeCluster(cluster);
  wait(15 * SECOND);
  const client = runPreloaded(ApiClient.prepare(cluster));
  client.start();
  wait(5 * SECOND);
  const lostUs = kernel.nowUs;
  for (const fault of faults) applyFault(cluster, fault);
  wait(WATCHED_US + LIMIT_US + SECOND);

  const watched = (samples: readonly Sample[]): Sample[] =>
    samples.filter(({ startUs }) => startUs >= lostUs && startUs < lostUs + WATCHED_US);
  const downSeconds = (samples: readonly Sample[]): number =>
    (watched(samples).filter(({ outcome }) => outcome !== 'ok').length * PERIOD_US) / SECOND;
  const { reads, writes } = client;
  return {
    earlyFailures: [...reads, ...writes].filter(
      ({ endUs = Infinity, outcome }) => endUs < lostUs && outcome !== 'ok',
    ),
    etcd: readState().etcd,
    isServing: watched(writes).at(-1)!.outcome === 'ok',
    withoutReads: downSeconds(reads),
    withoutWrites: downSeconds(writes),
  };
}

const losses: [keyof typeof LAYOUTS, string, Fault[], boolean][] = [
  ['stacked', 'one node', powerOff('cp-1'), true],
  ['stacked', 'two members', stopEtcd('cp-1', 'cp-2'), false],
  ['external', 'two nodes', powerOff('cp-1', 'cp-2'), true],
  ['external', 'two members', stopEtcd('etcd-1', 'etcd-2'), false],
];

test.each(sampled(losses, { ci: 1, deep: 1 }))(
  'a kubeadm-built cluster with %s etcd handles the loss of %s like a prebuilt one',
  async (layout, _, faults, keepsServing) => {
    const { empty, lines, prebuilt: name } = LAYOUTS[layout];
    const hosts = findLesson(`playground/${empty}`)!;
    const prebuilt = await measure(findLesson(`playground/${name}`)!, faults);
    const built = await measure(
      { ...hosts, topology: withSetup(hosts.topology, ...lines) },
      faults,
    );
    expect(built.earlyFailures).toEqual([]);
    expect(built.etcd).toEqual(prebuilt.etcd);
    expect(built.isServing).toBe(keepsServing);
    for (const total of ['withoutReads', 'withoutWrites'] as const)
      expect(Math.abs(built[total] - prebuilt[total]), total).toBeLessThan(TOLERANCE_S);
  },
);
