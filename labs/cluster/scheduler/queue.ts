import type { Pod } from '../api/index.ts';
import {
  Condition,
  countPass,
  keepCause,
  SECOND,
  takeCause,
  wait,
  type Process,
  type Task,
} from '../kernel/index.ts';

/** Source: pkg/scheduler/backend/queue `DefaultPodInitialBackoffDuration`, `…MaxBackoffDuration` */
const BACKOFF_MIN_US = SECOND;
const BACKOFF_MAX_US = 10 * SECOND;
/** The queue's size limit, well above the pod count of any lab. */
const PODS_MAX = 100_000;

export interface QueuedPod {
  readonly pod: Pod;
  readonly sinceUs: number;
  readonly attempts: number;
  /** The plugins that rejected its last attempt. Empty after an API error. */
  readonly refusedBy: ReadonlySet<string>;
}

/**
 * Pending pods, which are either active or unschedulable. An unschedulable pod isn't retried until
 * a cluster event might make it fit.
 *
 * There's no separate back-off queue: a requeued pod is tried as soon as its turn comes. In v1.36
 * the result is the same when few pods are pending.
 *
 * Source: pkg/scheduler/backend/queue/scheduling_queue.go
 */
export class SchedulingQueue {
  readonly #process: Process;
  readonly #active = new Map<string, QueuedPod>();
  readonly #unschedulable = new Map<string, QueuedPod>();
  /**
   * UIDs of pods whose preemption victims are still being deleted. These pods aren't retried yet,
   * because another attempt would choose more victims.
   */
  readonly #held = new Set<string>();
  readonly #changed = new Condition();

  constructor(process: Process) {
    this.#process = process;
  }

  get length(): number {
    return this.#active.size + this.#unschedulable.size;
  }

  /** Adds or updates a pod. Returns false if the queue is full. */
  set(pod: Pod, isChanged: boolean): boolean {
    const { uid = '' } = pod.metadata;
    const waiting = this.#active.get(uid);
    const refused = this.#unschedulable.get(uid);
    if (waiting) this.#active.set(uid, { ...waiting, pod });
    else if (refused && !isChanged) this.#unschedulable.set(uid, { ...refused, pod });
    else {
      if (this.length >= PODS_MAX) return false;
      this.#unschedulable.delete(uid);
      const { nowUs: sinceUs } = this.#process;
      const { attempts, refusedBy } = refused ?? { attempts: 0, refusedBy: new Set() };
      this.#activate({ pod, sinceUs, attempts, refusedBy });
    }
    return true;
  }

  delete({ metadata: { uid = '' } }: Pod): void {
    this.#active.delete(uid);
    this.#unschedulable.delete(uid);
  }

  /** Source: defaultpreemption `PreEnqueue` */
  hold({ metadata: { uid = '' } }: Pod): void {
    this.#held.add(uid);
  }

  release({ metadata: { uid = '' } }: Pod): void {
    this.#held.delete(uid);
    this.#changed.notify();
  }

  /** Waits for the next pod: highest priority first, then longest waiting. */
  *next(): Task<QueuedPod> {
    countPass();
    for (;;) {
      let best: QueuedPod | undefined;
      for (const [uid, queued] of this.#active) {
        if ((!best || comesBefore(queued, best)) && !this.#held.has(uid)) best = queued;
      }
      if (best) {
        takeCause(best);
        this.#active.delete(best.pod.metadata.uid ?? '');
        return { ...best, attempts: best.attempts + 1 };
      }
      yield* wait(this.#changed.changed);
    }
  }

  /** Parks an unschedulable pod until `wake` requeues it. */
  refuse(queued: QueuedPod, refusedBy: ReadonlySet<string>): void {
    const { nowUs: sinceUs } = this.#process;
    this.#unschedulable.set(queued.pod.metadata.uid ?? '', { ...queued, sinceUs, refusedBy });
  }

  /** Requeues a pod after an API error, with exponential back-off. */
  retry(queued: QueuedPod): void {
    let delayUs = BACKOFF_MIN_US;
    for (let tries = 1; tries < queued.attempts && delayUs < BACKOFF_MAX_US; tries++) delayUs *= 2;
    const { uid = '' } = queued.pod.metadata;
    this.#active.delete(uid);
    this.#unschedulable.set(uid, { ...queued, refusedBy: new Set() });
    this.#process.kernel.after(Math.min(delayUs, BACKOFF_MAX_US), () => {
      if (this.#process.state === 'exited') return;
      this.wake((waiting) => waiting.pod.metadata.uid === uid && waiting.refusedBy.size === 0);
    });
  }

  /** Moves the matching unschedulable pods back to the active queue. */
  wake(isHelped: (queued: QueuedPod) => boolean): void {
    for (const [uid, queued] of this.#unschedulable) {
      if (!isHelped(queued)) continue;
      this.#unschedulable.delete(uid);
      this.#activate(queued);
    }
  }

  #activate(queued: QueuedPod): void {
    keepCause(queued);
    this.#active.set(queued.pod.metadata.uid ?? '', queued);
    this.#changed.notify();
  }
}

/** Source: plugins/queuesort */
function comesBefore(a: QueuedPod, b: QueuedPod): boolean {
  const importance = (a.pod.spec.priority ?? 0) - (b.pod.spec.priority ?? 0);
  return importance === 0 ? a.sinceUs < b.sinceUs : importance > 0;
}
