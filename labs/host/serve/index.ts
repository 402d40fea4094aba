/**
 * The API of a lab for real clients: `npm run lab -- LESSON --serve`.
 *
 * A lab's programs speak over a network that exists in its memory alone. Here its balancer and each
 * of its API servers gets a port of this machine, on 127.0.0.1, where HTTP is spoken over TLS as
 * anywhere. So `kubectl`, `curl` and whatever a team has written itself can be used on a cluster in
 * which every part may be broken.
 *
 *     kubectl ══ TLS ══ ApiPort ── Exchange ── LabServer ── Gateway ══ balancer ══ API server
 *
 * `certificates.ts` makes certificates for one run, `kubeconfig.ts` the file that has them, and
 * `api-port.ts` is one port. A request becomes an input of the lab, which the workstation sends.
 * Who it comes from is what the client's certificate says. `conversation.ts` carries `exec`,
 * `attach` and `port-forward`, for which clients speak over WebSockets or SPDY (`spdy.ts`);
 * `port-forwarder.ts` makes requests of the lab out of a connection's bytes.
 *
 * The lab speaks JSON and describes nothing. So `protobuf.ts` reads what Go clients send, and
 * `openapi.ts` and `openapi-v2.ts` describe the API for `kubectl explain` and `kubectl apply`.
 * `clock-offset.ts` translates dates, and `binary-text.ts` carries binary files as text.
 *
 * What it leaves out: answers in protobuf, and certificates signed by the cluster's own CA.
 */
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import process from 'node:process';
import type { Subject } from '../../cluster/api/index.ts';
import type { ClockState, Entrance, HttpPiece, LabRequest } from '../protocol/protocol.ts';
import { ApiPort } from './api-port.ts';
import { Authority } from './certificates.ts';
import { ClockOffset } from './clock-offset.ts';
import { Exchange } from './exchange.ts';
import { formatKubeconfig, type Person } from './kubeconfig.ts';

/** kubeadm's administrator, a user without permissions, and the identity of a real scheduler. */
const people: readonly Subject[] = [
  { commonName: 'kubernetes-admin', organizations: ['kubeadm:cluster-admins'] },
  { commonName: 'alice', organizations: ['developers'] },
  { commonName: 'system:kube-scheduler', organizations: [] },
];

export class ApiHost {
  readonly #exchange: Exchange;
  readonly #say: (text: string) => void;
  /** What else to tell the reader, given the kubeconfig's path. */
  readonly #formatHint: (file: string) => string;
  readonly #ports = new Map<string, ApiPort>();
  readonly #offset = new ClockOffset();
  /** Made while the lab boots. */
  readonly #authority = Authority.make();
  readonly #wanted: string | undefined;
  /** What was written, and is taken away in the end: a file, or the folder that it is in. */
  #written: string | undefined;
  #work: Promise<unknown> = Promise.resolve();
  #isClosed = false;
  readonly #remove = (): void => this.#removeFiles();

  /** Shape: `file` is where the kubeconfig goes; left out, it gets a folder of its own */
  constructor(
    ask: (request: LabRequest) => void,
    say: (text: string) => void,
    file: string | undefined,
    formatHint: (file: string) => string = () => '',
  ) {
    this.#formatHint = formatHint;
    this.#exchange = new Exchange(ask);
    this.#say = say;
    this.#wanted = file;
    process.on('exit', this.#remove);
  }

  take(piece: HttpPiece): void {
    this.#exchange.take(piece);
  }

  followClock(clock: ClockState): void {
    this.#offset.follow(clock, Date.now());
  }

  /** Opens a port for each entrance, and from then on lets it be as its server is. */
  follow(entrances: readonly Entrance[]): void {
    this.#work = this.#work
      .then(async () => {
        if (this.#isClosed) return;
        if (this.#ports.size === 0) await this.#begin(entrances);
        else for (const one of entrances) await this.#ports.get(one.name)?.follow(one);
      })
      .catch((error: Error) => this.#say(`Could not serve the API: ${error.message}\n`));
  }

  close(): void {
    this.#isClosed = true;
    for (const port of this.#ports.values()) port.close();
    this.#removeFiles();
    process.off('exit', this.#remove);
  }

  async #begin(entrances: readonly Entrance[]): Promise<void> {
    const authority = await this.#authority;
    const options = {
      authority: authority.certificate,
      exchange: this.#exchange,
      offset: this.#offset,
      pair: await authority.signServer(),
    };
    for (const one of entrances) {
      const port = new ApiPort(one, options);
      this.#ports.set(one.name, port);
      await port.open();
      await port.follow(one);
    }
    const signed = people.map(async (subject): Promise<Person> => ({
      name: subject.commonName,
      ...(await authority.signClient(subject)),
    }));
    const places = [...this.#ports].map(([name, { url }]) => ({ name, url }));
    const text = formatKubeconfig(authority.certificate, places, await Promise.all(signed));
    if (this.#isClosed) return;
    const file = this.#write(text);
    const list = places.map(({ name, url }) => `  ${url}  ${name}\n`).join('');
    const hint = `In another terminal: kubectl --kubeconfig ${file} get nodes\n`;
    this.#say(`Serving the API on localhost only:\n${list}${hint}${this.#formatHint(file)}`);
  }

  /** Errors: throws where the file is there, as somebody else's may be */
  #write(text: string): string {
    const options = { mode: 0o600, flag: 'wx' };
    if (this.#wanted !== undefined) {
      writeFileSync(this.#wanted, text, options);
      this.#written = this.#wanted;
      return this.#wanted;
    }
    this.#written = mkdtempSync(join(tmpdir(), 'quorate-'));
    const file = join(this.#written, 'kubeconfig');
    writeFileSync(file, text, options);
    return file;
  }

  #removeFiles(): void {
    if (this.#written !== undefined) rmSync(this.#written, { recursive: true, force: true });
    this.#written = undefined;
  }
}

/** Why a kubeconfig can't be written there; undefined where it can. */
export function checkPlace(file: string): string | undefined {
  if (existsSync(file)) return `${file} already exists. Choose a new file name.`;
  return existsSync(dirname(file)) ? undefined : `No such directory: ${dirname(file)}`;
}
