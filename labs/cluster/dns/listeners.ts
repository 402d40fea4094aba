/* The ports CoreDNS listens on: DNS, and HTTP for the health, ready and prometheus plugins. */
import {
  DatagramSocket,
  Listener,
  sleep,
  wait,
  type Datagram,
  type Process,
  type Task,
} from '../kernel/index.ts';
import { DNS_RESPONSE, type DnsQuery, type DnsResponse } from '../net/dns/index.ts';
import { respond, serveHttp } from '../net/http/http.ts';
import type { Server } from './chain.ts';
import { isInZone, REFUSED } from './plugin.ts';

/** The simulated processing time of a query, excluding any waiting in plugins. */
const LEAST_WORK_US = 60;
const MOST_WORK_US = 240;
const TEXT = { 'content-type': 'text/plain; charset=utf-8' };

const endpoints: Readonly<Record<string, { port: number; path: string; body: string }>> = {
  health: { port: 8080, path: '/health', body: 'OK' },
  ready: { port: 8181, path: '/ready', body: 'OK' },
  prometheus: { port: 9153, path: '/metrics', body: '# The lab does not model metrics.\n' },
};

export class Listeners {
  readonly #process: Process;
  readonly #hasSynced: () => boolean;
  readonly #open = new Map<string, { close(): void }>();
  #servers: readonly Server[] = [];

  constructor(process: Process, hasSynced: () => boolean) {
    this.#process = process;
    this.#hasSynced = hasSynced;
  }

  /** Applies a new configuration, keeping ports that it still uses. Fails if a port is taken. */
  apply(servers: readonly Server[]): string | undefined {
    const wanted = new Map<string, readonly [plugin: string, port: number]>();
    for (const { block } of servers) {
      wanted.set(`dns ${block.port}`, ['dns', block.port]);
      for (const { name, args } of block.directives) {
        if (!endpoints[name]) continue;
        const port = Number(args[0]?.split(':').at(-1) ?? endpoints[name].port);
        wanted.set(`${name} ${port}`, [name, port]);
      }
    }
    for (const [key, socket] of this.#open) {
      if (wanted.has(key)) continue;
      socket.close();
      this.#open.delete(key);
    }
    for (const [key, [name, port]] of wanted) {
      if (this.#open.has(key)) continue;
      const socket = name === 'dns' ? this.#listenDns(port) : this.#listenHttp(name, port);
      const taken = `listen tcp :${port}: bind: address already in use`;
      if (!socket) return name === 'dns' ? `Listen: ${taken}` : taken;
      this.#open.set(key, socket);
    }
    this.#servers = servers;
    for (const task of servers.flatMap(({ startup }) => startup)) this.#process.go(task);
    return undefined;
  }

  #listenDns(port: number): DatagramSocket | undefined {
    const socket = DatagramSocket.open(this.#process, port);
    if (typeof socket === 'string') return undefined;
    this.#process.go(this.#serve(socket));
    return socket;
  }

  #listenHttp(plugin: string, port: number): Listener | undefined {
    const [process, hasSynced] = [this.#process, this.#hasSynced];
    const { path, body } = endpoints[plugin]!;
    const listener = Listener.open(process, port);
    if (typeof listener === 'string') return undefined;
    serveHttp(process, listener, function* (stream) {
      if (stream.request?.path !== path) respond(stream, 404, TEXT, '404 page not found\n');
      else if (plugin === 'ready' && !hasSynced()) {
        respond(stream, 503, TEXT, 'kubernetes');
        yield* process.print('[INFO] plugin/ready: Plugins not ready: "kubernetes"\n');
      } else respond(stream, 200, TEXT, body);
    });
    return listener;
  }

  *#serve(socket: DatagramSocket): Task<void> {
    while (!socket.isClosed) {
      const datagram = socket.poll();
      if (datagram === undefined) yield* wait(socket.readable);
      else if (datagram.message) this.#process.go(this.#answer(socket, datagram));
    }
  }

  /** The server block with the longest matching zone answers. */
  *#answer(socket: DatagramSocket, { from, message }: Datagram): Task<void> {
    const { id, question } = message!.body as DnsQuery;
    const name = question.name.toLowerCase();
    const [longest] = this.#servers
      .filter(({ block }) => block.port === socket.port)
      .flatMap(({ block, handler }) => block.zones.map((zone) => ({ handler, zone })))
      .filter(({ zone }) => isInZone(name, zone))
      .sort((a, b) => b.zone.length - a.zone.length);
    const { nowUs: startUs, random: shared } = this.#process;
    // The loop plugin's HINFO probe gets its own random generator, so that it doesn't change the
    // random sequence that saved labs replay.
    const random = question.type === 'HINFO' ? shared.fork(`probe/${startUs}`) : shared;
    const request = { id, question: { ...question, name }, from, startUs, random };
    yield* sleep(random.int(LEAST_WORK_US, MOST_WORK_US));
    const { fault: _, ...answered } = longest ? yield* longest.handler(request) : REFUSED;
    const response: DnsResponse = { id, question, ...answered };
    if (!socket.isClosed) socket.send(from, { kind: DNS_RESPONSE, body: response });
  }
}
