/*
 * Follows the components' back-offs: a crashed container, an image pull, a controller's work queue,
 * a connection to etcd or the API server, or a node's pressure condition.
 *
 * For an incident, it tells whether waiting can still help a fix. It can while a component that
 * failed before the fix hasn't tried again. Once the retry has failed too, the back-off is only a
 * symptom.
 */
import { SECOND, type BackOffListener, type Process } from '../../cluster/kernel/index.ts';

/** A change can take this long to reach a component, such as through a ConfigMap volume. */
const PROPAGATION_US = 90 * SECOND;
/** How long the cluster gets to recover after a retry. */
const RECOVERY_US = 120 * SECOND;
/** Shorter delays are routine, such as after a write conflict. */
const DELAY_MIN_US = 10 * SECOND;
/** A retry counts as successful if no new back-off follows within this time. */
const SUCCESS_US = 60 * SECOND;

interface BackOff {
  readonly triedUs: number;
  readonly untilUs: number;
}

export class BackOffs implements BackOffListener {
  readonly #byProcess = new Map<Process, Map<unknown, BackOff>>();

  begin(process: Process, key: unknown, triedUs: number, untilUs: number): void {
    for (const other of this.#byProcess.keys()) {
      if (other.state === 'exited') this.#byProcess.delete(other);
    }
    const own = this.#byProcess.get(process) ?? new Map<unknown, BackOff>();
    this.#byProcess.set(process, own);
    if (untilUs - triedUs >= DELAY_MIN_US) own.set(key, { triedUs, untilUs });
    else this.cancel(process, key);
  }

  cancel(process: Process, key: unknown): void {
    const own = this.#byProcess.get(process);
    const known = own?.get(key);
    if (known && known.untilUs > process.nowUs) own!.set(key, { ...known, untilUs: process.nowUs });
  }

  /** A retry can come well after its back-off, such as at a kubelet's next sync. */
  isUnsettled(nowUs: number): boolean {
    return this.#findEndingAfter(nowUs - RECOVERY_US).length > 0;
  }

  /** Whether a back-off may still be hiding the effect of a fix that was made by `fixedUs`. */
  isDelaying(fixedUs: number, nowUs: number): boolean {
    const all = this.#findEndingAfter(fixedUs);
    // One recovery can unblock the next: the API server keeps crashing until etcd is back.
    const changedUs = all
      .filter(({ untilUs }) => untilUs + SUCCESS_US <= nowUs)
      .reduce((latest, { untilUs }) => Math.max(latest, untilUs), fixedUs + PROPAGATION_US);
    return all.some(
      ({ triedUs, untilUs }) => triedUs <= changedUs && nowUs < untilUs + RECOVERY_US,
    );
  }

  /** Whether a back-off from before `fixedUs` is still running, or has only just ended. */
  hasRetryPending(fixedUs: number, nowUs: number): boolean {
    return this.#findEndingAfter(nowUs - SUCCESS_US).some(({ triedUs }) => triedUs <= fixedUs);
  }

  #findEndingAfter(atUs: number): BackOff[] {
    return [...this.#byProcess]
      .flatMap(([process, own]) => (process.state === 'exited' ? [] : [...own.values()]))
      .filter(({ untilUs }) => untilUs > atUs);
  }
}
