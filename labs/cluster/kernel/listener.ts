import { Channel } from './channel.ts';
import type { Connection } from './connection.ts';
import type { NetworkNamespace } from './network-namespace.ts';
import type { Process } from './process.ts';
import type { Task, Wait } from './wait.ts';

/** The maximum number of connections waiting to be accepted, a common `somaxconn` value. */
const BACKLOG = 128;

/** A listening TCP socket. It closes when its process exits. */
export class Listener {
  readonly netns: NetworkNamespace;
  readonly port: number;
  /** `0.0.0.0` and `::` stand for every address of the network namespace. */
  readonly addresses: readonly string[];
  readonly process: Process;
  readonly #backlog = new Channel<Connection>(BACKLOG);

  private constructor(process: Process, port: number, addresses: readonly string[]) {
    this.addresses = addresses;
    this.process = process;
    this.netns = process.netns;
    this.port = port;
  }

  /** Starts listening. Unlike on Linux, two listeners can't share a port on different addresses. */
  static open(
    process: Process,
    port: number,
    addresses: readonly string[] = ['0.0.0.0'],
  ): Listener | 'EADDRINUSE' {
    const { firstListenUs, listeners } = process.netns;
    if (listeners.has(port)) return 'EADDRINUSE';
    const listener = new Listener(process, port, addresses);
    listeners.set(port, listener);
    if (!firstListenUs.has(port)) firstListenUs.set(port, process.nowUs);
    process.hold(listener);
    return listener;
  }

  isBoundTo(address: string): boolean {
    return this.addresses.some((own) => own === address || own === '0.0.0.0' || own === '::');
  }

  /** Wakes when a connection can be accepted, or when the listener is closed. */
  get acceptable(): Wait<void> {
    return this.#backlog.readable;
  }

  /** Waits for the next connection. Returns undefined once the listener is closed. */
  accept(): Task<Connection | undefined> {
    return this.#backlog.take();
  }

  /** Queues a connection that has completed its handshake. Returns false if the backlog is full. */
  offer(connection: Connection): boolean {
    return this.#backlog.offer(connection);
  }

  close(): void {
    this.process.unhold(this);
    this.release(false);
  }

  release(isPowerLoss: boolean): void {
    this.#backlog.close();
    const { closedPortsUs, listeners } = this.netns;
    if (listeners.get(this.port) === this) {
      listeners.delete(this.port);
      closedPortsUs.set(this.port, this.process.nowUs);
    }
    for (;;) {
      const waiting = this.#backlog.poll();
      if (waiting === undefined) return;
      waiting.release(isPowerLoss);
    }
  }
}
