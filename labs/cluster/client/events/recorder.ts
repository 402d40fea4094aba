import { eventKind, type Event, type ObjectReference } from '../../api/index.ts';
import {
  Channel,
  EPOCH_SECONDS,
  formatRfc3339,
  SECOND,
  sleep,
  type Process,
  type Task,
} from '../../kernel/index.ts';
import { EventCorrelator } from './correlator.ts';
import { isFailure, ResourceClient } from '../rest/resource.ts';
import { RestError, type RestClient } from '../rest/rest.ts';

/** Events beyond this many queued ones are dropped. Source: client-go `maxQueuedEvents` */
const QUEUE_MAX = 1_000;
/** Source: client-go tools/record/event.go `maxTriesPerEvent`, `defaultSleepDuration`. */
const TRIES_MAX = 12;
const PAUSE_US = 10 * SECOND;

/**
 * Records a component's Events without blocking it. Events are queued while the API server is
 * unreachable, and repeats are deduplicated by correlator.ts.
 *
 * Source: client-go tools/record; event.go `makeEvent` for event names
 */
export class EventRecorder {
  readonly #process: Process;
  readonly #client: RestClient;
  readonly #source: { readonly component: string; readonly host?: string };
  readonly #queue = new Channel<Event>(QUEUE_MAX);
  readonly #correlator = new EventCorrelator();
  #lastNs = 0n;

  constructor(
    process: Process,
    client: RestClient,
    source: { readonly component: string; readonly host?: string },
  ) {
    this.#process = process;
    this.#client = client;
    this.#source = source;
    process.go(this.#send());
  }

  record(
    involvedObject: ObjectReference,
    type: 'Normal' | 'Warning',
    reason: string,
    message: string,
  ): void {
    const now = formatRfc3339(this.#process.wallUs);
    const name = `${involvedObject.name ?? ''}.${this.#nextNameSuffix()}`;
    this.#queue.offer({
      apiVersion: 'v1',
      kind: 'Event',
      metadata: { name, namespace: involvedObject.namespace ?? 'default' },
      involvedObject,
      reason,
      message,
      source: this.#source,
      firstTimestamp: now,
      lastTimestamp: now,
      count: 1,
      type,
      eventTime: null,
      reportingComponent: this.#source.component,
      reportingInstance: this.#source.host ?? '',
    });
  }

  /**
   * A strictly increasing timestamp in nanoseconds, as 16 hex digits, so that an object's events
   * sort chronologically by name.
   */
  #nextNameSuffix(): string {
    const { wallUs } = this.#process;
    const nowNs = (BigInt(EPOCH_SECONDS) * BigInt(SECOND) + BigInt(wallUs)) * 1_000n;
    this.#lastNs = nowNs > this.#lastNs ? nowNs : this.#lastNs + 1n;
    return this.#lastNs.toString(16);
  }

  *#send(): Task<void> {
    for (;;) {
      const queued = yield* this.#queue.take();
      if (queued === undefined) return;
      const event = this.#correlator.correlate(queued, this.#process.nowUs);
      if (event === undefined) continue;
      for (let tries = 1; tries <= TRIES_MAX; tries++) {
        if (yield* this.#write(event)) break;
        yield* sleep(PAUSE_US);
      }
    }
  }

  /** Returns false if the API server didn't respond. */
  *#write(event: Event): Task<boolean> {
    const { count = 1, lastTimestamp, message, metadata } = event;
    const events = new ResourceClient(this.#client, eventKind, metadata.namespace);
    if (count > 1) {
      const patch = { count, lastTimestamp, message };
      const patched = yield* events.patch(metadata.name!, patch, 'strategic');
      if (patched instanceof RestError) return false;
      if (!isFailure(patched)) return true;
    }
    return !((yield* events.create(event)) instanceof RestError);
  }
}
