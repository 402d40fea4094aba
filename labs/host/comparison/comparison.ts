/**
 * Runs the same failures against a cluster with stacked etcd and one with external etcd.
 *
 * Each cluster gets a client that reads and writes through the load balancer every 0.4 seconds, on
 * a new connection each time. The failures are then injected, and the client runs for another
 * minute. The results are simulated rather than recorded, so changing a setting changes them.
 *
 * Not modelled: repairs, and client retries (`kubectl` retries reads).
 */
import { MILLISECOND, SECOND, type HostTask } from '../../cluster/kernel/index.ts';
import type { Lesson } from '../../lessons/kit/definition/lesson.ts';
import { toolbox } from '../../shell/kubernetes-programs.ts';
import { applyFault } from '../../topology/apply-fault.ts';
import type { Fault } from '../../topology/fault.ts';
import type { Profile } from '../../topology/profiles/profiles.ts';
import { observeCluster } from '../../observers/state/index.ts';
import { Controls } from '../server/controls.ts';
import {
  AFTER_S,
  BEFORE_S,
  type TrialResult,
  type Layout,
  type Loss,
  type TrialRequest,
  type Trial,
} from '../protocol/comparison.ts';
import { Session } from '../session.ts';
import { ApiClient, LIMIT_US, PERIOD_US } from '../probe/api-client.ts';
import type { Sample } from '../probe/probe.ts';

const CONFIGURATION = '/etc/haproxy/haproxy.cfg';
/** How long a new cluster gets for its load balancer and controller manager to settle. */
const SETTLE_US = 15 * SECOND;
/** Long enough for the last measured request to reach its timeout. */
const AFTER_US = AFTER_S * SECOND + LIMIT_US + SECOND;
/** The length of a whole trial. Only its first part, the boot, is an estimate. */
const TRIAL_US = 30 * SECOND + SETTLE_US + SECOND + BEFORE_S * SECOND + AFTER_US;

/**
 * Runs a trial on one cluster. `lesson` supplies the topology, whose host names must match those in
 * `faultsOf`. `onProgress` regularly receives the share that is done, from 0 to 1.
 */
export function* runTrial(
  lesson: Lesson,
  profile: Profile,
  layout: Layout,
  trial: Trial,
  onProgress?: (share: number) => void,
): HostTask<TrialResult> {
  const session = new Session({ lesson, profile });
  const between = (): void => onProgress?.(Math.min(1, session.nowUs / TRIAL_US));
  yield* session.boot(between);
  // Installs kube-proxy and CoreDNS, which the diagram would otherwise show as stopped.
  yield* session.complete(toolbox, Controls, between);
  const run = (us: number): HostTask => session.cluster.kernel.runTask(session.nowUs + us, between);
  const { cluster } = session;
  const readState = observeCluster(cluster);
  const balancer = cluster.machine('lb');
  const settings = balancer.files.read(CONFIGURATION)!;
  balancer.files.write(
    CONFIGURATION,
    settings.replace(/inter \d+s/, `inter ${trial.checkSeconds}s`),
  );
  applyFault(cluster, { kind: 'restart', machine: 'lb', unit: 'haproxy' });
  yield* run(SETTLE_US);

  const client = yield* ApiClient.prepare(cluster, between);
  client.start();
  yield* run(BEFORE_S * SECOND);
  const lostUs = session.nowUs;
  for (const loss of trial.losses) {
    for (const fault of faultsOf(loss, layout)) applyFault(cluster, fault);
  }
  yield* run(AFTER_US);
  const scene = { ...session.takeScene(), cluster: readState() };
  const samples = { read: client.reads, write: client.writes };
  return { ...summarize(layout, samples, lostUs), scene };
}

/**
 * The faults that simulate a failure: components are stopped cleanly, and hosts are powered off.
 */
function faultsOf(loss: Loss, layout: Layout): Fault[] {
  const members = layout === 'stacked' ? ['cp-1', 'cp-2'] : ['etcd-1', 'etcd-2'];
  const stop =
    (unit: string) =>
    (machine: string): Fault => ({ kind: 'stop', machine, unit });
  const cutPower = (machine: string): Fault => ({ kind: 'power-off', machine });
  switch (loss) {
    case 'one-member':
      return members.slice(0, 1).map(stop('etcd'));
    case 'two-members':
      return members.map(stop('etcd'));
    case 'one-server':
      return ['cp-1'].map(stop('kube-apiserver'));
    case 'two-servers':
      return ['cp-1', 'cp-2'].map(stop('kube-apiserver'));
    case 'one-machine':
      return ['cp-1'].map(cutPower);
    case 'two-machines':
      return ['cp-1', 'cp-2'].map(cutPower);
    case 'balancer':
      return ['lb'].map(cutPower);
  }
}

function summarize(
  layout: Layout,
  samples: Readonly<Record<TrialRequest['kind'], readonly Sample[]>>,
  lostUs: number,
): Omit<TrialResult, 'scene'> {
  const seconds = (us: number): number => Math.round((us - lostUs) / MILLISECOND) / 1_000;
  const requestsOf = (kind: TrialRequest['kind']): TrialRequest[] =>
    samples[kind]
      .filter(({ startUs }) => startUs < lostUs + AFTER_S * SECOND)
      .map(({ startUs, endUs, outcome }) => ({
        kind,
        start: seconds(startUs),
        end: seconds(endUs ?? startUs + LIMIT_US),
        hasWorked: outcome === 'ok',
      }));
  const [reads, writes] = [requestsOf('read'), requestsOf('write')];
  return {
    layout,
    requests: [...reads, ...writes],
    withoutReads: secondsWithout(reads),
    withoutWrites: secondsWithout(writes),
  };
}

/** Downtime in seconds. Each failed request counts as one period. */
function secondsWithout(requests: readonly TrialRequest[]): number {
  const lost = requests.filter(({ start, hasWorked }) => start >= 0 && !hasWorked).length;
  return Math.round((lost * PERIOD_US) / (SECOND / 10)) / 10;
}
