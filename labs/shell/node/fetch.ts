/* The network side of `fetch`. It can only reach the simulated network. */
import { restConfigOf } from '../../cluster/client/rest/kubeconfig.ts';
import { RestClient, RestError } from '../../cluster/client/rest/rest.ts';
import type { Environment, Process, Task } from '../../cluster/kernel/index.ts';
import { machineOf, resolvePath } from '../../cluster/machine/index.ts';
import { lookUpHost } from '../../cluster/net/dns/index.ts';
import { dialHttp, isStreamEnd, type Headers, HttpStream } from '../../cluster/net/http/http.ts';
import { readUrl, type ParsedUrl } from '../curl/connect.ts';

export interface FetchRequest {
  readonly url: string;
  readonly method: string;
  readonly headers: Headers;
  readonly body?: string;
}

/** One chunk of a response, or the error that ended it. */
export type FetchProgress =
  | { readonly status?: number; readonly headers?: Headers; data?: string; isEnd: boolean }
  | { readonly error: string };

/** Where `kubectl proxy` listens by default. */
const PROXY_PORT = 8001;

export class Fetcher {
  readonly #process: Process;
  readonly #env: Environment;
  #api: RestClient | undefined;

  constructor(process: Process, env: Environment) {
    this.#process = process;
    this.#env = env;
  }

  *fetch(request: FetchRequest, report: (progress: FetchProgress) => Task<unknown>): Task<unknown> {
    const place = readUrl(request.url);
    if ('code' in place) return yield* report({ error: `invalid URL: ${request.url}` });
    if (place.isTls) {
      const instead = `Use http://localhost:${PROXY_PORT} for the Kubernetes API`;
      return yield* report({ error: `The lab is offline, and its fetch has no HTTPS. ${instead}` });
    }
    const isApi = /^(localhost|127\.0\.0\.1)$/.test(place.host) && place.port === PROXY_PORT;
    const stream = yield* isApi ? this.#openApi(request, place) : this.#open(request, place);
    if (!(stream instanceof HttpStream)) return yield* report(stream);
    try {
      for (;;) {
        const frame = yield* stream.receive();
        if (isStreamEnd(frame)) return yield* report({ error: 'other side closed' });
        const data = typeof frame.data === 'string' ? frame.data : '';
        yield* report({ ...frame.response, data, isEnd: frame.isEnd === true });
        if (frame.isEnd) return undefined;
      }
    } finally {
      stream.cancel();
      if (!isApi) stream.link.close();
    }
  }

  close(): void {
    this.#api?.close();
  }

  /**
   * Sends a request to the API server on behalf of the program, as `kubectl proxy` would. Like the
   * proxy, it responds with a 500 if the API server is unreachable.
   */
  *#openApi(
    { body, headers, method }: FetchRequest,
    { path }: ParsedUrl,
  ): Task<HttpStream | FetchProgress> {
    if (this.#api === undefined) {
      const config = restConfigOf(machineOf(this.#process), this.#kubeconfig(), 'node');
      if (typeof config === 'string') return { error: `the kubeconfig can't be used: ${config}` };
      this.#api = new RestClient(this.#process, config);
    }
    const stream = yield* this.#api.open(method, path, { headers, ...(body && { body }) });
    if (!(stream instanceof RestError)) return stream;
    return { status: 500, headers: {}, data: `${stream.reason}\n`, isEnd: true };
  }

  #kubeconfig(): string {
    const { files } = machineOf(this.#process);
    const named = (this.#env['KUBECONFIG'] ?? '').split(':').filter(Boolean);
    const paths = named.map((path) => resolvePath(this.#process.cwd, path));
    const usual = `${this.#env['HOME'] ?? '/root'}/.kube/config`;
    return paths.find((path) => files.isFile(path)) ?? paths[0] ?? usual;
  }

  *#open(request: FetchRequest, { host, path, port }: ParsedUrl): Task<HttpStream | FetchProgress> {
    const found = yield* lookUpHost(this.#process, host);
    if (typeof found === 'string') return { error: `getaddrinfo ENOTFOUND ${host}` };
    const link = yield* dialHttp(this.#process, found[0]!, port);
    if (typeof link === 'string') return { error: `connect ${link} ${found[0]}:${port}` };
    const { body, method } = request;
    const authority = port === 80 ? host : `${host}:${port}`;
    const headers = { host: authority, 'user-agent': 'node', accept: '*/*', ...request.headers };
    const frame = { request: { method, path, headers }, isEnd: true, ...(body && { data: body }) };
    return link.open(`http/${method} ${path}`, frame);
  }
}
