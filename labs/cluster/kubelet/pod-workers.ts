import type { Node, Pod } from '../api/index.ts';
import { qosClassOf } from '../api/kinds/pod-qos.ts';
import { SECOND, sleep, type Task } from '../kernel/index.ts';
import { checkPressure, checkAdmission } from './admission.ts';
import { connectRuntime, type KubeletContext } from './kubelet-context.ts';
import { isTerminalPhase } from './pod-phase.ts';
import { PodWorker, type StatusSink } from './pod-worker.ts';
import { podKey, referenceTo } from './probes/index.ts';
import type { ContainerRuntime } from './runtime/index.ts';

export type PodSource = 'file' | 'api';

/** Provides this kubelet's Node object: `node` is the cached copy, and `refresh` refetches it. */
export interface NodeGetter {
  readonly node: Node | undefined;
  refresh(): Task<Node | undefined>;
}

/** Source: kubelet.go `housekeepingPeriod` */
const CLEANUP_US = 2 * SECOND;
/** The grace period for orphaned pods, in seconds. */
const ORPHAN_GRACE = 1;

/**
 * Manages a worker for each pod on this node, from all sources.
 *
 * Orphaned pods, which an earlier kubelet left running but no source lists any more, are stopped
 * only after every source has synced. Until the API server responds, the kubelet can't tell which
 * pods are orphans. Unlike upstream, this cleanup runs once, since no orphans can appear later.
 *
 * The same guard covers a static pod whose manifest is removed or edited before then. It's held:
 * not stopped, not restarted, and not replaced, since its successor waits for it to terminate.
 *
 * Source: pkg/kubelet/kubelet.go `syncLoopIteration`, `deletePod`, `HandlePodAdditions` and related
 * handlers; kubelet_pods.go `HandlePodCleanups`; pod_workers.go `allowStaticPodStart`
 */
export class PodWorkers {
  readonly #context: KubeletContext;
  readonly #publish: StatusSink;
  readonly #workers = new Map<string, PodWorker>();
  readonly #unsyncedSources: Set<PodSource>;
  readonly #ownNode: NodeGetter | undefined;
  /** The UIDs of pods that failed admission. */
  readonly #rejected = new Set<string>();
  /** Pods, by UID, whose admission will be rechecked once the Node has been refetched. */
  readonly #held = new Map<string, Pod>();
  /**
   * Workers whose pods were deleted from the API or the manifest directory. Admission no longer
   * counts these pods.
   */
  readonly #removed = new WeakSet<PodWorker>();
  #isSettled = false;

  constructor(
    context: KubeletContext,
    sources: readonly PodSource[],
    publish: StatusSink,
    ownNode: NodeGetter | undefined,
  ) {
    this.#ownNode = ownNode;
    this.#context = context;
    this.#publish = publish;
    this.#unsyncedSources = new Set(sources);
  }

