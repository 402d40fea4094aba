import { SECOND } from '../../cluster/kernel/index.ts';
import { LevelLog } from '../probe/level-log.ts';
import { SAMPLES_KEPT, type Sample } from '../protocol/incident.ts';
import { Downtime } from './downtime.ts';

/**
 * How long requests must keep succeeding to count as healthy. It's long enough to reliably detect
 * that one request in three is failing.
 */
export const STEADY_US = 30 * SECOND;

/** Enough failures in a row to cover every worker, and both kinds of API request. */
const OUTAGE_COUNT = 10;

/** The results of one kind of request. */
export class RequestHistory {
  /** Replaced on every change, so reports can compare it by identity. */
  samples: readonly Sample[] = [];
  failures = 0;
  readonly downtime = new Downtime();
  /** Any failure among the samples counts, so an intermittent fault isn't up between bursts. */
  readonly levels = new LevelLog({ up: SAMPLES_KEPT, down: OUTAGE_COUNT });
  #lastFailure: Sample | undefined;
  #isFailing = false;
  readonly #onChange: (sample: Sample) => void;

  /** `onChange` is called with the first failure of an outage, and with a success when it ends. */
  constructor(onChange: (sample: Sample) => void) {
    this.#onChange = onChange;
  }

  add(atUs: number, error: string | undefined): void {
    const sample = { atUs, ...(error !== undefined && { error }) };
    this.samples = [...this.samples.slice(1 - SAMPLES_KEPT), sample];
    this.levels.add(atUs, error !== undefined);
    if (error !== undefined) {
      this.failures++;
      this.#lastFailure = sample;
    }
    const isFailing = this.recentError(atUs) !== undefined;
    this.downtime.add(error !== undefined, !isFailing);
    if (isFailing === this.#isFailing) return;
    this.#isFailing = isFailing;
    this.#onChange(isFailing ? sample : { atUs: this.#lastFailure!.atUs + SECOND });
  }

  /** The latest error, unless requests have succeeded steadily since. */
  recentError(nowUs: number): string | undefined {
    const failure = this.#lastFailure;
    return failure && nowUs - failure.atUs < STEADY_US ? failure.error : undefined;
  }
}
