import type { ClusterState } from '../../../labs/host/protocol/protocol.ts';
import { CHANGE_RANK, type Change } from './change.ts';

/** The narration may lag this many lines behind the cluster. */
const PENDING_MAX = 3;

export interface Line extends Change {
  /** When it happened, as shown. Messages from the lab itself have no time. */
  readonly time?: string;
}

/** Decides which line is on screen when changes arrive faster than anyone can read them. */
export class LineQueue {
  current: Line | undefined;
  /** True until the current line has been on screen for long enough. */
  isHeld = false;
  #pending: Line[] = [];
  /** The last line shown that can't become outdated. It's shown again if the current line does. */
  #latestEvent: Line | undefined;

  /** Adds the changes of one moment, most important first. */
  add(lines: readonly Line[]): void {
    const [first] = lines;
    if (!first) return;
    const shown = new Set([this.current, ...this.#pending].map((line) => line?.subject));
    const subjects = new Set<string>();
    // After the first line, skip minor details unless they update a line that is shown or queued.
    const fresh = lines.filter(({ subject, rank }, index) => {
      const isRepeat = subjects.has(subject);
      subjects.add(subject);
      return !isRepeat && (index === 0 || rank > CHANGE_RANK.detail || shown.has(subject));
    });
    const isCause = first.rank === CHANGE_RANK.cause;
    const earlier = isCause
      ? []
      : this.#pending.filter(
          ({ subject, rank }) => rank > CHANGE_RANK.detail && !subjects.has(subject),
        );
    // Always keep the newest change's main line, so that the narration ends on the latest state.
    const others = [...earlier.toReversed(), ...fresh.slice(1)].sort((a, b) => b.rank - a.rank);
    const retained = new Set([first, ...others.slice(0, PENDING_MAX - 1)]);
    this.#pending = [...earlier, ...fresh].filter((line) => retained.has(line));
    if (isCause || !this.isHeld) this.advance();
  }

  /**
   * Drops the lines that are no longer true, including the current one even if it has just
   * appeared.
   */
  dropOutdated(cluster: ClusterState): void {
    const isTrue = (line: Line): boolean => line.isTrueOf?.(cluster) ?? true;
    this.#pending = this.#pending.filter(isTrue);
    if (!this.current || isTrue(this.current)) return;
    this.current = this.#latestEvent;
    this.advance();
  }

  /** Shows a line at once, without dropping those that are waiting. */
  interrupt(line: Line): void {
    this.current = line;
    this.isHeld = true;
  }

  /** Moves on if another line is waiting. */
  advance(): void {
    const next = this.#pending.shift();
    this.isHeld = next !== undefined;
    this.current = next ?? this.current;
    if (next && !next.isTrueOf) this.#latestEvent = next;
  }
}
