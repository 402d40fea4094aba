import { SECOND, sleep, wait, type Task } from '../kernel/index.ts';
import { connectRuntime, type KubeletContext } from './kubelet-context.ts';
import type { PodWorkers } from './pod-workers.ts';
import { podKey } from './probes/index.ts';
import type { ContainerRuntime } from './runtime/index.ts';

/** Source: kubelet.go `genericPlegRelistPeriod` */
const RELIST_US = SECOND;

interface Listed {
  readonly uid: string;
  readonly state: string;
  readonly isContainer?: true;
}

/**
 * The pod lifecycle event generator. It relists the runtime's containers once a second, and wakes
 * the worker of each pod in which one has started or exited. An exit can therefore be noticed up to
 * a second late. Unlike upstream, it skips relisting while nothing changes.
 *
 * Source: pkg/kubelet/pleg/generic.go
 */
export class Pleg {
  readonly #context: KubeletContext;
  readonly #workers: PodWorkers;
  readonly #seen = new Map<string, Listed>();

  constructor(context: KubeletContext, workers: PodWorkers) {
    this.#context = context;
    this.#workers = workers;
  }

  *run(): Task<void> {
    const { log, process } = this.#context;
    for (;;) {
      const runtime = connectRuntime(this.#context);
      if (typeof runtime === 'string') {
        log.error('generic.go:256', 'GenericPLEG: Unable to retrieve pods', runtime);
        yield* sleep(RELIST_US);
        continue;
      }
      this.#relist(runtime);
      yield* wait(runtime.changed);
      const sinceUs = process.nowUs - process.startedAtUs;
      yield* sleep(RELIST_US - (sinceUs % RELIST_US));
    }
  }

  #relist({ store }: ContainerRuntime): void {
    const now = new Map<string, Listed>();
    for (const { id, sandbox, state } of store.containers.values()) {
      now.set(id, { uid: sandbox.podUid, state, isContainer: true });
    }
    for (const { id, podUid, pause } of store.sandboxes.values()) {
      now.set(id, { uid: podUid, state: pause.state === 'exited' ? 'exited' : 'running' });
    }
    for (const [id, listed] of now) {
      const { uid, state } = listed;
      if (this.#seen.get(id)?.state === state) continue;
      this.#seen.set(id, listed);
      if (state === 'running') this.#emit(uid, id, 'ContainerStarted');
      if (state === 'exited') this.#emit(uid, id, 'ContainerDied');
    }
    const { hasCrictlChanges } = this.#context.process.kernel.settings;
    for (const [id, { isContainer, state, uid }] of this.#seen) {
      if (now.has(id)) continue;
      this.#seen.delete(id);
      // It was stopped and removed between two relists. A sandbox's containers go with it.
      if (hasCrictlChanges && isContainer && state === 'running')
        this.#emit(uid, id, 'ContainerDied');
    }
  }

  #emit(uid: string, id: string, type: 'ContainerStarted' | 'ContainerDied'): void {
    const worker = this.#workers.find(uid);
    if (!worker || worker.isHeld) return;
    const raw = JSON.stringify({ ID: uid, Type: type, Data: id });
    const pod = podKey(worker.pod);
    this.#context.log.info('kubelet.go:2569', 'SyncLoop (PLEG): event for pod', {
      pod,
      event: { raw },
    });
    worker.wake();
  }
}
