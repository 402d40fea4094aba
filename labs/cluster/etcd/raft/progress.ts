/**
 * How the leader replicates to a follower.
 *
 * - `StateProbe`: the match point is unknown. Send one MsgApp per heartbeat until one is accepted.
 * - `StateReplicate`: stream entries without waiting for responses, up to the in-flight limit.
 * - `StateSnapshot`: the entries it needs are compacted. Pause until it has the snapshot.
 */
export type ProgressState = 'StateProbe' | 'StateReplicate' | 'StateSnapshot';

/**
 * The leader's view of one member's log. `match` is the highest index known to be on that member's
 * disk and `next` is the next one to send, so `match < next`. As upstream, followers also keep
 * these but don't use them.
 *
 * @see etcd raft/tracker/progress.go and inflights.go (v3.5)
 */
export class Progress {
  match: number;
  next: number;
  isLearner: boolean;
  state: ProgressState = 'StateProbe';
  pendingSnapshot = 0;
  /** Whether the member has responded since the last quorum check. */
  recentActive = false;
  /** True while a probe is in flight. Cleared by its response or by a heartbeat response. */
  probeSent = false;
  /** The last index of each unacknowledged MsgApp, oldest first; at most `#inflightsMax`. */
  #inflights: number[] = [];
  readonly #inflightsMax: number;

  constructor(match: number, next: number, isLearner: boolean, inflightsMax: number) {
    this.match = match;
    this.next = next;
    this.isLearner = isLearner;
    this.#inflightsMax = inflightsMax;
  }

  get inflights(): number {
    return this.#inflights.length;
  }

  get isFull(): boolean {
    return this.#inflights.length >= this.#inflightsMax;
  }

  get isPaused(): boolean {
    if (this.state === 'StateProbe') return this.probeSent;
    return this.state === 'StateSnapshot' || this.isFull;
  }

  becomeProbe(): void {
    const from = this.state === 'StateSnapshot' ? this.pendingSnapshot : 0;
    this.#become('StateProbe');
    this.next = Math.max(this.match, from) + 1;
  }

  becomeReplicate(): void {
    this.#become('StateReplicate');
    this.next = this.match + 1;
  }

  becomeSnapshot(index: number): void {
    this.#become('StateSnapshot');
    this.pendingSnapshot = index;
  }

  /** Records that a MsgApp ending at index `last` was sent. */
  sentEntries(last: number): void {
    if (this.state === 'StateProbe') {
      this.probeSent = true;
      return;
    }
    this.next = last + 1;
    this.#inflights.push(last);
  }

  /** Records an acknowledgement. Returns false if it is stale or a duplicate. */
  maybeUpdate(index: number): boolean {
    const isNew = index > this.match;
    if (isNew) {
      this.match = index;
      this.probeSent = false;
    }
    this.next = Math.max(this.next, index + 1);
    return isNew;
  }

  /**
   * Lowers `next` after a rejection. Returns false if the rejection is stale.
   *
   * @param rejected - The `index` of the rejected MsgApp.
   * @param hint - Where the logs may match.
   */
  maybeDecrTo(rejected: number, hint: number): boolean {
    if (this.state === 'StateReplicate') {
      if (rejected <= this.match) return false;
      this.next = this.match + 1;
      return true;
    }
    if (this.next - 1 !== rejected) return false;
    this.next = Math.max(Math.min(rejected, hint + 1), 1);
    this.probeSent = false;
    return true;
  }

  /** Frees the in-flight slots of messages acknowledged up to `index`. */
  freeInflights(index: number): void {
    let count = 0;
    while (count < this.#inflights.length && this.#inflights[count]! <= index) count += 1;
    if (count > 0) this.#inflights.splice(0, count);
  }

  /** Frees one slot so that replication can resume even if every in-flight message was lost. */
  freeFirstInflight(): void {
    this.#inflights.shift();
  }

  /** Formats the progress as upstream's log lines do. */
  toString(): string {
    let text = `${this.state} match=${this.match} next=${this.next}`;
    if (this.isLearner) text += ' learner';
    if (this.isPaused) text += ' paused';
    if (this.pendingSnapshot > 0) text += ` pendingSnap=${this.pendingSnapshot}`;
    if (!this.recentActive) text += ' inactive';
    if (this.inflights > 0) text += ` inflight=${this.inflights}${this.isFull ? '[full]' : ''}`;
    return text;
  }

  #become(state: ProgressState): void {
    this.state = state;
    this.probeSent = false;
    this.pendingSnapshot = 0;
    this.#inflights.length = 0;
  }
}
