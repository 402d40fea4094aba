/*
 * Rewinds a lab to an earlier point, or switches it to a previous run.
 *
 * The current lab keeps running until the restored one is ready. Meanwhile, input is queued for
 * whichever lab the reader ends up in. Before it's replaced, the current run is saved as a previous
 * run, unless the restored one contains all of it.
 *
 * An Undo usually finds its replay already done, by the lab in undo-standby.ts.
 */
import { computed, signal, type ReadonlySignal } from '@preact/signals';
import { nameSetupMarks } from '../../../labs/host/protocol/setup-mark.ts';
import type { CrashCause, LabHost, OpenRequest } from '../../../labs/host/protocol/protocol.ts';
import { formatSeconds } from '../../ui/format-clock.ts';
import { findSecretFault } from '../session/culprit.ts';
import { loadFailures } from '../session/lab-failure.ts';
import type { LabSession } from '../session/lab-session.ts';
import type { LabRecord } from '../session/records/record-format.ts';
import { RecordStore } from '../session/records/record-store.ts';
import type { Relay } from '../session/relay.ts';
import { buildOf } from '../session/worker-host.ts';
import { actionsOf, type Action } from '../session/records/actions.ts';
import { BackgroundReplay } from './background-replay.ts';
import { cutAt, cutBefore } from './cut-record.ts';
import { branchesOf, type LeaveOutcome, type Branches } from '../session/records/branches.ts';

const failed = 'The rewind failed, so your lab continues from where it was.';
const howToReturn = 'To return to where you were, use “Previous runs” in the clock menu.';

const outcomeMessages: Readonly<Record<LeaveOutcome, string>> = {
  kept: howToReturn,
  within: '',
  full: 'Browser storage is full, so the run that you left isn’t saved yet.',
};

export interface Standby {
  /** Whether the expected rewind would have nothing left to replay. */
  readonly isReady: ReadonlySignal<boolean>;
  /** Hands over its replay, if that leads to where `request` does. */
  take(request: OpenRequest): BackgroundReplay | undefined;
}

const rewinders = new WeakMap<LabSession, Rewinder>();

/** Returns the session's shared instance, so that only one rewind runs at a time. */
export function rewinderOf(session: LabSession, relay: Relay): Rewinder {
  const rewinder = rewinders.get(session) ?? new Rewinder(session, session.recordStore!, relay);
  rewinders.set(session, rewinder);
  return rewinder;
}

