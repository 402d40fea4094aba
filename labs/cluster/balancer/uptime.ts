/** Tracks the up/down state of a server or backend, and its total downtime. */
export class Uptime {
  isUp: boolean;
  changedUs: number;
  /** The number of transitions from up to down. */
  falls = 0;
  #downUs = 0;

  constructor(isUp: boolean, nowUs: number) {
    this.isUp = isUp;
    this.changedUs = nowUs;
  }

  /** Sets the state. `changedUs` is updated even if the state stays the same. */
  setUp(isUp: boolean, nowUs: number): void {
    if (!this.isUp) this.#downUs += nowUs - this.changedUs;
    if (this.isUp && !isUp) this.falls++;
    this.isUp = isUp;
    this.changedUs = nowUs;
  }

  downUs(nowUs: number): number {
    return this.#downUs + (this.isUp ? 0 : nowUs - this.changedUs);
  }
}
