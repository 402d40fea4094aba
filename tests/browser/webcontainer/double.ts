/*
 * A test double for the service behind @webcontainer/api, which StackBlitz serves at /headless. It
 * listens on loopback, and the page drives it with the real client. Files go in a temporary folder,
 * and processes are real ones on a worst-case terminal (terminal-process.ts).
 *
 * It can't show that StackBlitz's runtime behaves the same way.
 */
import { mkdtempSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { freePort } from '../../../scripts/test/runner/free-port.mjs';
import { TerminalProcess } from './terminal-process.ts';

/** Whether the service works, returns 404 to this site, or drops every connection. */
export type DoubleBehavior = 'serves' | 'refuses' | 'drops';

/** The headers that let a cross-origin isolated page embed a response. */
const isolation = {
  'cross-origin-embedder-policy': 'require-corp',
  'cross-origin-resource-policy': 'cross-origin',
};

const clientFolder = new URL('../../../node_modules/@webcontainer/api/dist/', import.meta.url);
const scripts: Readonly<Record<string, URL>> = {
  '/comlink.js': new URL('vendor/index.js', clientFolder),
  '/remote.js': new URL('remote.mjs', import.meta.url),
};

interface Run {
  readonly command: string;
  readonly args: readonly string[];
}

/** A file tree in the client's wire format. */
interface Tree {
  readonly d: Readonly<Record<string, Tree | { readonly f: { readonly c: string } }>>;
}

export class ServiceDouble {
  /** Set before the page boots: a command to run instead of the lab's program. */
  instead: Run | undefined;
  /** Set before the page boots: the boot doesn't finish until this resolves. */
  bootDelay: Promise<void> | undefined;
  readonly #server: Server;
  readonly #processes = new Map<number, { command: string; terminal: TerminalProcess }>();
  readonly #folders = new Set<string>();
  readonly #behavior: DoubleBehavior;
  /** The port for the lab's API. Each double needs its own, since they all run on one host. */
  readonly #port: number;
  #nextId = 1;

  private constructor(behavior: DoubleBehavior, port: number) {
    this.#behavior = behavior;
    this.#port = port;
    this.#server = createServer((request, response) => {
      if (behavior === 'drops') request.socket.destroy();
      else void this.#serve(request, response);
    });
    // A write that met an idle connection as it closed would be lost, with all that follow it.
    this.#server.keepAliveTimeout = 0;
  }

  static async start(behavior: DoubleBehavior = 'serves'): Promise<ServiceDouble> {
    const double = new ServiceDouble(behavior, await freePort());
    await new Promise<void>((resolve) => double.#server.listen(0, '127.0.0.1', resolve));
    return double;
  }

  get origin(): string {
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  get running(): string[] {
    return [...this.#processes.values()].map(({ command }) => command);
  }

  /** Kills the lab's process, like the OOM killer. */
  killLab(): void {
    for (const { command, terminal } of this.#processes.values()) {
      if (command === 'node') terminal.kill();
    }
  }

  async stop(): Promise<void> {
    for (const { terminal } of this.#processes.values()) terminal.kill();
    for (const folder of this.#folders) rmSync(folder, { recursive: true, force: true });
    this.#server.closeAllConnections();
    await new Promise((resolve) => this.#server.close(resolve));
  }

  async #serve(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const url = new URL(request.url ?? '/', this.origin);
    const script = scripts[url.pathname];
    if (url.pathname === '/headless') {
      this.#serveHeadless(response);
    } else if (script) {
      response.writeHead(200, { ...isolation, 'content-type': 'text/javascript' });
      response.end(readFileSync(fileURLToPath(script)));
    } else {
      const body = await readBody(request);
      if (url.pathname === '/build') await this.bootDelay;
      this.#handle(url, body, response);
    }
  }

  #serveHeadless(response: ServerResponse): void {
    const status = this.#behavior === 'refuses' ? 404 : 200;
    response.writeHead(status, { ...isolation, 'content-type': 'text/html' });
    const script = '<script type="module" src="/remote.js"></script>';
    response.end(`<!doctype html>${this.#behavior === 'serves' ? script : ''}`);
  }

  #handle({ pathname, searchParams }: URL, body: string, response: ServerResponse): void {
    const id = Number(searchParams.get('id'));
    const folder = searchParams.get('folder') ?? '';
    switch (pathname) {
      case '/build':
        response.end(this.#makeFolder());
        break;
      case '/mount':
        writeTree(folder, JSON.parse(body) as Tree);
        response.end();
        break;
      case '/run':
        this.#run(folder, JSON.parse(body) as Run, response);
        break;
      case '/write':
        this.#processes.get(id)?.terminal.write(body);
        response.end();
        break;
      case '/kill':
        this.#processes.get(id)?.terminal.kill();
        response.end();
        break;
      default:
        response.writeHead(404).end();
    }
  }

  #makeFolder(): string {
    const folder = mkdtempSync(join(tmpdir(), 'quorate-double-'));
    this.#folders.add(folder);
    return folder;
  }

  /** Streams JSON lines: the process ID, each chunk of output, and finally the exit code. */
  #run(folder: string, asked: Run, response: ServerResponse): void {
    const id = this.#nextId++;
    const { command, args } = asked.command === 'node' ? (this.instead ?? asked) : asked;
    const say = (line: object): void => void response.write(`${JSON.stringify(line)}\n`);
    const terminal = new TerminalProcess({
      command,
      args,
      cwd: folder,
      env: { PORT: String(this.#port), KUBE_API: `http://localhost:${this.#port}` },
      onOutput: (chunk) => say({ out: Buffer.from(chunk).toString('base64') }),
      onExit: (code) => {
        this.#processes.delete(id);
        say({ code });
        response.end();
      },
    });
    this.#processes.set(id, { command, terminal });
    // The page has closed, which also ends its WebContainer.
    response.on('close', () => terminal.kill());
    say({ id });
  }
}

function writeTree(folder: string, { d }: Tree): void {
  for (const [name, entry] of Object.entries(d)) {
    const path = join(folder, name);
    if ('f' in entry) {
      writeFileSync(path, entry.f.c);
    } else {
      mkdirSync(path, { recursive: true });
      writeTree(path, entry);
    }
  }
}

async function readBody(request: IncomingMessage): Promise<string> {
  const chunks: Buffer[] = [];
  for await (const chunk of request) chunks.push(chunk as Buffer);
  return Buffer.concat(chunks).toString();
}
