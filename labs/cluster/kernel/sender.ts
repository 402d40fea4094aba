import type { Connection } from './connection.ts';
import type { Kernel } from './kernel.ts';
import { dropsEverything } from './link.ts';
import type { NetworkNamespace } from './network-namespace.ts';
import type { PacketRoute } from './packet-filter.ts';
import { MILLISECOND, SECOND } from './time.ts';
import type { CancelWait } from './wait.ts';

const FIRST_RETRY_US = 200 * MILLISECOND;
const LONGEST_RETRY_US = 120 * SECOND;
/** How many packets Linux sends before it needs an acknowledgment (`TCP_INIT_CWND`). */
const WINDOW = 10;

/** The retransmission of a message that the peer already has, and ignores. */
const duplicate = (): void => undefined;

interface SenderHooks {
  /** Another host refused our data, or it stayed unacknowledged for too long. */
  readonly failed: (why: 'ECONNRESET' | 'ETIMEDOUT') => void;
  /** Every lost message has been sent again. */
  readonly caughtUp: () => void;
}

/**
 * The sending half of a connection's end, which keeps messages in order and resends lost ones.
 *
 * Lost messages are retransmitted after 0.2 s, 0.4 s, 0.8 s and so on. If a later message gets
 * through, the peer reports the gap and the lost one is resent immediately.
 *
 * If the return path drops everything, nothing is acknowledged. One window of messages still
 * arrives, until the first retransmission, and the rest wait as if they were lost.
 *
 * A connection to a virtual IP stays tied to the host that accepted it. After the IP moves, the
 * client's packets reach the new holder, which answers with a reset, or are dropped if no host
 * holds it. The old holder can no longer send from that IP.
 */
export class Sender {
  /** The ports and forwarding node that outgoing packets carry. */
  passage: PacketRoute = {};
  /** The same for the peer's acknowledgments. */
  returnPassage: PacketRoute = {};
  readonly #end: Connection;
  /** True if the server's address is a virtual IP, which can move to another host. */
  readonly #canMove: boolean;
  readonly #hooks: SenderHooks;
  #lastArrivalUs = 0;
  #unsent: (() => void)[] = [];
  /** How many more messages may follow an unacknowledged one. */
  #windowLeft = 0;
  #retryUs = FIRST_RETRY_US;
  #retrySinceUs = 0;
  #stopRetry: CancelWait = () => undefined;

  constructor(end: Connection, canMove: boolean, hooks: SenderHooks) {
    this.#end = end;
    this.#canMove = canMove;
    this.#hooks = hooks;
  }

  get hasUnsent(): boolean {
    return this.#unsent.length > 0;
  }

  get isBlocked(): boolean {
    const { netns, remote } = this.#end;
    const path = this.#kernel.network.path(netns, remote.netns, this.passage);
    return dropsEverything(path) || this.#losesAcks();
  }

  get retryingUs(): number {
    return this.hasUnsent ? this.#kernel.nowUs - this.#retrySinceUs : 0;
  }

  get stalledUs(): number {
    return this.hasUnsent && this.isBlocked ? this.retryingUs : 0;
  }

  /** Sends in order. A lost message, and everything after it, is queued for retransmission. */
  send(arrive: () => void): number | undefined {
    if (this.#windowLeft > 0) return this.#sendInWindow(arrive);
    if (this.#unsent.length > 0) {
      this.#unsent.push(arrive);
      if (this.#getsThrough()) this.#retrySoon();
      return undefined;
    }
    const arrivesAtUs = this.#trySend(arrive);
    const isLost = arrivesAtUs === undefined;
    if (isLost || this.#losesAcks()) {
      this.#unsent.push(isLost ? arrive : duplicate);
      this.#windowLeft = isLost ? 0 : WINDOW - 1;
      this.#retryUs = FIRST_RETRY_US;
      this.#retrySinceUs = this.#kernel.nowUs;
      this.#armRetry();
    }
    return arrivesAtUs;
  }

  /** Sends a packet that is never retransmitted, such as a reset, behind the data in flight. */
  sendOnce(to: NetworkNamespace, arrive: () => void): void {
    this.#kernel.network.transmit(this.#end.netns, to, arrive, this.#lastArrivalUs, this.passage);
  }

  /** Drops the lost messages and stops retransmitting. */
  stop(): void {
    this.#stopRetry();
    this.#unsent = [];
    this.#windowLeft = 0;
  }

  #sendInWindow(arrive: () => void): number | undefined {
    const arrivesAtUs = this.#trySend(arrive);
    if (arrivesAtUs === undefined) {
      this.#unsent.push(arrive);
      this.#windowLeft = 0;
    } else this.#windowLeft--;
    return arrivesAtUs;
  }

  /** Partial loss doesn't count, because each acknowledgment covers all earlier data. */
  #losesAcks(): boolean {
    const { netns, remote } = this.#end;
    const { network, settings } = this.#kernel;
    if (!settings.tcpNeedsAcks) return false;
    return dropsEverything(network.path(remote.netns, netns, this.returnPassage));
  }

