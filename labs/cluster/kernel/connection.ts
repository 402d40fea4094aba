import { COST, countPass } from './cpu.ts';
import { Condition } from './condition.ts';
import type { Kernel } from './kernel.ts';
import type { Listener } from './listener.ts';
import type { NetworkNamespace } from './network-namespace.ts';
import type { Process } from './process.ts';
import type { Destination } from './packet-filter.ts';
import { Sender } from './sender.ts';
import { SECOND } from './time.ts';
import type { Task, Wait } from './wait.ts';

/**
 * A complete message on a connection. `kind` labels it in the trace and the diagram. Both ends
 * share `body`, so it must not be mutated after sending.
 */
export interface Message {
  readonly kind: string;
  readonly body: unknown;
}

/** Why a connection ended. 'EOF' means the peer closed it, and 'closed' means this end did. */
export type ConnectionEnd = 'EOF' | 'ECONNRESET' | 'ETIMEDOUT' | 'closed';

export interface RemoteEnd {
  readonly netns: NetworkNamespace;
  readonly address: string;
  readonly port: number;
}

/** How a connection's SYN reached the server. */
export interface Route {
  /** The server's real IP address, which differs from the dialled one after DNAT. */
  readonly address: string;
  /**
   * The node that forwards the connection to another node, using its own IP as the source (SNAT).
   */
  readonly via?: NetworkNamespace;
}

/** Callbacks for incoming messages. `ended` may be called more than once. */
export interface Handler {
  readonly take: (message: Message) => void;
  readonly ended: (why: ConnectionEnd) => void;
}

/** Linux gives up on unacknowledged data after about 15 minutes (`tcp_retries2`). */
const GIVES_UP_US = 924 * SECOND;

/**
 * One end of a TCP connection. Messages arrive in order and at most once.
 *
 * Lost messages are retransmitted (sender.ts), so a short partition looks like a delay and a long
 * one like a hang. When a process exits, its peers read 'EOF'. A host that loses power sends
 * nothing, and after rebooting it answers old connections with a reset.
 *
 * Not modelled: flow control (a sender is never slowed down), and ACKs as packets of their own.
 */
export class Connection {
  /** The owning process. This end closes when it exits. */
  process: Process;
  readonly netns: NetworkNamespace;
  readonly localAddress: string;
  readonly localPort: number;
  readonly remote: RemoteEnd;
  readonly #sender: Sender;
  readonly #inbox: Message[] = [];
  readonly #changed = new Condition();
  #handler: Handler | undefined;
  #isParked = false;
  #ends: Connection['ends'] | undefined;
  #peer: Connection | undefined;
  #end: ConnectionEnd | undefined;
  #isClosed = false;
  /** How long data may stay unacknowledged, like TCP_USER_TIMEOUT. */
  userTimeoutUs = GIVES_UP_US;

