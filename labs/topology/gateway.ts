import { decodeCertificates } from '../cluster/api/index.ts';
import {
  dialHttp,
  HttpLink,
  isStreamEnd,
  type Frame,
  type HttpStream,
} from '../cluster/net/http/http.ts';
import { dialTls } from '../cluster/net/tls/tls.ts';
import {
  MILLISECOND,
  never,
  NullStream,
  sleep,
  type Process,
  type Program,
  type Task,
  type Thread,
} from '../cluster/kernel/index.ts';
import { loginEnvironment, type Machine } from '../cluster/machine/index.ts';
import type { HttpChunk, HttpRequest, HttpClientMessage, ServerAddress } from './gateway-shape.ts';

/** The default port of `kubectl proxy`. */
const PORT = 8001;
/** How many times to poll for `kubectl proxy` while it starts. */
const POLLS_MAX = 100;
const POLL_INTERVAL_US = 10 * MILLISECOND;
/** The limit on requests in flight. */
const REQUESTS_MAX = 1_000;

/**
 * Lets clients outside the simulation, such as the reader's own program, call the API. Like a
 * published port, it forwards requests to `kubectl proxy` on the workstation, and starts the proxy
 * if needed. A client with its own certificate connects directly to the server it names.
 *
 * A workstation process sends each request over the simulated network, so any fault that affects
 * the workstation also affects these clients.
 */
export class Gateway {
  readonly #findWorkstation: () => Machine | undefined;
  readonly #requestThreads = new Map<number, Thread>();
  /** The upgraded streams, on which the client can keep sending. */
  readonly #upgradedStreams = new Map<number, HttpStream>();
  #pieces: HttpChunk[] = [];
  #process: Process | undefined;
  #proxy: Process | undefined;

  constructor(findWorkstation: () => Machine | undefined) {
    this.#findWorkstation = findWorkstation;
  }

  send(request: HttpRequest): void {
    const { id } = request;
    const machine = this.#findWorkstation();
    if (!machine?.isOn) {
      this.#refuse(id, 502, 'The workstation is powered off.');
    } else if (!machine.findProgram('kubectl', '/')) {
      this.#refuse(id, 502, 'This lab has no API server.');
    } else if (this.#requestThreads.size >= REQUESTS_MAX) {
      this.#refuse(id, 503, 'Too many requests are in flight.');
    } else {
      const process = this.#processOn(machine);
      this.#requestThreads.set(id, process.go(this.#forward(process, machine, request)));
    }
  }

  /** Forwards a client message on an upgraded stream. It's dropped if the stream has closed. */
  sendData({ data, id, isEnd = false }: HttpClientMessage): void {
    this.#upgradedStreams.get(id)?.send('http/DATA', { data, isEnd });
  }

  /** Called when the client disconnects. */
  cancel(id: number): void {
    const carrier = this.#requestThreads.get(id);
    this.#requestThreads.delete(id);
    carrier?.cancel();
  }

  isOpen(id: number): boolean {
    return this.#requestThreads.has(id);
  }

  /** Returns the response chunks received since the last call. */
  take(): HttpChunk[] {
    return this.#pieces.length === 0 ? [] : this.#pieces.splice(0);
  }

  #processOn(machine: Machine): Process {
    if (this.#process?.state !== 'running') {
      this.#process = startQuietly(machine, ['gateway'], function* () {
        yield never;
        return 0;
      });
    }
    return this.#process;
  }

  *#forward(process: Process, machine: Machine, request: HttpRequest): Task<void> {
    const { id, to } = request;
    let link: HttpLink | undefined;
    try {
      link = to ? yield* connectTo(process, to) : yield* this.#connect(process, machine);
      if (link) yield* this.#exchange(link, request);
      else if (!to) this.#refuse(id, 502, '`kubectl proxy` is not responding.');
    } finally {
      link?.close();
      this.#upgradedStreams.delete(id);
      // The response never finished, for example because the workstation lost power.
      if (this.#requestThreads.delete(id)) this.#pieces.push({ id, end: 'broken' });
    }
  }

  *#connect(process: Process, machine: Machine): Task<HttpLink | undefined> {
    for (let polls = 0; polls < POLLS_MAX; polls++) {
      const link = yield* dialHttp(process, '127.0.0.1', PORT);
      if (typeof link !== 'string') return link;
      if (this.#proxy?.state !== 'running') {
        const { program } = machine.findProgram('kubectl', '/')!;
        this.#proxy = startQuietly(machine, ['kubectl', 'proxy'], program);
      }
      yield* sleep(POLL_INTERVAL_US);
    }
    return undefined;
  }

  *#exchange(link: HttpLink, { id, method, path, headers, body }: HttpRequest): Task<void> {
    const isUpgrade = 'upgrade' in headers;
    const stream = link.open(`http/${method} ${path}`, {
      request: { method, path, headers },
      isEnd: !isUpgrade,
      ...(body !== undefined && { data: body }),
    });
    if (isUpgrade) this.#upgradedStreams.set(id, stream);
    for (;;) {
      const frame = yield* stream.receive();
      if (isStreamEnd(frame)) return;
      if (frame.isEnd) this.#requestThreads.delete(id);
      this.#pieces.push(pieceOf(id, frame));
      if (frame.isEnd) return;
    }
  }

  #refuse(id: number, status: number, why: string): void {
    this.#requestThreads.delete(id);
    const headers = { 'content-type': 'text/plain; charset=utf-8' };
    this.#pieces.push({ id, status, headers, text: `${why}\n`, end: 'complete' });
  }
}

/** Returns undefined if the connection or the TLS handshake fails. */
function* connectTo(process: Process, to: ServerAddress): Task<HttpLink | undefined> {
  const { address, certificate: pem = '', port } = to;
  const [certificate] = decodeCertificates(pem);
  // Verifying the server's certificate is the external client's job.
  const who = { serverName: address, authorities: [], isInsecure: true, certificate };
  const dialled = yield* dialTls(process, address, port, who);
  return 'error' in dialled ? undefined : new HttpLink(dialled.connection);
}

function pieceOf(id: number, { data, isEnd, response }: Frame): HttpChunk {
  return {
    id,
    ...response,
    ...(typeof data === 'string' ? { text: data } : data !== undefined && { data }),
    ...(isEnd && { end: 'complete' as const }),
  };
}

/** Starts a program with root's login environment and no terminal. */
function startQuietly(machine: Machine, argv: readonly string[], program: Program): Process {
  const streams = [new NullStream(), new NullStream(), new NullStream()];
  const env = loginEnvironment(machine, 'dumb');
  return machine.systemd.spawn({ program, argv, env, cwd: '/root', streams });
}