  /** Whether a message sent after a lost one reaches the peer, which then reports the gap. */
  #getsThrough(): boolean {
    const { netns } = this.#end;
    const { network } = this.#kernel;
    const to = this.#reach();
    if (to === undefined || network.path(netns, to, this.passage).loss === 0) return false;
    const arrivesAtUs = network.transmit(netns, to, () => undefined, 0, this.passage);
    return arrivesAtUs !== undefined && !this.#losesAcks();
  }

  /** Fast retransmit after one round trip, like Linux's RACK without its reordering window. */
  #retrySoon(): void {
    const { netns, remote } = this.#end;
    const { network } = this.#kernel;
    const there = network.path(netns, remote.netns, this.passage).latencyUs;
    const back = network.path(remote.netns, netns, this.passage).latencyUs;
    this.#stopRetry();
    this.#stopRetry = this.#kernel.after(there + back, () => this.#retry());
  }

  #trySend(arrive: () => void): number | undefined {
    const { netns, remote } = this.#end;
    const to = this.#reach();
    if (to === undefined) return undefined;
    const run = to === remote.netns ? arrive : this.#refusedBy(to);
    const { network } = this.#kernel;
    const atUs = network.transmit(netns, to, run, this.#lastArrivalUs, this.passage);
    if (atUs !== undefined) this.#lastArrivalUs = atUs;
    return atUs;
  }

  /**
   * Returns the callback to run when our data reaches `other`, a host that doesn't know this
   * connection. That host replies with a reset.
   */
  #refusedBy(other: NetworkNamespace): () => void {
    const reset = (): void => this.#hooks.failed('ECONNRESET');
    return () => void this.#kernel.network.transmit(other, this.#end.netns, reset);
  }

  /**
   * The network namespace that our packets currently reach. It's normally the peer's, but differs
   * once a virtual IP has moved to another host.
   */
  #reach(): NetworkNamespace | undefined {
    const { netns, remote } = this.#end;
    if (!this.#canMove) return remote.netns;
    if (!netns.holds(this.#end.localAddress)) return undefined;
    return this.#kernel.network.find(this.#end.peer!.localAddress, netns);
  }

  #armRetry(): void {
    const kernel = this.#kernel;
    const leftUs = this.#retrySinceUs + this.#end.userTimeoutUs - kernel.nowUs;
    this.#stopRetry = kernel.after(Math.min(this.#retryUs, leftUs), () => this.#retry());
  }

  #retry(): void {
    const { nowUs } = this.#kernel;
    const before = this.#unsent.length;
    this.#windowLeft = 0;
    while (this.#unsent.length > 0 && this.#trySend(this.#unsent[0]!) !== undefined) {
      if (this.#losesAcks()) {
        this.#unsent[0] = duplicate;
        break;
      }
      this.#unsent.shift();
    }
    if (this.#unsent.length === 0) {
      this.#hooks.caughtUp();
      return;
    }
    if (this.#unsent.length < before) {
      this.#retrySinceUs = nowUs;
      this.#retryUs = FIRST_RETRY_US;
    } else if (nowUs - this.#retrySinceUs >= this.#end.userTimeoutUs) {
      this.#hooks.failed('ETIMEDOUT');
      return;
    } else {
      this.#retryUs = Math.min(this.#retryUs * 2, LONGEST_RETRY_US);
    }
    if (this.#unsent.length > 1 && this.#getsThrough()) this.#retrySoon();
    else this.#armRetry();
  }

  get #kernel(): Kernel {
    return this.#end.netns.host.kernel;
  }
}