  private constructor(process: Process, local: Destination, remote: RemoteEnd, canMove: boolean) {
    this.process = process;
    this.netns = process.netns;
    this.localAddress = local.address;
    this.localPort = local.port;
    this.remote = remote;
    this.#sender = new Sender(this, canMove, {
      failed: (why) => this.#reset(why),
      caughtUp: () => {
        if (this.#isClosed) this.netns.connections.delete(this);
      },
    });
    process.hold(this);
    this.netns.connections.add(this);
  }

  /**
   * Creates both ends after a handshake and returns the client's. `wanted` is the destination that
   * the client dialled, before any NAT.
   */
  static open(process: Process, listener: Listener, wanted: Destination, route: Route): Connection {
    const { netns } = process;
    const { netns: target } = listener;
    const { address, via } = route;
    const canMove = target.movableAddresses.has(address);
    const client = {
      address: netns.sourceFor(target, wanted.address, address),
      port: netns.takePort(),
    };
    const near = new Connection(process, client, remoteEnd(target, wanted), canMove);
    const server = { address, port: listener.port };
    const apparentClient = via ? { address: via.addresses[0]!, port: client.port } : client;
    const far = new Connection(listener.process, server, remoteEnd(netns, apparentClient), canMove);
    near.#peer = far;
    far.#peer = near;
    near.#sender.passage = { via, ports: { source: client.port, destination: server.port } };
    far.#sender.passage = { via, ports: { source: server.port, destination: client.port } };
    near.#sender.returnPassage = far.#sender.passage;
    far.#sender.returnPassage = near.#sender.passage;
    if (!listener.offer(far)) far.release(false);
    return near;
  }

  /** The actual other end, regardless of NAT. For observers only. */
  get peer(): Connection | undefined {
    return this.#peer;
  }

  /** Whether new messages would wait behind a lost one. For observers only. */
  get isRetransmitting(): boolean {
    return this.#sender.hasUnsent;
  }

  /** How long a lost message has waited to get through, or 0. For observers only. */
  get retryingUs(): number {
    return this.#sender.retryingUs;
  }

  /** Both ends as `address:port`, such as `10.0.0.21:40112`. */
  get ends(): { readonly local: string; readonly remote: string } {
    const { localAddress, localPort, remote } = this;
    this.#ends ??= {
      local: `${localAddress}:${localPort}`,
      remote: `${remote.address}:${remote.port}`,
    };
    return this.#ends;
  }

  /** Why the connection ended. Undefined while it is open or has unread messages. */
  get ended(): ConnectionEnd | undefined {
    return this.#inbox.length > 0 ? undefined : this.#end;
  }

  /** True once this end was closed, by us or by the peer. */
  get isOver(): boolean {
    return this.#isClosed || this.#end !== undefined;
  }

  /** Whether the network drops all of this end's data, or all of its acknowledgments. */
  get isBlocked(): boolean {
    return this.#sender.isBlocked;
  }

  /** How long this end's data has been unacknowledged, if it's blocked. Otherwise 0. */
  get stalledUs(): number {
    return this.#sender.stalledUs;
  }

  /** Wakes when there is a message to take, or when the connection has ended. */
  get readable(): Wait<void> {
    return {
      arm: (wake, timers) => {
        if (this.#inbox.length === 0 && this.#end === undefined) {
          return this.#changed.changed.arm(wake, timers);
        }
        wake(undefined);
        return () => undefined;
      },
    };
  }

  /** Takes the next message without waiting. */
  poll(): Message | undefined {
    return this.#inbox.shift();
  }

  /** Waits for the next message, or returns the reason that the connection ended. */
  *receive(): Task<Message | ConnectionEnd> {
    countPass();
    for (;;) {
      const message = this.#inbox.shift();
      if (message !== undefined) return message;
      if (this.#end !== undefined) return this.#end;
      yield this.#changed;
    }
  }

  /**
   * Delivers messages to a callback instead of `receive`, which suits busy connections. A stopped
   * process gets them when it resumes.
   */
  handle(handler: Handler): void {
    this.#handler = handler;
    this.#notifyReader();
  }

  /** Sends without waiting. Returns false if this end is closed, was reset or timed out. */
  send(message: Message): boolean {
    if (this.#isClosed || this.#end === 'ECONNRESET' || this.#end === 'ETIMEDOUT') return false;
    const { network } = this.#kernel;
    this.process.account?.add(COST.message);
    const arrivesAtUs = this.#sender.send(() => this.#peer!.#deliver(message));
    network.noteSent(this.netns, this.remote.netns, message.kind, arrivesAtUs);
    for (const tap of network.taps) tap.sent(this, this.#peer!, message, arrivesAtUs);
    return true;
  }

  /** Transfers this end to another process on the host, as a forking server does. */
  handTo(process: Process): void {
    this.process.unhold(this);
    this.process = process;
    process.hold(this);
  }

  /** How many messages the other end has received but not read. */
  get backlog(): number {
    return this.#peer!.#isClosed ? 0 : this.#peer!.#inbox.length;
  }

  /** Closes this end; the peer reads what was sent before, then 'EOF'. */
  close(): void {
    this.process.unhold(this);
    this.release(false);
  }

  release(isPowerLoss: boolean): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    if (isPowerLoss) {
      this.discard();
      return;
    }
    this.#finish('closed');
    this.#sender.send(() => this.#peer!.#finish('EOF'));
    if (!this.#sender.hasUnsent) this.netns.connections.delete(this);
  }

  /** Discards this end without notifying the peer, when the host loses power. */
  discard(): void {
    this.#isClosed = true;
    this.#sender.stop();
    this.#finish('closed');
    this.netns.connections.delete(this);
  }

  #deliver(message: Message): void {
    if (this.#isClosed) {
      this.#answerReset();
      return;
    }
    const { process } = this;
    process.account?.add(COST.message);
    if (this.#handler !== undefined && this.#inbox.length === 0 && process.state === 'running') {
      process.kernel.runAs(process, () => this.#handOver(message));
      return;
    }
    this.#inbox.push(message);
    this.#notifyReader();
  }

  #notifyReader(): void {
    const { process } = this;
    if (this.#handler === undefined) this.#changed.notify();
    else if (process.state === 'running') process.kernel.runAs(process, () => this.#handOver());
    else if (process.state === 'stopped' && !this.#isParked) {
      this.#isParked = true;
      process.park(() => {
        this.#isParked = false;
        this.#notifyReader();
      });
    }
  }

  #handOver(first?: Message): void {
    const { take, ended } = this.#handler!;
    if (first !== undefined) take(first);
    while (this.#inbox.length > 0) take(this.#inbox.shift()!);
    if (this.#end !== undefined) ended(this.#end);
  }

  /** Sends a reset in response to data that arrived after this end closed. */
  #answerReset(): void {
    const peer = this.#peer;
    if (peer === undefined) return;
    this.#sender.sendOnce(peer.netns, () => peer.#reset('ECONNRESET'));
  }

  #reset(why: 'ECONNRESET' | 'ETIMEDOUT'): void {
    this.#sender.stop();
    this.#finish(why);
    this.netns.connections.delete(this);
  }

  #finish(why: ConnectionEnd): void {
    if (this.#end === undefined) for (const tap of this.#kernel.network.taps) tap.ended(this, why);
    if (this.#end === undefined || why === 'ECONNRESET') this.#end = why;
    this.#notifyReader();
  }

  get #kernel(): Kernel {
    return this.netns.host.kernel;
  }
}

function remoteEnd(netns: NetworkNamespace, { address, port }: Destination): RemoteEnd {
  return { netns, address, port };
}
