import type {
  Connection,
  ConnectionEnd,
  Destination,
  DialError,
  Message,
  NetworkNamespace,
  Process,
  SynStep,
  Tap,
} from '../../cluster/kernel/index.ts';
import { isStreamMessage } from '../requests/stream-message.ts';
import type { RequestFailure, SentRequest, Target } from './outcome-shape.ts';
import type { PodLog } from './pod-log.ts';

type OpenRequest = { -readonly [Key in keyof SentRequest]: SentRequest[Key] };

const NO_RESPONSE: RequestFailure = { reason: 'no-response' };

/** Follows the connections that one process opens, and notes in each request how it ended. */
export class RequestWatch implements Tap {
  readonly #client: Process;
  readonly #pods: PodLog;
  readonly #onRequest: (request: SentRequest) => void;
  /** By its destination during the handshake, and then by the client's end of its connection. */
  readonly #requests = new WeakMap<Destination | Connection, OpenRequest>();
  /** Their responses were lost once, and may yet be retransmitted. */
  readonly #delayed = new WeakSet<OpenRequest>();
  /** Their servers sent something other than HTTP, and the client hasn't gone along with it. */
  readonly #greeted = new WeakSet<OpenRequest>();

  /** @param onRequest Called when a request starts. Read it once the client is done with it. */
  constructor(client: Process, pods: PodLog, onRequest: (request: SentRequest) => void) {
    this.#client = client;
    this.#pods = pods;
    this.#onRequest = onRequest;
    client.kernel.network.taps.push(this);
  }

  stop(): void {
    const { taps } = this.#client.kernel.network;
    if (taps.includes(this)) taps.splice(taps.indexOf(this), 1);
  }

  dialling(process: Process, wanted: Destination): void {
    if (process !== this.#client) return;
    const { address, port } = wanted;
    const request = { address, port, service: undefined, server: undefined, failure: NO_RESPONSE };
    this.#requests.set(wanted, request);
    this.#onRequest(request);
  }

  stepped(_process: Process, wanted: Destination, step: SynStep): void {
    const request = this.#requests.get(wanted);
    if (!request) return;
    if (step.kind === 'translated') {
      const { service } = step.to;
      if (!service) return;
      const host = step.at.host.name;
      request.service = { ...service, node: host };
      request.failure =
        service.endpoints === 'some' ? NO_RESPONSE : { reason: 'no-endpoint', host };
    } else if (request.failure?.reason !== 'no-endpoint') {
      // The rules reject a packet by sending it to a closed port, which is no second reason.
      request.failure = this.#classifyStep(step);
    }
  }

  dialled(_process: Process, wanted: Destination, result: Connection | DialError): void {
    const request = this.#requests.get(wanted);
    if (!request || typeof result === 'string') return;
    this.#requests.set(result, request);
    request.server = this.#targetOf(result.remote.netns, result.peer!.localPort);
    request.failure = NO_RESPONSE;
  }

  sent(from: Connection, to: Connection, { body }: Message, arrivesAtUs?: number): void {
    const own = this.#requests.get(from);
    if (own) this.#greeted.delete(own);
    const request = this.#requests.get(to);
    if (!request || to.isOver) return;
    if (!isStreamMessage(body)) this.#greeted.add(request);
    else if (!body.frame?.isEnd) this.#greeted.delete(request);
    else if (arrivesAtUs === undefined) this.#delayed.add(request);
    else request.failure = undefined;
  }

  ended(connection: Connection, why: ConnectionEnd): void {
    const request = this.#requests.get(connection);
    if (!request?.failure) return;
    const isAnswered = this.#delayed.has(request) && !connection.peer!.isRetransmitting;
    const isCutOff = why === 'EOF' || why === 'ECONNRESET';
    const server = request.server!;
    if (isAnswered && connection.remote.netns.isUp) request.failure = undefined;
    else if (isCutOff) request.failure = this.#classifyCut(server);
    else request.failure = classifyWait(connection, server, this.#greeted.has(request));
  }

  datagram(): void {}

  #classifyStep(step: Exclude<SynStep, { kind: 'translated' }>): RequestFailure {
    if (step.kind === 'unassigned') return this.#classifyUnassigned(step.to, step.isLost);
    const { at, port } = step;
    const target = this.#targetOf(at, port);
    if (!at.host.isOn) return { reason: 'dead-node', ...target };
    const refusal = target.pod && this.#pods.findRefusal(target.pod.address, port);
    // A pod can be torn down while a packet is on its way to it.
    if (step.kind === 'lost' && at.isUp) return { reason: 'dropped', ...target };
    return refusal ?? { reason: 'closed-port', ...target };
  }

  #classifyUnassigned({ address, port }: Destination, isLost: boolean): RequestFailure {
    const node = this.#client.kernel.network.routerTo(address);
    if (!node) return { reason: 'no-route', address };
    const target = { host: node.name, port, pod: this.#pods.find(address) };
    if (!node.isOn) return { reason: 'dead-node', ...target };
    const refusal = this.#pods.findRefusal(address, port);
    return refusal ?? (isLost ? { reason: 'dropped', ...target } : { reason: 'no-route', address });
  }

  #classifyCut(server: Target): RequestFailure {
    const refusal = server.pod && this.#pods.findRefusal(server.pod.address, server.port);
    const stop = refusal?.reason === 'stopped' ? refusal.stop : undefined;
    return { reason: 'cut-off', stop, ...server };
  }

  #targetOf({ addresses, host }: NetworkNamespace, port: number): Target {
    return { host: host.name, port, pod: this.#pods.find(addresses[0]!) };
  }
}

/** For a client that gave up on a connection. */
function classifyWait(connection: Connection, server: Target, wasGreeted: boolean): RequestFailure {
  if (!connection.remote.netns.host.isOn) return { reason: 'dead-node', ...server };
  const isLost = connection.isBlocked || connection.peer!.isRetransmitting;
  if (isLost) return { reason: 'dropped', ...server };
  return wasGreeted ? { reason: 'wrong-protocol', ...server } : NO_RESPONSE;
}
