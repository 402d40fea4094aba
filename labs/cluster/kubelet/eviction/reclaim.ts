import type { Pod } from '../../api/index.ts';
import { SECOND, sleep, type Task } from '../../kernel/index.ts';
import { machineOf, type Machine } from '../../machine/index.ts';
import { isCritical } from '../admission.ts';
import { connectRuntime, type KubeletContext } from '../kubelet-context.ts';
import type { PodWorker } from '../pod-worker.ts';
import type { PodWorkers } from '../pod-workers.ts';
import { podKey, referenceTo } from '../probes/index.ts';
import type { Container } from '../runtime/index.ts';
import { podFolder } from '../volumes/volumes.ts';
import { formatEvictionMessage, rankPods, type PodUsage } from './ranking.ts';
import type { Observations, Resource, Threshold } from './thresholds.ts';

/** Source: eviction_manager.go `immediateEvictionGracePeriodSeconds`, `podCleanupTimeout` */
const HARD_GRACE_SECONDS = 1;
const CLEANUP_TIMEOUT_SECONDS = 30;

/** The baseline usage of an idle container, in bytes. */
const IDLE_USAGE: Readonly<Record<Resource, number>> = {
  memory: 2_748 * 1_024,
  'ephemeral-storage': 36 * 1_024,
};
const BLOCK_BYTES = 4_096;

/**
 * Evicts the highest-ranked non-critical pod, and waits for it to stop. Returns false if there is
 * no pod to evict.
 *
 * Source: pkg/kubelet/eviction/eviction_manager.go `synchronize`, `evictPod`
 */
export function* evictOnePod(
  context: KubeletContext,
  workers: PodWorkers,
  threshold: Threshold,
  observations: Observations,
): Task<boolean> {
  const { events, log, settings } = context;
  const { resource } = threshold;
  const runtime = connectRuntime(context);
  if (typeof runtime === 'string') {
    log.error(at(297), 'Eviction manager: failed to get summary stats', runtime);
    return false;
  }
  log.info(at(381), 'Eviction manager: attempting to reclaim', { resourceName: resource });
  const node = { kind: 'Node', name: settings.nodeName, uid: settings.nodeName };
  events?.record(node, 'Warning', 'EvictionThresholdMet', `Attempting to reclaim ${resource}`);
  log.info(at(392), 'Eviction manager: must evict pod(s) to reclaim', { resourceName: resource });
  const { store } = runtime;
  const usages = workers.all.filter(isActive).map((worker) => ({
    worker,
    ...measurePod(
      store.machine,
      worker.pod,
      store.containersOf(worker.pod.metadata.uid!),
      resource,
    ),
  }));
  if (usages.length === 0) {
    const what = 'eviction thresholds have been met, but no pods are active to evict';
    log.error(at(403), `Eviction manager: ${what}`, undefined);
    return false;
  }
  const ranked = rankPods(usages, resource);
  const pods = { raw: JSON.stringify(ranked.map(({ pod }) => podKey(pod))) };
  log.info(at(410), 'Eviction manager: pods ranked for eviction', { pods });
  for (const usage of ranked) {
    const { pod, worker } = usage;
    if (isCritical(pod)) {
      const what = 'Eviction manager: cannot evict a critical pod';
      log.error(at(610), what, undefined, { pod: podKey(pod) });
      continue;
    }
    const softGrace = Math.min(
      settings.evictionMaxGraceSeconds,
      pod.spec.terminationGracePeriodSeconds ?? Infinity,
    );
    const grace = threshold.graceUs === 0 ? HARD_GRACE_SECONDS : softGrace;
    yield* evict(context, worker, formatEvictionMessage(usage, threshold, observations), grace);
    return true;
  }
  log.info(at(445), 'Eviction manager: unable to evict any pods from the node');
  return false;
}

function* evict(
  { events, log, process }: KubeletContext,
  worker: PodWorker,
  message: string,
  graceSeconds: number,
): Task<void> {
  const { pod } = worker;
  const pods = { raw: JSON.stringify([podKey(pod)]) };
  events?.record(referenceTo(pod), 'Warning', 'Evicted', message);
  worker.evict({ message, graceSeconds });
  for (let seconds = 0; isActive(worker); seconds++) {
    if (seconds >= graceSeconds + CLEANUP_TIMEOUT_SECONDS) {
      log.info(at(457), 'Eviction manager: timed out waiting for pods to be cleaned up', { pods });
      return;
    }
    yield* sleep(SECOND);
  }
  log.info(at(629), 'Eviction manager: pod is evicted successfully', { pod: podKey(pod) });
  log.info(at(208), 'Eviction manager: pods evicted, waiting for pod to be cleaned up', { pods });
  machineOf(process).files.removeAll(`${podFolder(pod)}/volumes`);
  log.info(at(465), 'Eviction manager: pods successfully cleaned up', { pods });
}

function at(line: number): string {
  return `eviction_manager.go:${line}`;
}

function isActive({ isDone, status }: PodWorker): boolean {
  return !isDone && status?.phase !== 'Failed' && status?.phase !== 'Succeeded';
}

/**
 * Measures a pod's usage. Logs and `emptyDir` volumes count as disk usage, but `hostPath` doesn't.
 */
function measurePod(
  machine: Machine,
  pod: Pod,
  all: readonly Container[],
  resource: Resource,
): PodUsage {
  const containers = new Map<string, number>();
  for (const { logPath, name, root, state } of all) {
    if (state !== 'running' || root === undefined) continue;
    const used =
      resource === 'memory' ? machine.memory.residentOf(root) : machine.files.size(logPath);
    containers.set(name, Math.ceil(used / BLOCK_BYTES) * BLOCK_BYTES + IDLE_USAGE[resource]);
  }
  const emptyDirs = `${podFolder(pod)}/volumes/kubernetes.io~empty-dir`;
  const volumes = resource === 'memory' ? 0 : sizeOf(machine, emptyDirs);
  const total = [...containers.values()].reduce((sum, bytes) => sum + bytes, volumes);
  return { pod, containers, total: all.length === 0 ? undefined : total };
}

function sizeOf(machine: Machine, path: string): number {
  const names = machine.files.list(path);
  if (names === undefined) return machine.files.size(path);
  return names.reduce((sum, name) => sum + sizeOf(machine, `${path}/${name}`), 0);
}
