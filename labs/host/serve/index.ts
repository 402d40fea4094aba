/**
 * Serves a lab's API to real clients: `npm run lab -- LESSON --serve`.
 *
 * A lab's network exists only in memory. This gives the load balancer and each API server a real
 * HTTPS port on 127.0.0.1, so `kubectl`, `curl` and a team's own tools can be used against a
 * cluster that is safe to break.
 *
 *     kubectl ══ TLS ══ ApiPort ── Exchange ── LabServer ── Gateway ══ balancer ══ API server
 *
 * `certificates.ts` issues certificates for one run, `kubeconfig.ts` puts them in a kubeconfig, and
 * `api-port.ts` serves one port. Each request becomes a lab input, sent from the workstation with
 * the identity in the client's certificate. `stream-upgrade.ts` handles `exec`, `attach` and
 * `port-forward` over WebSockets or SPDY (`spdy.ts`), and `port-forwarder.ts` turns a forwarded
 * connection's bytes into lab requests.
 *
 * The lab only speaks JSON and has no OpenAPI for built-in kinds. So `protobuf.ts` decodes what Go
 * clients send, and `openapi.ts` and `openapi-v2.ts` describe the API for `kubectl explain` and
 * `kubectl apply`. `clock-offset.ts` translates dates, and `binary-text.ts` carries binary files as
 * text.
 *
 * Not supported: protobuf responses, and certificates signed by the cluster's own CA.
 */
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import process from 'node:process';
import type { Subject } from '../../cluster/api/index.ts';
import type { ClockState, ApiEndpoint, HttpChunk, LabRequest } from '../protocol/protocol.ts';
import { ApiPort } from './api-port.ts';
import { Authority } from './certificates.ts';
import { ClockOffset } from './clock-offset.ts';
import { Exchange } from './exchange.ts';
import { formatKubeconfig, type KubeconfigUser } from './kubeconfig.ts';

/** kubeadm's administrator, a user without permissions, and the identity of a real scheduler. */
const people: readonly Subject[] = [
  { commonName: 'kubernetes-admin', organizations: ['kubeadm:cluster-admins'] },
  { commonName: 'alice', organizations: ['developers'] },
  { commonName: 'system:kube-scheduler', organizations: [] },
];

export class ApiHost {
  readonly #exchange: Exchange;
  readonly #print: (text: string) => void;
  /** Formats extra instructions to print, given the kubeconfig's path. */
  readonly #formatHint: (file: string) => string;
  readonly #ports = new Map<string, ApiPort>();
  readonly #offset = new ClockOffset();
  /** Generated while the lab boots. */
  readonly #authority = Authority.make();
  readonly #wanted: string | undefined;
  /** The kubeconfig, or its temporary directory, to delete on exit. */
  #written: string | undefined;
  #work: Promise<unknown> = Promise.resolve();
  #isClosed = false;
  readonly #remove = (): void => this.#removeFiles();

  /** @param file Where to write the kubeconfig. Defaults to a new temporary directory. */
  constructor(
    ask: (request: LabRequest) => void,
    print: (text: string) => void,
    file: string | undefined,
    formatHint: (file: string) => string = () => '',
  ) {
    this.#formatHint = formatHint;
    this.#exchange = new Exchange(ask);
    this.#print = print;
    this.#wanted = file;
    process.on('exit', this.#remove);
  }

  take(piece: HttpChunk): void {
    this.#exchange.take(piece);
  }

  followClock(clock: ClockState): void {
    this.#offset.follow(clock, Date.now());
  }

  /** Opens a port for each endpoint on the first call, and updates their state on later calls. */
  follow(endpoints: readonly ApiEndpoint[]): void {
    this.#work = this.#work
      .then(async () => {
        if (this.#isClosed) return;
        if (this.#ports.size === 0) await this.#begin(endpoints);
        else for (const one of endpoints) await this.#ports.get(one.name)?.follow(one);
      })
      .catch((error: Error) => this.#print(`Could not serve the API: ${error.message}\n`));
  }

  close(): void {
    this.#isClosed = true;
    for (const port of this.#ports.values()) port.close();
    this.#removeFiles();
    process.off('exit', this.#remove);
  }

  async #begin(endpoints: readonly ApiEndpoint[]): Promise<void> {
    const authority = await this.#authority;
    const options = {
      authority: authority.certificate,
      exchange: this.#exchange,
      offset: this.#offset,
      pair: await authority.signServer(),
    };
    for (const one of endpoints) {
      const port = new ApiPort(one, options);
      this.#ports.set(one.name, port);
      await port.open();
      await port.follow(one);
    }
    const signed = people.map(async (subject): Promise<KubeconfigUser> => ({
      name: subject.commonName,
      ...(await authority.signClient(subject)),
    }));
    const places = [...this.#ports].map(([name, { url }]) => ({ name, url }));
    const text = formatKubeconfig(authority.certificate, places, await Promise.all(signed));
    if (this.#isClosed) return;
    const file = this.#write(text);
    const list = places.map(({ name, url }) => `  ${url}  ${name}\n`).join('');
    const hint = `In another terminal: kubectl --kubeconfig ${file} get nodes\n`;
    this.#print(`Serving the API on localhost only:\n${list}${hint}${this.#formatHint(file)}`);
  }

  /** Throws if the file exists, since it may be a real kubeconfig. */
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

/** Returns why a kubeconfig can't be written at this path, or undefined if it can. */
export function checkKubeconfigPath(file: string): string | undefined {
  if (existsSync(file)) return `${file} already exists. Choose a new file name.`;
  return existsSync(dirname(file)) ? undefined : `No such directory: ${dirname(file)}`;
}
