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

/** How many events may wait for a server; more are dropped. Source: client-go `maxQueuedEvents` */
const QUEUE_MAX = 1_000;
/** Source: client-go tools/record/event.go `maxTriesPerEvent`, `defaultSleepDuration`. */
const TRIES_MAX = 12;
const PAUSE_US = 10 * SECOND;

/**
 * Tells the API what a component has noticed. It never holds the component up: events wait in a
 * queue while no server answers, and what repeats is counted in the object that is there
 * (correlator.ts).
 *
 * Source: client-go tools/record; event.go `makeEvent` for the names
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
    const name = `${involvedObject.name ?? ''}.${this.#nextMoment()}`;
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
   * The time in nanoseconds, later with each event: so that a list by name is in the order in which
   * things happened. Shape: 16 hexadecimal digits
   */
  #nextMoment(): string {
    const { wallUs } = this.#process;
    const nowNs = (BigInt(EPOCH_SECONDS) * BigInt(SECOND) + BigInt(wallUs)) * 1_000n;
    this.#lastNs = nowNs > this.#lastNs ? nowNs : this.#lastNs + 1n;
    return this.#lastNs.toString(16);
  }

  *#send(): Task<void> {
    for (;;) {
      const noticed = yield* this.#queue.take();
      if (noticed === undefined) return;
      const event = this.#correlator.correlate(noticed, this.#process.nowUs);
      if (event === undefined) continue;
      for (let tries = 1; tries <= TRIES_MAX; tries++) {
        if (yield* this.#write(event)) break;
        yield* sleep(PAUSE_US);
      }
    }
  }

  /** Shape: false where no server answered */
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
