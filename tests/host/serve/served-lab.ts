import { request, type Agent, type RequestOptions } from 'node:https';
import { existsSync, mkdtempSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Duplex } from 'node:stream';
import { LabServer } from '../../../labs/host/server/lab-server.ts';
import { parts } from '../../../labs/host/parts.ts';
import type { LabRequest } from '../../../labs/host/protocol/protocol.ts';
import { ApiHost } from '../../../labs/host/serve/index.ts';

/** A server's address and CA, with optional client credentials. */
type Access = Pick<Required<RequestOptions>, 'host' | 'port' | 'ca'> & {
  readonly cert?: string;
  readonly key?: string;
};

export interface Answer {
  readonly status: number;
  readonly text: string;
}

interface Kubeconfig {
  clusters: { name: string; cluster: { server: string; 'certificate-authority-data': string } }[];
  users: {
    name: string;
    user: { 'client-certificate-data': string; 'client-key-data': string };
  }[];
}

/** A lab that serves its API on a local port, for tests that act as real clients. */
export class ServedLab {
  readonly file = join(mkdtempSync(join(tmpdir(), 'served-')), 'kubeconfig');
  readonly #server: LabServer;
  readonly #host: ApiHost;

  constructor(lesson: string) {
    this.#server = new LabServer(
      { now: () => performance.now(), later: (run, ms) => void setTimeout(run, ms) },
      (reply) => {
        if (reply.type === 'http') this.#host.take(reply.piece);
        if (reply.type === 'clock') this.#host.followClock(reply.clock);
        if (reply.type === 'entrances') this.#host.follow(reply.entrances);
      },
      parts,
    );
    this.#host = new ApiHost(
      (asked) => this.#server.receive(asked),
      () => undefined,
      this.file,
    );
    this.ask({ type: 'open', lesson });
    this.ask({ type: 'watch-entrances' });
  }

  get isWritten(): boolean {
    return existsSync(this.file);
  }

  ask(asked: LabRequest): void {
    this.#server.receive(asked);
  }

  close(): void {
    this.#server.close();
    this.#host.close();
  }

  /** Omit `user` to connect without a client certificate. */
  accessTo(cluster: string, user?: string): Access {
    const config = JSON.parse(readFileSync(this.file, 'utf8')) as Kubeconfig;
    const decode = (data: string): string => Buffer.from(data, 'base64').toString();
    const place = config.clusters.find(({ name }) => name === cluster)!.cluster;
    const { hostname: host, port } = new URL(place.server);
    const who = config.users.find(({ name }) => name === user)?.user;
    return {
      host,
      port,
      ca: decode(place['certificate-authority-data']),
      ...(who && {
        cert: decode(who['client-certificate-data']),
        key: decode(who['client-key-data']),
      }),
    };
  }
}

/** Sends an HTTPS request. Rejects on a connection error or a timeout. */
export function fetchPage(
  access: Access,
  path: string,
  more: RequestOptions = {},
  body: string | Buffer = '',
): Promise<Answer> {
  return new Promise((resolve, reject) => {
    const asked = request({ ...access, path, agent: false as unknown as Agent, ...more });
    asked.on('error', reject);
    asked.on('timeout', () => asked.destroy(new Error('timed out')));
    asked.on('response', (response) => {
      let text = '';
      response.setEncoding('utf8').on('data', (piece: string) => (text += piece));
      response.on('end', () => resolve({ status: response.statusCode ?? 0, text }));
    });
    asked.end(body);
  });
}

/** A WebSocket close frame with code 1000. */
const CLOSE_FRAME = Buffer.from([0x88, 2, 3, 0xe8]);

/** Opens a WebSocket and collects each channel's output until the server closes it. */
export function listen(access: Access, path: string): Promise<Map<number, string>> {
  const headers = {
    Connection: 'Upgrade',
    Upgrade: 'websocket',
    'Sec-WebSocket-Version': '13',
    'Sec-WebSocket-Key': Buffer.from('sixteen letters.').toString('base64'),
    'Sec-WebSocket-Protocol': 'v5.channel.k8s.io',
  };
  return new Promise((resolve, reject) => {
    const asked = request({ ...access, path, headers });
    asked.on('error', reject);
    asked.on('response', ({ statusCode }) => reject(new Error(`answered ${statusCode}`)));
    asked.on('upgrade', (_response, socket: Duplex, head: Buffer) => {
      let bytes = head;
      socket.on('data', (piece: Buffer) => {
        bytes = Buffer.concat([bytes, piece]);
        if (!bytes.subarray(-CLOSE_FRAME.length).equals(CLOSE_FRAME)) return;
        socket.end();
        resolve(readMessages(bytes));
      });
    });
    asked.end();
  });
}

/** Parses a server's WebSocket frames (RFC 6455, up to 64 kB each) into text per channel. */
function readMessages(bytes: Buffer): Map<number, string> {
  const printed = new Map<number, string>();
  for (let at = 0; at < bytes.length;) {
    const isLong = bytes[at + 1] === 126;
    const length = isLong ? bytes.readUInt16BE(at + 2) : bytes[at + 1]!;
    const start = at + (isLong ? 4 : 2);
    const isMessage = (bytes[at]! & 15) === 2;
    at = start + length;
    if (!isMessage) continue;
    const channel = bytes[start]!;
    printed.set(channel, (printed.get(channel) ?? '') + bytes.toString('utf8', start + 1, at));
  }
  return printed;
}
