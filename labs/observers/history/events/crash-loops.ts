import type { PodState } from '../../state/state-shape.ts';
import { nameKey, pairWithPrevious } from './change.ts';

/** Matches the statuses that a pod has between two runs of a container. */
const EXITED =
  /^(Init:)?(Completed|Error|OOMKilled|CrashLoopBackOff|StartError|RunContainerError)$/;
/** A pod that stays ready for this long has recovered. */
const RECOVERY_US = 60_000_000;

interface History {
  exits: number;
  readySinceUs: number;
}

export function isAwaitingRestart({ isFinished, status }: PodState): boolean {
  return !isFinished && EXITED.test(status);
}

function exitCount(pod: PodState): number {
  return pod.restarts + Number(isAwaitingRestart(pod));
}

/**
 * Remembers which pods keep exiting. Two scenes aren't enough to tell, because such a pod cycles
 * through several statuses and is even ready for a moment after each restart.
 */
export class CrashLoops {
  #histories = new Map<string, History>();
  readonly #changes = new Map<string, 'began' | 'ended'>();

  update(before: readonly PodState[], after: readonly PodState[], atUs: number): void {
    const histories = new Map<string, History>();
    this.#changes.clear();
    const exited = after.filter((pod) => exitCount(pod) > 0);
    for (const [old, pod] of pairWithPrevious(before, exited, nameKey)) {
      if (old.createdUs !== pod.createdUs || pod.isFinished) continue;
      const key = nameKey(pod);
      const history = this.#histories.get(key) ?? { exits: 0, readySinceUs: atUs };
      const wasLooping = this.has(pod);
      const exits = Math.max(0, exitCount(pod) - exitCount(old));
      // Check `exits` too: if the scenes are far apart, a pod can be ready in both and crash in
      // between.
      if (old.isReady && exits < 2 && atUs - history.readySinceUs >= RECOVERY_US) history.exits = 0;
      if (!old.isReady || exits > 0) history.readySinceUs = atUs;
      history.exits += exits;
      if (history.exits > 0) histories.set(key, history);
      if (wasLooping !== history.exits >= 2) this.#changes.set(key, wasLooping ? 'ended' : 'began');
    }
    this.#histories = histories;
  }

  /** While it's false, time alone can end a crash loop. */
  get isEmpty(): boolean {
    return this.#histories.size === 0;
  }

  has(pod: PodState): boolean {
    return !this.isEmpty && (this.#histories.get(nameKey(pod))?.exits ?? 0) >= 2;
  }

  /** Whether the pod's crash loop began or ended in the latest update. */
  changeOf(pod: PodState): 'began' | 'ended' | undefined {
    return this.#changes.size > 0 ? this.#changes.get(nameKey(pod)) : undefined;
  }
}
