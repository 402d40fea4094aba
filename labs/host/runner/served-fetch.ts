import { readFileSync } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import { request as sendRequest } from 'node:https';
import process from 'node:process';
import { Readable } from 'node:stream';

/** The lab's address and the client's TLS settings. */
export interface LabCredentials {
  readonly server: string;
  readonly ca: Buffer;
  readonly cert: Buffer;
  readonly key: Buffer;
}

type Named<Key extends string> = ({ name: string } & Record<Key, Record<string, string>>)[];

interface Kubeconfig {
  readonly clusters: Named<'cluster'>;
  readonly users: Named<'user'>;
  readonly contexts: Named<'context'>;
  readonly 'current-context': string;
}

const PROXY = /^http:\/\/(localhost|127\.0\.0\.1):8001$/;
const STATUSES_WITHOUT_BODY = new Set([204, 205, 304]);

/**
 * Reads the kubeconfig that `--serve` wrote, or returns an error message. Any other kubeconfig is
 * refused, because KUBECONFIG often names a real cluster, where an exercise would do damage.
 */
export function readAccess(file: string): LabCredentials | string {
  let text: string;
  try {
    text = readFileSync(file, 'utf8');
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    if (code !== 'ENOENT') return `Can't read the kubeconfig ${file}: ${message}`;
    return `The kubeconfig ${file} doesn't exist. It's only there while a lab runs with --serve.`;
  }
  return (
    parseAccess(text) ??
    `${file} isn't a kubeconfig as written by --serve, and this command reads no other kind.\n` +
      'Pass the path that the lab printed with --kubeconfig. If `kubectl config` has rewritten' +
      ' that file, restart the lab.'
  );
}

function parseAccess(text: string): LabCredentials | undefined {
  try {
    const config = JSON.parse(text) as Kubeconfig;
    const { context } = config.contexts.find(({ name }) => name === config['current-context'])!;
    const { cluster } = config.clusters.find(({ name }) => name === context['cluster'])!;
    const { user } = config.users.find(({ name }) => name === context['user'])!;
    const { server = '' } = cluster;
    const isServed = /^https:\/\/127\.0\.0\.1:\d+$/.test(server);
    if (!isServed || !config.users.some(({ name }) => name === 'alice')) return undefined;
    return {
      server,
      ca: Buffer.from(cluster['certificate-authority-data']!, 'base64'),
      cert: Buffer.from(user['client-certificate-data']!, 'base64'),
      key: Buffer.from(user['client-key-data']!, 'base64'),
    };
  } catch {
    // Not a kubeconfig from `--serve`: it isn't JSON, or a required field is missing.
    return undefined;
  }
}

/** Makes `fetch` do the job of `kubectl proxy` for localhost:8001. Other URLs are unaffected. */
export function useServedLab(access: LabCredentials): void {
  const realFetch = globalThis.fetch;
  // If KUBE_API were set, kube.ts would use that address instead of localhost:8001.
  delete process.env['KUBE_API'];
  globalThis.fetch = async (input, init) => {
    const { origin } = new URL(input instanceof Request ? input.url : input);
    if (!PROXY.test(origin)) return realFetch(input, init);
    try {
      return toResponse(await send(access, new Request(input, init)));
    } catch (error) {
      const { code, message, name } = error as NodeJS.ErrnoException;
      if (name === 'AbortError' || code === undefined) throw error;
      throw new TypeError(`fetch failed: ${message}. Are the lab and its API server running?`, {
        cause: error,
      });
    }
  };
}

async function send(
  { server, ...tls }: LabCredentials,
  request: Request,
): Promise<IncomingMessage> {
  const { pathname, search } = new URL(request.url);
  const { method, signal } = request;
  const body = Buffer.from(await request.arrayBuffer());
  const headers = {
    'user-agent': 'node',
    ...Object.fromEntries(request.headers),
    ...(body.length > 0 && { 'content-length': body.length }),
  };
  return new Promise((resolve, reject) => {
    sendRequest(server + pathname + search, { ...tls, method, headers, signal }, resolve)
      .on('error', reject)
      .end(body);
  });
}

function toResponse(message: IncomingMessage): Response {
  const status = message.statusCode ?? 0;
  const headers = Object.entries(message.headers).map(([name, value]): [string, string] => [
    name,
    String(value),
  ]);
  if (STATUSES_WITHOUT_BODY.has(status)) return new Response(null, { status, headers });
  return new Response(Readable.toWeb(message) as ReadableStream, { status, headers });
}
