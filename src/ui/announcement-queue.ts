/* Decides what a screen reader hears, and in which order. announce.ts connects it to the page. */

/** In the order in which they're spoken, if they arrive together. */
const KINDS = ['reply', 'output', 'task', 'explanation', 'cluster'] as const;

/** A `reply` answers a key or a click. `cluster` news waits for a pause, and may be replaced. */
export type AnnouncementKind = (typeof KINDS)[number];

export interface Announcement {
  readonly text: string;
  readonly kind: AnnouncementKind;
  /** A message replaces any waiting one on the same topic. */
  readonly topic?: string | undefined;
}

/** Beyond this, the oldest output is dropped, since the reader can still review it. */
export const PENDING_MESSAGES_MAX = 20;
/** Messages that follow each other this closely are sorted together. */
const GATHER_MS = 150;
const GATHER_MS_MAX = 1_000;
/** The same message within this time is taken to come from a second view of one event. */
const REPEAT_MS = 1_000;
/** A page can't tell when a screen reader has finished, so this estimates it. */
const CHARACTER_MS = 40;
const SPEAKING_MS_MAX = 10_000;
const TYPING_PAUSE_MS = 1_000;

export class AnnouncementQueue {
  readonly #speak: (texts: readonly string[]) => void;
  #pending: Announcement[] = [];
  #spoken: readonly Announcement[] = [];
  #spokenMs = 0;
  #quietMs = 0;
  #gatheringMs: number | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(speak: (texts: readonly string[]) => void) {
    this.#speak = speak;
  }

  add(message: Announcement): void {
    const { text, topic } = message;
    if (text === '' || this.#isRepeat(message)) return;
    // News about the cluster that's still waiting would be taken for the new step's.
    const pending = this.#pending
      .filter((one) => topic === undefined || one.topic !== topic)
      .filter((one) => topic !== 'step' || one.kind !== 'cluster');
    pending.push(message);
    if (pending.length > PENDING_MESSAGES_MAX) {
      const oldestOutput = pending.findIndex(({ kind }) => kind === 'output');
      pending.splice(Math.max(0, oldestOutput), 1);
    }
    this.#pending = pending;
    this.#gatheringMs ??= Date.now();
    this.#flushIn(Math.min(GATHER_MS, this.#gatheringMs + GATHER_MS_MAX - Date.now()));
  }

  /** Typing cuts off earlier speech, so news waits only for a pause in the typing. */
  handleTyping(): void {
    this.#quietMs = Date.now() + TYPING_PAUSE_MS;
    if (this.#gatheringMs === undefined && this.#pending.length > 0) this.#flushIn(TYPING_PAUSE_MS);
  }

  /** After a rewind, news that's still waiting describes something that never happened. */
  dropClusterNews(): void {
    this.#pending = this.#pending.filter(({ kind }) => kind !== 'cluster');
  }

  #isRepeat({ kind, text }: Announcement): boolean {
    // A program may print the same line twice, and a reader may press the same key twice.
    if (kind === 'output' || kind === 'reply') return false;
    const recent = Date.now() - this.#spokenMs < REPEAT_MS ? this.#spoken : [];
    return [...recent, ...this.#pending].some((one) => one.text === text);
  }

  #flushIn(delayMs: number): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#flush(), delayMs);
  }

  #flush(): void {
    const nowMs = Date.now();
    const urgent = this.#pending.filter(({ kind }) => kind !== 'cluster');
    const due = urgent.length > 0 || nowMs < this.#quietMs ? urgent : this.#pending;
    due.sort((a, b) => KINDS.indexOf(a.kind) - KINDS.indexOf(b.kind));
    this.#pending = this.#pending.filter((one) => !due.includes(one));
    this.#gatheringMs = undefined;
    if (due.length > 0) {
      const texts = due.map(({ text }) => text);
      const endMs = Math.max(nowMs, this.#quietMs) + texts.join('').length * CHARACTER_MS;
      [this.#spoken, this.#spokenMs] = [due, nowMs];
      this.#quietMs = Math.min(endMs, nowMs + SPEAKING_MS_MAX);
      this.#speak(texts);
    }
    if (this.#pending.length > 0) this.#flushIn(this.#quietMs - nowMs);
  }
}
