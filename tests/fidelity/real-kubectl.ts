import { spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { encodeCertificate } from '../../labs/cluster/api/index.ts';
import { ApiPort } from '../../labs/host/serve/api-port.ts';
import { Authority } from '../../labs/host/serve/certificates.ts';
import { Exchange } from '../../labs/host/serve/exchange.ts';
import { Gateway } from '../../labs/topology/gateway.ts';
import { sign } from '../cluster/api/certificates.ts';
import { kubeconfig } from '../cluster/api/kubeconfig.ts';
import type { RunResult } from '../cluster/etcd/harness.ts';
import type { RecordedCase } from './recorded-case.ts';
import { largeFile, ReferenceKubectl, SERVER, users } from './reference-kubectl.ts';

const ADDRESS = '127.0.0.1';
const PORT = 16_443;
/** How often virtual time catches up with the wall clock. */
const TICK_MS = 4;
const CASE_MAX_MS = 150_000;

/**
 * Runs a real kubectl against the simulated reference cluster. The API server listens on a local
 * port, and a temporary directory holds the files that the recordings used.
 *
 * Each recorded command is run unchanged by the host's own shell.
 */
export class RealKubectl {
  readonly #reference = new ReferenceKubectl();
  readonly #gateway = new Gateway(() => this.#reference.workstation);
  readonly #folder = mkdtempSync(join(tmpdir(), 'fidelity-'));
  readonly #exchange: Exchange;
  readonly #port: ApiPort;
  readonly #timer: ReturnType<typeof setInterval>;

  private constructor(authority: Authority, pair: Awaited<ReturnType<Authority['signServer']>>) {
    this.#exchange = new Exchange((request) => {
      if (request.type === 'http') this.#gateway.send(request);
      if (request.type === 'http-word') this.#gateway.sendData(request);
      if (request.type === 'http-cancel') this.#gateway.cancel(request.id);
    });
    const endpoint = { name: 'vm', address: ADDRESS, port: PORT, state: 'open' } as const;
    this.#port = new ApiPort(endpoint, {
      authority: authority.certificate,
      exchange: this.#exchange,
      identify: (subject) => encodeCertificate(sign(subject)),
      pair,
      port: PORT,
    });
    const { kernel } = this.#reference;
    const beginUs = kernel.nowUs;
    const beginMs = performance.now();
    this.#timer = setInterval(() => {
      kernel.run(beginUs + Math.floor((performance.now() - beginMs) * 1_000));
      for (const piece of this.#gateway.take()) this.#exchange.take(piece);
    }, TICK_MS);
  }

  static async start(program: string): Promise<RealKubectl> {
    const authority = await Authority.make();
    const real = new RealKubectl(authority, await authority.signServer());
    await real.#port.open();
    await real.#writeFixtures(program, authority);
    return real;
  }

  close(): void {
    clearInterval(this.#timer);
    this.#port.close();
    rmSync(this.#folder, { recursive: true });
  }

  run({ cmd, files = {}, stdin }: RecordedCase): Promise<RunResult> {
    for (const [name, text] of Object.entries(files)) this.#write(name, text);
    const startMs = performance.now();
    const child = spawn('bash', ['-c', cmd], {
      cwd: this.#folder,
      env: {
        PATH: `${this.#folder}/bin:/usr/local/bin:/usr/bin:/bin`,
        HOME: `${this.#folder}/home`,
        KUBECONFIG: 'admin.conf',
      },
      timeout: CASE_MAX_MS,
    });
    const output = { stdout: '', stderr: '' };
    for (const name of ['stdout', 'stderr'] as const) {
      child[name].setEncoding('utf8').on('data', (text: string) => (output[name] += text));
    }
    child.stdin.on('error', () => undefined).end(stdin ?? '');
    return new Promise((done) => {
      child.on('close', (code) => {
        done({ ...output, code: code ?? -1, seconds: (performance.now() - startMs) / 1_000 });
      });
    });
  }

  async #writeFixtures(program: string, authority: Authority): Promise<void> {
    for (const name of ['bin', 'home', 'pki']) mkdirSync(join(this.#folder, name));
    symlinkSync(resolve(program), join(this.#folder, 'bin/kubectl'));
    this.#write('pki/ca.crt', authority.certificate);
    for (const [name, subject] of Object.entries(users)) {
      const { certificate, key } = await authority.signClient(subject);
      this.#write(`pki/${name}.crt`, certificate);
      this.#write(`pki/${name}.key`, key);
      this.#write(`${name}.conf`, kubeconfig(name, SERVER));
    }
    this.#write('badtoken.conf', kubeconfig('bad', SERVER, 'token: not-a-real-token'));
    this.#write('anon.conf', kubeconfig('anon', SERVER, ''));
    this.#write('huge.json', largeFile('huge', 1_200_000));
    this.#write('huge2.json', largeFile('huge2', 3_200_000));
  }

  #write(name: string, text: string): void {
    writeFileSync(join(this.#folder, name), text);
  }
}
