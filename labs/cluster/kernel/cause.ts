/*
 * Why something happens: which input of the reader has set it off.
 *
 * No component needs code for it. The kernel notes with each event and each wake what they are
 * caused by, and says so again when they run; so a packet has the cause of its sender, and whoever
 * it wakes goes on with it. A thread may have a cause of its own: those of a program that somebody
 * has typed, and of a request until its answer begins. What waits in a queue keeps its cause with
 * `keepCause`, and whoever takes it out takes it on with `takeCause`.
 *
 * It ends a while after the command itself. Not followed are daemons that a command has merely
 * started, and whoever looks for himself what has changed.
 *
 * Nothing in a lab may act on it: it is for onlookers, and leaves no trace.
 */
import { SECOND } from './time.ts';

/** For how long what others do in answer still counts, once the command has ended. */
const FOLLOWED_US = 30 * SECOND;

/** One input, or several where their consequences travel together. */
export class Cause {
  /** The numbers of the inputs. */
  readonly inputs: readonly number[];
  readonly #parts: readonly Cause[];
  #running = 0;
  #endsAtUs: number;

  constructor(inputs: readonly number[], nowUs: number, parts: readonly Cause[] = []) {
    this.inputs = inputs;
    this.#parts = parts;
    this.#endsAtUs = nowUs + FOLLOWED_US;
    wasAny = true;
  }

  /** A program that was typed has started, or ended; 0 where it goes on to be typed. */
  count(change: 1 | 0 | -1, nowUs: number): void {
    this.#running += change;
    this.#endsAtUs = nowUs + FOLLOWED_US;
    for (const part of this.#parts) part.count(change, nowUs);
  }

  isOver(nowUs: number): boolean {
    return this.#running === 0 && nowUs > this.#endsAtUs;
  }
}

/** Nothing is looked up before the first input: a cluster that nobody touches pays nothing. */
let wasAny = false;
/** Why the present step happens. */
let current: Cause | undefined;
/** The cause that the running thread has of its own: it goes before all others. */
let own: Cause | undefined;
const kept = new WeakMap<object, Cause>();

/** Why what happens now happens; undefined where nobody has asked for it. */
export function causeNow(): Cause | undefined {
  return current;
}

/** For the kernel: what runs next has this cause. */
export function enterCause(cause: Cause | undefined, ofThread: Cause | undefined): void {
  own = ofThread;
  current = ofThread ?? cause;
}

/** For the kernel: returns a function that restores the current cause after a stall. */
export function saveCause(): () => void {
  const saved = [current, own] as const;
  return () => void ([current, own] = saved);
}

/** Does something as caused by this alone; by nothing where it is left out. */
export function withCause<T>(cause: Cause | undefined, run: () => T): T {
  const before = [current, own] as const;
  current = cause;
  own = cause;
  try {
    return run();
  } finally {
    [current, own] = before;
  }
}

/** Notes with a thing that has to wait why it is there. */
export function keepCause(thing: object): void {
  if (current !== undefined) kept.set(thing, current);
}

/** Goes on with the cause of a thing that has waited. */
export function takeCause(thing: object): void {
  if (wasAny) current = own ?? kept.get(thing);
}

/** Does something that several things have led to. */
export function withCausesOf(things: readonly object[], run: () => void): void {
  if (!wasAny || things.length === 0) run();
  else withCause(causeOf(things), run);
}

/** What has led to some things that have waited; undefined where no input has. */
export function causeOf(things: readonly object[]): Cause | undefined {
  const parts = new Set<Cause>();
  for (const thing of things) {
    const cause = kept.get(thing);
    if (cause !== undefined) parts.add(cause);
  }
  const [first] = parts;
  if (first === undefined || parts.size === 1) return first;
  return new Cause([...new Set([...parts].flatMap(({ inputs }) => inputs))], 0, [...parts]);
}
