import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { Duplex } from 'node:stream';
import type { PortForwardFrame } from '../../cluster/net/http/forwarding.ts';
import type { Frame } from '../../cluster/net/http/http.ts';
import type { PendingLabCall } from './exchange.ts';

/** One stream of bytes to and from a client: a SPDY stream or a WebSocket channel. */
export interface ByteStream {
  onData: (bytes: Buffer) => void;
  onEnd: () => void;
  send(data: string | Buffer, isEnd?: boolean): void;
}

/** A connection to a pod's port, with its pending responses. */
interface Connection {
  readonly port: number;
  readonly number: number;
  readonly errors: ByteStream | undefined;
  readonly socket: Duplex;
  readonly answers: Map<number, ServerResponse>;
}

/**
 * Forwards local connections to a pod's ports.
 *
 * Simulated programs exchange whole messages rather than bytes. So incoming bytes are parsed as
 * HTTP here, and sent on as the messages that a client in the lab would send. Only HTTP/1.1 without
 * TLS is supported.
 */
export class PortForwarder {
  readonly #call: PendingLabCall;
  readonly #connections = new Map<number, Connection>();
  #count = 0;

  constructor(call: PendingLabCall) {
    this.#call = call;
  }

  /** Handles data from the pod. */
  take(data: unknown): void {
    const { connection: number, error, isEnd, message } = data as PortForwardFrame;
    const connection = this.#connections.get(number);
    if (!connection) return;
    if (error !== undefined) connection.errors?.send(error);
    if (message) this.#answer(connection, message.body);
    if (isEnd || error !== undefined) {
      connection.socket.destroy();
      this.#connections.delete(number);
    }
  }

  /** Connects `stream` to a port of the pod. Error messages are written to `errors`. */
  open(stream: ByteStream, port: number, errors: ByteStream | undefined): void {
    const number = this.#count++;
    const head = { connection: number, port };
    const socket = new Duplex({
      read: () => undefined,
      write: (bytes: Buffer, _encoding, done) => {
        stream.send(bytes);
        done();
      },
      final: (done) => {
        stream.send('', true);
        done();
      },
      destroy: (_error, done) => {
        stream.send('', true);
        errors?.send('', true);
        this.#sendData({ ...head, isEnd: true });
        done(null);
      },
    });
    stream.onData = (bytes) => void socket.push(bytes);
    stream.onEnd = () => void socket.push(null);
    const connection = { ...head, number, errors, socket, answers: new Map() };
    this.#connections.set(number, connection);
    this.#sendData(head);
    this.#listen(connection);
  }

  #sendData(piece: PortForwardFrame): void {
    this.#call.sendData(piece);
  }

  #listen({ answers, errors, number, port, socket }: Connection): void {
    let next = 1;
    const server = createServer((request, response) => {
      const id = next;
      next += 2;
      answers.set(id, response);
      readAll(request).then(
        (data) => {
          const frame = { request: headOf(request), isEnd: true, ...(data !== '' && { data }) };
          const kind = `http/${request.method} ${request.url}`;
          const message = { kind, body: { stream: id, frame } };
          this.#sendData({ connection: number, port, message });
        },
        () => answers.delete(id),
      );
    });
    server.on('clientError', () => {
      errors?.send('this lab only forwards HTTP/1.1 without TLS');
      socket.destroy();
    });
    server.emit('connection', socket);
  }

  #answer({ answers, number, port }: Connection, body: unknown): void {
    const parcel = body as { stream?: number; frame?: Frame; ping?: string; isReset?: true };
    if (parcel.ping === 'ping') {
      const message = { kind: 'http/PING ack', body: { ping: 'ack' } };
      this.#sendData({ connection: number, port, message });
    }
    const response = answers.get(parcel.stream ?? 0);
    if (parcel.isReset) response?.destroy();
    const { data, isEnd, response: head } = parcel.frame ?? {};
    if (head) {
      // Let Node set the Connection header, so that it honours a client's `Connection: close`.
      const headers = Object.entries(head.headers).filter(([name]) => !/^connection$/i.test(name));
      response?.writeHead(head.status, Object.fromEntries(headers));
    }
    if (typeof data === 'string' && data !== '') response?.write(data);
    if (!isEnd) return;
    response?.end();
    answers.delete(parcel.stream!);
  }
}

function headOf({ headers, method = 'GET', url: path = '/' }: IncomingMessage) {
  const pairs = Object.entries(headers).map(([name, value]) => [name, String(value)]);
  return { method, path, headers: Object.fromEntries(pairs) as Record<string, string> };
}

async function readAll(request: IncomingMessage): Promise<string> {
  const chunks: Buffer[] = [];
  for await (const chunk of request as AsyncIterable<Buffer>) chunks.push(chunk);
  return Buffer.concat(chunks).toString('utf8');
}
