import { Condition, type Wait } from '../kernel/index.ts';

/** `canceled` means that a later, conflicting job replaced this one. */
export type JobResult = 'done' | 'failed' | 'canceled';

/** A systemd job: a request to start, stop or restart a unit, which callers can wait for. */
export class Job {
  kind: 'start' | 'stop' | 'restart';
  result: JobResult | undefined;
  readonly #ended = new Condition();

  constructor(kind: Job['kind']) {
    this.kind = kind;
  }

  /** Wakes with the result, immediately if the job has already finished. */
  readonly finished: Wait<JobResult> = {
    arm: (wake, timers) => {
      if (this.result === undefined) {
        return this.#ended.changed.arm(() => wake(this.result!), timers);
      }
      wake(this.result);
      return () => undefined;
    },
  };

  finish(result: JobResult): void {
    if (this.result !== undefined) return;
    this.result = result;
    this.#ended.notify();
  }
}
