import { MINUTE, SECOND, sleep, type Task } from '../kernel/index.ts';
import { formatDuration } from '../logging/zap.ts';
import { connectRuntime, type KubeletContext } from './kubelet-context.ts';
import type { ContainerRuntime } from './runtime/index.ts';

/** Source: kubelet.go `updateRuntimeUp` every 5 s; `maxWaitForContainerRuntime` 30 s. */
const CHECK_US = 5 * SECOND;
const RUNTIME_TIMEOUT_US = 30 * SECOND;
/** Source: kubelet.go `genericPlegRelistThreshold` */
const PLEG_THRESHOLD_US = 3 * MINUTE;

/**
 * Returns the runtime's error if the pod network isn't ready. Returns undefined if the network is
 * ready, or if the runtime can't be reached.
 */
export function networkErrorOf(runtime: ContainerRuntime | string): string | undefined {
  const fault = typeof runtime === 'string' ? undefined : runtime.networkFault;
  return fault && `container runtime network not ready: ${fault}`;
}

/** Checks the container runtime every 5 s. The node isn't Ready while the runtime is down. */
export class RuntimeHealth {
  readonly #context: KubeletContext;
  #answeredUs: number | undefined;
  #hadNetwork = false;

  constructor(context: KubeletContext) {
    this.#context = context;
  }

  /** `onTick` lets other periodic work share this timer. */
  *run(onTick: () => void): Task<void> {
    const { log, process } = this.#context;
    for (;;) {
      const runtime = connectRuntime(this.#context);
      if (typeof runtime === 'string') {
        log.error('kubelet.go:3049', 'Container runtime sanity check failed', runtime);
        const fault = this.fault();
        if (fault) log.error('kubelet.go:2452', 'Skipping pod synchronization', fault);
      } else {
        this.#answeredUs = process.nowUs;
        this.#logNetworkState(runtime.networkFault);
      }
      onTick();
      yield* sleep(CHECK_US);
    }
  }

  /**
   * Logs that the pod network isn't ready, but only if it has worked before. On a new node, a
   * missing network is expected.
   */
  #logNetworkState(networkReady: string | undefined): void {
    if (networkReady === undefined) this.#hadNetwork = true;
    else if (this.#hadNetwork) {
      const what = 'Container runtime network not ready';
      this.#context.log.error('kubelet.go:3064', what, undefined, { networkReady });
    }
  }

  /** Whether the pod network was ready earlier and isn't now. */
  get hasLostNetwork(): boolean {
    return this.#hadNetwork && networkErrorOf(connectRuntime(this.#context)) !== undefined;
  }

  /** Why the node is not ready. Source: pkg/kubelet/runtime.go `runtimeErrors` */
  fault(): string | undefined {
    if (this.#answeredUs === undefined) {
      return 'container runtime status check may not have completed yet';
    }
    const sinceUs = this.#context.process.nowUs - this.#answeredUs;
    if (sinceUs > PLEG_THRESHOLD_US) {
      const lastActive = `pleg was last seen active ${formatDuration(sinceUs)} ago`;
      const threshold = `threshold is ${formatDuration(PLEG_THRESHOLD_US)}`;
      return `[container runtime is down, PLEG is not healthy: ${lastActive}; ${threshold}]`;
    }
    if (sinceUs >= RUNTIME_TIMEOUT_US) return 'container runtime is down';
    return networkErrorOf(connectRuntime(this.#context));
  }
}
