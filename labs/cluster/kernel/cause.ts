/*
 * Causality tracking: which user input triggered the code that is running now.
 *
 * Components need no code for this. The kernel stores the current cause with each event and wake-up
 * and restores it when they run, so a packet carries its sender's cause to the thread it wakes. A
 * thread can also have a fixed cause: threads of a typed command do, and so does a request's thread
 * until its response begins. Queues carry a cause along with `keepCause` and `takeCause`.
 *
 * A cause expires a while after its command ends. It doesn't extend to daemons that the command
 * only started, or to code that polls for changes.
 *
 * A cause without inputs is hidden. It marks the lab's own commands, which observers leave out.
 *
 * Causes are for observers only. They must never affect the simulation or its trace.
 */
import type { Process } from './process.ts';
import { SECOND } from './time.ts';

/** How long after a command ends its effects are still attributed to it. */
const CAUSE_TTL_US = 30 * SECOND;

/** One user input, or several whose effects were batched together. */
export class Cause {
  /** The sequence numbers of the inputs. */
  readonly inputs: readonly number[];
  /** Called for each process that gets this cause, before it runs. */
  onSpawn: ((process: Process) => void) | undefined;
  readonly #parts: readonly Cause[];
  #running = 0;
  #endsAtUs: number;

  constructor(inputs: readonly number[], nowUs: number, parts: readonly Cause[] = []) {
    this.inputs = inputs;
    this.#parts = parts;
    this.#endsAtUs = nowUs + CAUSE_TTL_US;
    hasAnyCause = true;
  }

  /**
   * Keeps the cause from expiring. `change` is 1 when a program started by this input begins, -1
   * when such a program exits, and 0 when more input arrives.
   */
  count(change: 1 | 0 | -1, nowUs: number): void {
    this.#running += change;
    this.#endsAtUs = nowUs + CAUSE_TTL_US;
    for (const part of this.#parts) part.count(change, nowUs);
  }

  get isHidden(): boolean {
    return this.inputs.length === 0;
  }

  isOver(nowUs: number): boolean {
    return this.#running === 0 && nowUs > this.#endsAtUs;
  }
}

/** False until the first user input, so that cause lookups can be skipped until then. */
let hasAnyCause = false;
/** The cause of the current step. */
let current: Cause | undefined;
/** The fixed cause of the running thread, if it has one. It overrides any inherited cause. */
let own: Cause | undefined;
const kept = new WeakMap<object, Cause>();

/** Returns the current cause, or undefined if no user input triggered this step. */
export function currentCause(): Cause | undefined {
  return current;
}

/** Whether the running code works for one of the lab's own commands, such as a check. */
export function isCauseHidden(): boolean {
  return current?.isHidden === true;
}

/** Called by the kernel to set the cause of the code it runs next. */
export function enterCause(cause: Cause | undefined, ofThread: Cause | undefined): void {
  own = ofThread;
  current = ofThread ?? cause;
}

/**
 * Returns a function that restores the current cause. The kernel uses this when it has to pause for
 * a module to load.
 */
export function saveCause(): () => void {
  const saved = [current, own] as const;
  return () => void ([current, own] = saved);
}

/** Runs a function with exactly this cause, or with none if it is undefined. */
export function withCause<T>(cause: Cause | undefined, run: () => T): T {
  const currentBefore = current;
  const ownBefore = own;
  current = cause;
  own = cause;
  try {
    return run();
  } finally {
    current = currentBefore;
    own = ownBefore;
  }
}

/** Attaches the current cause to an item that is being queued. */
export function keepCause(thing: object): void {
  if (current !== undefined) kept.set(thing, current);
}

/** Makes a dequeued item's cause the current one, unless the running thread has a fixed cause. */
export function takeCause(thing: object): void {
  if (hasAnyCause) current = own ?? kept.get(thing);
}

/** Runs a function with the combined causes of several queued items. */
export function withCausesOf(things: readonly object[], run: () => void): void {
  if (!hasAnyCause || things.length === 0) run();
  else withCause(causeOf(things), run);
}

/** Combines the causes attached to queued items. Returns undefined if none has one. */
export function causeOf(things: readonly object[]): Cause | undefined {
  if (things.length === 1) return kept.get(things[0]!);
  const parts = new Set<Cause>();
  for (const thing of things) {
    const cause = kept.get(thing);
    if (cause !== undefined) parts.add(cause);
  }
  const [first] = parts;
  if (first === undefined || parts.size === 1) return first;
  return new Cause([...new Set([...parts].flatMap(({ inputs }) => inputs))], 0, [...parts]);
}