  /** Applies one source's full pod list: starts new pods and terminates removed ones. */
  update(source: PodSource, pods: readonly Pod[]): void {
    const wanted = new Map(pods.map((pod) => [pod.metadata.uid!, pod]));
    if (source === 'api') {
      for (const uid of this.#rejected) if (!wanted.has(uid)) this.#rejected.delete(uid);
      for (const uid of this.#held.keys()) if (!wanted.has(uid)) this.#held.delete(uid);
    }
    const isOurs = ({ pod }: PodWorker): boolean => sourceOf(pod) === source;
    const removed = this.all.filter((one) => isOurs(one) && !wanted.has(one.pod.metadata.uid!));
    for (const worker of removed) this.#removed.add(worker);
    const gone = removed.filter((worker) => !worker.isEnding && !worker.isHeld);
    // A pod that reappears during or after termination gets a new worker.
    const fresh = pods.filter(({ metadata: { uid, deletionTimestamp } }) => {
      const worker = this.#workers.get(uid!);
      if (worker === undefined || worker.isHeld) return true;
      return worker.isEnding && deletionTimestamp === undefined;
    });
    this.#logPods(
      'SyncLoop REMOVE',
      source,
      gone.map(({ pod }) => pod),
    );
    for (const worker of gone) {
      if (source === 'file' && this.awaitsApi) worker.hold();
      else worker.terminate();
    }
    const changed = pods.filter((pod) => this.#workers.get(pod.metadata.uid!)?.update(pod));
    this.#logPods('SyncLoop UPDATE', source, changed);
    this.#logPods('SyncLoop ADD', source, fresh);
    for (const pod of fresh) if (!this.#maybeReject(source, pod)) this.#add(pod);
    for (const [uid, { metadata }] of wanted) {
      if (metadata.deletionTimestamp === undefined) continue;
      this.#workers.get(uid)?.terminate(metadata.deletionGracePeriodSeconds);
    }
    if (source === 'api') this.#isSettled = pods.every((pod) => this.#hasActiveWorker(pod));
    if (this.#unsyncedSources.delete(source) && this.#unsyncedSources.size === 0) {
      this.#context.process.go(this.#cleanUp());
    }
  }

  /**
   * A fast path for one added or changed API pod. It applies only while every other pod has a
   * worker and isn't terminating.
   *
   * @returns false if the caller must fall back to `update`
   */
  updateOne(pod: Pod): boolean {
    if (!this.#isSettled || pod.metadata.deletionTimestamp !== undefined) return false;
    const worker = this.#workers.get(pod.metadata.uid!);
    if (worker === undefined) {
      this.#logPods('SyncLoop ADD', 'api', [pod]);
      if (!this.#maybeReject('api', pod)) this.#add(pod);
      this.#isSettled = this.#hasActiveWorker(pod);
    } else if (worker.update(pod)) this.#logPods('SyncLoop UPDATE', 'api', [pod]);
    return true;
  }

  /** True until the API server has listed this node's pods. Never true in standalone mode. */
  get awaitsApi(): boolean {
    const { kubeletAwaitsApi } = this.#context.process.kernel.settings;
    return kubeletAwaitsApi === true && this.#unsyncedSources.has('api');
  }

  #hasActiveWorker({ metadata }: Pod): boolean {
    const worker = this.#workers.get(metadata.uid!);
    return worker?.isEnding === false && metadata.deletionTimestamp === undefined;
  }

  wake(uid: string): void {
    this.#workers.get(uid)?.wake();
  }

  find(uid: string): PodWorker | undefined {
    return this.#workers.get(uid);
  }

  get all(): readonly PodWorker[] {
    return [...this.#workers.values()];
  }

  /**
   * Runs admission, and returns true if the pod must not start now. A rejected pod fails
   * permanently.
   *
   * The cached Node may lack a label that was just added for this pod, so the Node is refetched
   * before rejecting a pod for affinity or taints. Unlike upstream, only pods that have never run
   * are checked.
   *
   * Source: kubelet.go `HandlePodAdditions`, `rejectPod`; lifecycle/predicate.go
   */
  #maybeReject(source: PodSource, pod: Pod, isNodeFresh = false): boolean {
    const { deletionTimestamp, uid = '' } = pod.metadata;
    const { containerStatuses = [], phase = 'Pending' } = pod.status ?? {};
    if (this.#rejected.has(uid) || (phase === 'Failed' && containerStatuses.length === 0)) {
      if (deletionTimestamp !== undefined) this.#publish(pod, { ...pod.status }, true);
      return true;
    }
    if (this.#held.has(uid)) {
      this.#held.set(uid, pod);
      return true;
    }
    const node = this.#ownNode?.node;
    if (source === 'file' || node === undefined || phase !== 'Pending') return false;
    if (deletionTimestamp !== undefined || containerStatuses.length > 0) return false;
    const others = this.all.filter((one) => !one.isDone && !isOver(one) && !this.#removed.has(one));
    const rejection =
      checkPressure(pod, this.#context.pressure.conditions) ??
      checkAdmission(
        pod,
        others.map((worker) => worker.pod),
        node,
      );
    if (rejection === undefined) return false;
    const { message, reason } = rejection;
    if ((reason === 'NodeAffinity' || reason === 'TaintToleration') && !isNodeFresh) {
      this.#held.set(uid, pod);
      this.#context.process.go(this.#retryAdmission(uid));
      return true;
    }
    this.#rejected.add(uid);
    this.#context.events?.record(referenceTo(pod), 'Warning', reason, message);
    const rejectedStatus = {
      phase: 'Failed' as const,
      reason,
      message: `Pod was rejected: ${message}`,
    };
    this.#publish(pod, { ...rejectedStatus, qosClass: qosClassOf(pod.spec) }, false);
    return true;
  }

  *#retryAdmission(uid: string): Task<void> {
    yield* this.#ownNode!.refresh();
    const pod = this.#held.get(uid);
    this.#held.delete(uid);
    if (pod && !this.#maybeReject('api', pod, true)) this.#add(pod);
  }

  #add(pod: Pod): void {
    const held = this.#workers.get(pod.metadata.uid!);
    if (held?.isHeld && !held.isDone) {
      this.#removed.delete(held);
      held.resume();
      return;
    }
    // Drop a finished worker only once its pod is gone. While a finalizer keeps the pod in the API,
    // a pod without a worker would be mistaken for a new one.
    for (const [uid, worker] of this.#workers) {
      if (worker.isDone && this.#removed.has(worker)) this.#workers.delete(uid);
    }
    const { name, namespace } = pod.metadata;
    const predecessor = this.all.findLast(
      ({ pod: { metadata } }) => metadata.name === name && metadata.namespace === namespace,
    );
    const worker = new PodWorker(this.#context, pod, this.#publish, predecessor);
    this.#workers.set(pod.metadata.uid!, worker);
  }

  /** Terminates held pods, and orphaned pods, which exist in the runtime but have no worker. */
  *#cleanUp(): Task<void> {
    const { log, process } = this.#context;
    let runtime = connectRuntime(this.#context);
    do {
      yield* sleep(CLEANUP_US - ((process.nowUs - process.startedAtUs) % CLEANUP_US));
      runtime = connectRuntime(this.#context);
    } while (typeof runtime === 'string');
    for (const worker of this.all) if (worker.isHeld) worker.terminate();
    const { store } = runtime;
    const found = new Set([...store.sandboxes.values()].map(({ podUid }) => podUid));
    for (const podUID of found) {
      if (this.#workers.has(podUID)) continue;
      const what = 'Clean up containers for orphaned pod we had not seen before';
      const options = { Evict: false, PodTerminationGracePeriodSecondsOverride: ORPHAN_GRACE };
      const killPodOptions = { raw: JSON.stringify(options) };
      if (store.readySandboxOf(podUID)) {
        log.info('kubelet_pods.go:1346', what, { podUID, killPodOptions });
      }
      const pod = podOf(store, podUID);
      const worker = new PodWorker(this.#context, pod, this.#publish, undefined, ORPHAN_GRACE);
      this.#workers.set(podUID, worker);
    }
  }

  #logPods(what: string, source: PodSource, pods: readonly Pod[]): void {
    if (pods.length === 0) return;
    const raw = `[${pods.map((pod) => JSON.stringify(podKey(pod))).join(',')}]`;
    this.#context.log.info('kubelet.go:2537', what, { source, pods: { raw } });
  }
}

/** Rebuilds a minimal Pod from the runtime's records. Source: container/runtime.go `ToAPIPod` */
function podOf(store: ContainerRuntime['store'], uid: string): Pod {
  const { name, namespace } = store.sandboxesOf(uid)[0]!;
  const containers = store.containersOf(uid).map(({ image, name: own }) => ({ name: own, image }));
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, namespace, uid },
    spec: { containers },
  };
}

function sourceOf({ metadata: { annotations } }: Pod): PodSource {
  return annotations?.['kubernetes.io/config.source'] === 'file' ? 'file' : 'api';
}

function isOver({ status }: PodWorker): boolean {
  return isTerminalPhase(status?.phase);
}
