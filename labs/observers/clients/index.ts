/*
 * Follows one client's API requests, for the figures that draw each of them as a dot: through the
 * load balancer, to an API server, and on to the etcd member that it reads from.
 *
 * The client has to open a connection for each request, and finish one before it starts the next.
 * Responses aren't followed.
 */
import type { Connection, Destination, Message, Process, Tap } from '../../cluster/kernel/index.ts';
import { requestPeerOf } from '../requests/peers.ts';
import { isStreamMessage } from '../requests/stream-message.ts';
import { etcdKeyOf } from '../requests/summarize-message.ts';
import { findBalancer } from './backends.ts';
import type { ClientRequest } from './client-shape.ts';

/** Beyond this many unread requests, the oldest are dropped. */
const REQUESTS_MAX = 100;

export class ClientRequests implements Tap {
  readonly #client: Process;
  readonly #etcdKey: string;
  /** Those of the request in flight. */
  #hops: string[] = [];
  #finished: ClientRequest[] = [];

  /** @param etcdKey the key of the object that the client asks for */
  constructor(client: Process, etcdKey: string) {
    this.#client = client;
    this.#etcdKey = etcdKey;
    client.kernel.network.taps.push(this);
  }

  /** Only the client knows that it has given up, so it reports each result. */
  finish(sentUs: number, error: string | undefined): void {
    const request = { sentUs, hops: this.#hops, ...(error !== undefined && { error }) };
    this.#finished = [...this.#finished.slice(1 - REQUESTS_MAX), request];
    this.#hops = [];
  }

  /** The requests that have finished since the last call. */
  take(): ClientRequest[] {
    return this.#finished.splice(0);
  }

  dialling(process: Process, _wanted: Destination, reached: Destination): void {
    const isForwarding = this.#isAt(process, 'haproxy') && this.#isChosen(process, reached);
    if (process !== this.#client && !isForwarding) return;

    const host = process.kernel.network.peek(reached.address, process.netns)?.host;
    if (host === undefined) return;
    const isBalancer = findBalancer(host) !== undefined;
    this.#hops.push(`${host.name}/${isBalancer ? 'haproxy' : 'kube-apiserver'}`);
  }

  sent(from: Connection, to: Connection, { body }: Message): void {
    if (!isStreamMessage(body) || body.frame?.request === undefined) return;
    if (!this.#isAt(from.process, 'kube-apiserver')) return;
    if (etcdKeyOf(body.frame.data) === this.#etcdKey) this.#hops.push(`${to.netns.host.name}/etcd`);
  }

  dialled(): void {}

  ended(): void {}

  datagram(): void {}

  #isAt(process: Process, program: string): boolean {
    const isHere = this.#hops.at(-1) === `${process.host.name}/${program}`;
    return isHere && requestPeerOf(process).who === program;
  }

  /** HAProxy also dials for its health checks, and for requests that the client has given up on. */
  #isChosen(worker: Process, { address, port }: Destination): boolean {
    const view = findBalancer(worker.host);
    const server = view?.servers.find((known) => known.address === `${address}:${port}`);
    const clients = [...(server?.clients ?? [])];
    return clients.some(({ peer }) => peer?.process === this.#client && !peer.isOver);
  }
}
