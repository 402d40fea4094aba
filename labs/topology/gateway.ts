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
import type { HttpPiece, HttpRequest, HttpWord, ServerAddress } from './gateway-shape.ts';

/** Where `kubectl proxy` serves. */
const PORT = 8001;
/** How long it may take to start: so many looks, so far apart. */
const LOOKS_MAX = 100;
const LOOK_US = 10 * MILLISECOND;
/** How many clients outside may wait at a time. */
const REQUESTS_MAX = 1_000;

/**
 * The way in for clients outside the cluster, such as a program of the reader's on the machine
 * around the lab: a published port. What arrives there goes to port 8001 of the workstation, where
 * `kubectl proxy` serves the API; it is started where nobody has done so. Who shows a certificate
 * of his own is led to the server that he names.
 *
 * Keeps:   a request is sent by a process of the workstation over the simulated network, so what
 *          breaks the workstation's way breaks this one
 */
export class Gateway {
  readonly #findWorkstation: () => Machine | undefined;
  readonly #carriers = new Map<number, Thread>();
  /** Those in which the client may go on. */
  readonly #conversations = new Map<number, HttpStream>();
  #pieces: HttpPiece[] = [];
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
    } else if (this.#carriers.size >= REQUESTS_MAX) {
      this.#refuse(id, 503, 'Too many requests are in flight.');
    } else {
      const process = this.#processOn(machine);
      this.#carriers.set(id, process.go(this.#carry(process, machine, request)));
    }
  }

  /** The client goes on in a conversation; nobody may listen any more. */
  say({ data, id, isEnd = false }: HttpWord): void {
    this.#conversations.get(id)?.send('http/DATA', { data, isEnd });
  }

  /** The client has gone. */
  cancel(id: number): void {
    const carrier = this.#carriers.get(id);
    this.#carriers.delete(id);
    carrier?.cancel();
  }

  isOpen(id: number): boolean {
    return this.#carriers.has(id);
  }

  /** What has come back since it was last asked. */
  take(): HttpPiece[] {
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

  *#carry(process: Process, machine: Machine, request: HttpRequest): Task<void> {
    const { id, to } = request;
    let link: HttpLink | undefined;
    try {
      link = to ? yield* connectTo(process, to) : yield* this.#connect(process, machine);
      if (link) yield* this.#exchange(link, request);
      else if (!to) this.#refuse(id, 502, '`kubectl proxy` is not responding.');
    } finally {
      link?.close();
      this.#conversations.delete(id);
      // The workstation lost its power under a client that still waits.
      if (this.#carriers.delete(id)) this.#pieces.push({ id, end: 'broken' });
    }
  }

  *#connect(process: Process, machine: Machine): Task<HttpLink | undefined> {
    for (let looks = 0; looks < LOOKS_MAX; looks++) {
      const link = yield* dialHttp(process, '127.0.0.1', PORT);
      if (typeof link !== 'string') return link;
      if (this.#proxy?.state !== 'running') {
        const { program } = machine.findProgram('kubectl', '/')!;
        this.#proxy = startQuietly(machine, ['kubectl', 'proxy'], program);
      }
      yield* sleep(LOOK_US);
    }
    return undefined;
  }

  *#exchange(link: HttpLink, { id, method, path, headers, body }: HttpRequest): Task<void> {
    const isConversation = 'upgrade' in headers;
    const stream = link.open(`http/${method} ${path}`, {
      request: { method, path, headers },
      isEnd: !isConversation,
      ...(body !== undefined && { data: body }),
    });
    if (isConversation) this.#conversations.set(id, stream);
    for (;;) {
      const frame = yield* stream.receive();
      if (isStreamEnd(frame)) return;
      if (frame.isEnd) this.#carriers.delete(id);
      this.#pieces.push(pieceOf(id, frame));
      if (frame.isEnd) return;
    }
  }

  #refuse(id: number, status: number, why: string): void {
    this.#carriers.delete(id);
    const headers = { 'content-type': 'text/plain; charset=utf-8' };
    this.#pieces.push({ id, status, headers, text: `${why}\n`, end: 'complete' });
  }
}

/** Errors: undefined where nobody is there, or does not speak TLS */
function* connectTo(process: Process, to: ServerAddress): Task<HttpLink | undefined> {
  const { address, certificate: pem = '', port } = to;
  const [certificate] = decodeCertificates(pem);
  // Whether the server is who it should be is for the client to find out.
  const who = { serverName: address, authorities: [], isInsecure: true, certificate };
  const dialled = yield* dialTls(process, address, port, who);
  return 'error' in dialled ? undefined : new HttpLink(dialled.connection);
}

function pieceOf(id: number, { data, isEnd, response }: Frame): HttpPiece {
  return {
    id,
    ...response,
    ...(typeof data === 'string' ? { text: data } : data !== undefined && { data }),
    ...(isEnd && { end: 'complete' as const }),
  };
}

/** Starts a program as a login of root would, with nobody at its terminal. */
function startQuietly(machine: Machine, argv: readonly string[], program: Program): Process {
  const streams = [new NullStream(), new NullStream(), new NullStream()];
  const env = loginEnvironment(machine, 'dumb');
  return machine.systemd.spawn({ program, argv, env, cwd: '/root', streams });
}