export class Rewinder {
  /** What the reader has done, oldest first. */
  readonly actions = computed(() => {
    const inputs = this.#recordStore.inputs.value;
    const secret = findSecretFault(this.#session, inputs);
    const { steps } = this.#session.words;
    return actionsOf(inputs).map((one) => {
      const name = one.before === secret ? 'Break something' : nameSetupMarks(one.name, steps);
      return { ...one, name };
    });
  });
  /** What Undo would take back. */
  readonly undoable = computed(() =>
    this.#session.queue.hasEarlyInput.value ? 'the waiting input' : this.actions.value.at(-1)?.name,
  );
  readonly branches: Branches;
  /** The destination of the rewind in progress, and its progress from 0 to 1. */
  readonly progress = signal<{ readonly to: string; readonly share: number } | undefined>(
    undefined,
  );
  readonly standby = signal<Standby | undefined>(undefined);
  /** Where the next rewind is likely to go, if it's not an Undo. The standby waits there. */
  readonly expected = signal<LabRecord | undefined>(undefined);
  readonly #session: LabSession;
  readonly #recordStore: RecordStore;
  readonly #relay: Relay;
  #replay: BackgroundReplay | undefined;
  /** The record that `#replay` is restoring. */
  #destination: LabRecord | undefined;

  constructor(session: LabSession, recordStore: RecordStore, relay: Relay) {
    this.#session = session;
    this.#recordStore = recordStore;
    this.#relay = relay;
    this.branches = branchesOf(recordStore);
  }

  /** Rewinds to just before an action. */
  async goBefore(action: Action): Promise<void> {
    const { record } = this.#recordStore;
    if (record !== undefined) await this.#go(cutBefore(record, action), `before ${action.name}`);
  }

  /** Rewinds to a moment that the reader is looking back at. */
  async goTo(atUs: number): Promise<void> {
    const { record } = this.#recordStore;
    if (record === undefined) return;
    const to = formatSeconds(atUs);
    const ticksUs = this.#session.steps.peek().flatMap(({ tasksDoneUs = [] }) => tasksDoneUs);
    const reopened = ticksUs.some((us) => us > atUs) ? ' Later tasks are open again.' : '';
    await this.#go(cutAt(record, atUs), to, `Restored to ${to}.${reopened}`);
  }

  /** The request that the next rewind is likely to make. There must be an action to undo. */
  get expectedRequest(): OpenRequest {
    const latest = this.actions.peek().at(-1)!;
    return this.#requestFor(this.expected.peek() ?? cutBefore(this.#recordStore.record!, latest));
  }

  /** Goes back to before the latest action, unless a rewind is already running. */
  async undo(): Promise<void> {
    if (this.progress.peek() !== undefined) return;
    const { queue } = this.#session;
    // Input that waits for the lab to start is more recent than anything in the record.
    if (queue.hasEarlyInput.peek()) return queue.dropEarly('undone');
    const latest = this.actions.peek().at(-1);
    const { record } = this.#recordStore;
    if (latest === undefined || record === undefined) return;
    const message = formatUndo(latest, this.actions.peek().at(-2));
    await this.#go(cutBefore(record, latest), `before ${latest.name}`, message);
  }

  /** Switches to a previous run. */
  async take(branch: LabRecord, name: string): Promise<void> {
    await this.#go(branch, `after ${name}`);
  }

  /** Abandons the rewind and releases queued input to the current lab. */
  readonly cancel = (): void => {
    this.#replay?.cancel();
    this.#replay = undefined;
    this.progress.value = undefined;
    this.#session.hold('rewind', false);
  };

  /** Call when the page unloads. Stores the destination, so that the next visit opens there. */
  leave(): void {
    if (this.#replay === undefined) return;
    this.#session.close();
    this.#store(this.#destination!);
  }

  async #go(record: LabRecord, to: string, message = `Restored to ${to}.`): Promise<void> {
    this.#replay?.cancel();
    this.#session.hold('rewind', true);
    this.#session.signal.addEventListener('abort', this.cancel);
    // They may be about the previous rewind.
    this.#session.rewindFailure.value = undefined;
    this.#session.statusMessage.value = '';
    this.progress.value = { to, share: 0 };
    const request = this.#requestFor(record);
    const begun = this.standby.peek()?.take(request);
    const replay = begun ?? new BackgroundReplay(this.#relay.start, request);
    replay.onShare = (share) => {
      if (this.#replay === replay) this.progress.value = { to, share };
    };
    this.#replay = replay;
    this.#destination = record;
    try {
      const host = await replay.arrival;
      if (this.#replay === replay) this.#arrive(record, host, message);
    } catch (error) {
      if (this.#replay !== replay) return;
      if (begun) return this.#go(record, to, message);
      this.cancel();
      const { cause } = error as { cause?: CrashCause };
      if (cause) this.#session.rewindFailure.value = loadFailures[cause];
      else this.#session.statusMessage.value = failed;
    }
  }

  #requestFor(record: LabRecord): OpenRequest {
    const { firstStep, words, clock } = this.#session;
    const build = buildOf(words.profile);
    const asking = new RecordStore(
      words.id,
      build,
      firstStep === undefined ? {} : { step: firstStep },
    );
    asking.adopt(record);
    const { replay, ...request } = this.#relay.withPage(asking.open([]));
    const { speed } = clock.value;
    const asRewind = { rechecksSteps: true, isHidden: true };
    return { ...request, speed, ...(replay && { replay: { ...replay, ...asRewind } }) };
  }

  /** Makes `record` the saved run, and the current one a previous run. */
  #store(record: LabRecord): LeaveOutcome {
    const isPrevious = this.branches.all.value.includes(record);
    const restoreBranches = this.branches.backUp();
    const outcome = this.branches.leave(this.#recordStore.record, record);
    this.#recordStore.exchange(record);
    // If the restored run couldn't be saved as the current run, keep it among the stored previous
    // runs.
    if (isPrevious && !this.#recordStore.isSaving) restoreBranches();
    return outcome;
  }

  #arrive(record: LabRecord, host: LabHost, message: string): void {
    const session = this.#session;
    const { start } = this.#relay;
    // The reader may have paused or resumed during the replay.
    const { speed } = session.clock.peek();
    const outcomeMessage = outcomeMessages[this.#store(record)];
    this.#replay = undefined;
    this.progress.value = undefined;
    this.#relay.startAt(host);
    session.open();
    session.setSpeed(speed);
    session.followRewind();
    this.#relay.startAt(start);
    // Set the message after the restored lab's buffered replies have been delivered.
    queueMicrotask(() => {
      session.statusMessage.value = `${message} ${outcomeMessage}`.trimEnd();
    });
  }
}

/** A command may have changed nothing, so that undoing it seems to fail. Say what comes next. */
function formatUndo({ line, name }: Action, previous: Action | undefined): string {
  const next = line !== undefined && previous ? ` Undo again for ${previous.name}.` : '';
  return `Undid ${name}.${next}`;
}
