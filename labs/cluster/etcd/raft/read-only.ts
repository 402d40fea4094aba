import type { Id } from './id.ts';
import type { MessageOf } from './message.ts';

/** A read that is waiting for a majority to confirm the leader. */
export interface PendingRead {
  readonly request: MessageOf<'MsgReadIndex'>;
  /** The commit index when the read arrived. The read can be served once this index is applied. */
  readonly index: number;
  readonly acks: Map<Id, boolean>;
}

/**
 * The leader's pending reads, in arrival order. Each has a context that is sent in heartbeats and
 * echoed in their responses. Confirming one read also confirms all earlier ones, because the member
 * has been the leader throughout.
 *
 * @see Raft thesis §6.4; etcd raft/read_only.go (v3.5)
 */
export class ReadOnly {
  #pending = new Map<string, PendingRead>();

  get size(): number {
    return this.#pending.size;
  }

  /** The newest read's context, which periodic heartbeats carry to confirm all pending reads. */
  get lastContext(): string {
    let last = '';
    if (this.#pending.size > 0) for (const context of this.#pending.keys()) last = context;
    return last;
  }

  /** Adds a read with the leader's own acknowledgement. Duplicate contexts are ignored. */
  add(request: MessageOf<'MsgReadIndex'>, index: number, leader: Id): void {
    if (this.#pending.has(request.context)) return;
    this.#pending.set(request.context, { request, index, acks: new Map([[leader, true]]) });
  }

  /** Records a heartbeat response. Returns the acks so far, or undefined for an unknown read. */
  ack(context: string, from: Id): ReadonlyMap<Id, boolean> | undefined {
    return this.#pending.get(context)?.acks.set(from, true);
  }

  /** Removes and returns the read with this context and all earlier ones. */
  advance(context: string): PendingRead[] {
    const confirmed: PendingRead[] = [];
    for (const [key, read] of this.#pending) {
      this.#pending.delete(key);
      confirmed.push(read);
      if (key === context) break;
    }
    return confirmed;
  }
}
