/*
 * The kubelet's server: the way into a node, at port 10250.
 *
 * All that a kubelet reports it sends to the API server by itself. What somebody wants to see of a
 * container is not among it: its output and its terminal stay on the node until they are asked for.
 * `kubectl logs`, `exec` and `port-forward` ask the API server, and that one comes here.
 *
 *     kubectl ── API server ═══ 10250 ═══ kubelet ── containerd ── container
 *
 * So these need a connection in the other direction than all the rest: a node may be Ready, and
 * nobody can look into it.
 *
 * `access.ts` finds out who asks and whether he may, by asking the API server back.
 * `container-logs.ts` serves what a container has written, which `log-file.ts` reads, `exec.ts`
 * runs a command in a container, `attach.ts` lets somebody look on while its own runs, and
 * `port-forward.ts` carries connections to a pod's ports.
 *
 * What it leaves out: metrics and statistics, checkpoints, the machine's own logs, the certificate
 * that the cluster's authority may sign for it.
 *
 * Source: Kubernetes v1.36 pkg/kubelet/server
 */
import type { Pod } from '../../api/index.ts';
import { respond, type HttpStream } from '../../net/http/http.ts';
import { parseTarget, type QueryValues } from '../../net/http/query.ts';
import type { RestClient } from '../../client/rest/rest.ts';
import { selfSigned } from '../../net/tls/self-signed.ts';
import { serveHttps } from '../../net/tls/server.ts';
import { Listener, loadModule } from '../../kernel/index.ts';
import type { KubeletContext } from '../kubelet-context.ts';
import type { PodWorker } from '../pod-worker.ts';
import type { PodWorkers } from '../pod-workers.ts';
import { Access } from './access.ts';
import type * as streams from './streams.ts';

/** A request that may be answered. */
export interface NodeRequest {
  readonly context: KubeletContext;
  readonly stream: HttpStream;
  readonly query: QueryValues;
  /** The path's parts behind the first. */
  readonly words: readonly string[];
  /** The pods of this node, by namespace and name. */
  find(namespace: string, name: string): PodWorker | undefined;
}

const STREAMS: readonly (keyof typeof streams)[] = [
  'attach',
  'containerLogs',
  'exec',
  'portForward',
];

/** Serves until the kubelet ends. Errors: the port is another's */
export function serveNode(
  context: KubeletContext,
  client: RestClient,
  workers: PodWorkers,
): string | undefined {
  const { log, process, settings } = context;
  const { nodeName, port } = settings;
  log.info('server.go:180', 'Starting to listen', { address: '0.0.0.0', port });
  const listener = Listener.open(process, port, ['::']);
  if (listener === 'EADDRINUSE') return `listen tcp 0.0.0.0:${port}: bind: address already in use`;
  const certificate = selfSigned(process, nodeName, process.random.fork('server certificate'));
  const access = new Access(context, client);
  const find = (namespace: string, name: string): PodWorker | undefined => {
    const named = workers.all.filter(({ pod: { metadata } }) => {
      return metadata.namespace === namespace && metadata.name === name;
    });
    // After a restart, the worker that cleans up an earlier pod of this name comes last.
    return named.findLast(({ isEnding }) => !isEnding) ?? named.at(-1);
  };
  serveHttps(process, listener, certificate, function* (stream) {
    const refusal = yield* access.judge(stream);
    if (refusal) return answerText(stream, refusal.status, refusal.text);
    const [path, query] = parseTarget(stream.request?.path ?? '/');
    const [, first = '', ...words] = path.split('/');
    const name = STREAMS.find((one) => one === first);
    if (name) {
      const handlers = yield* loadModule<typeof streams>('kubelet-streams');
      yield* handlers[name]({ context, stream, query, words, find });
    } else if (path === '/healthz') answerText(stream, 200, 'ok');
    else if (path === '/pods') answerPods(stream, workers.all);
    else if (path === '/configz') answerText(stream, 501, '/configz is not modelled in this lab\n');
    else answerText(stream, 404, '404 page not found\n');
  });
  return undefined;
}

export function answerText(stream: HttpStream, status: number, text: string): void {
  respond(stream, status, { 'content-type': 'text/plain; charset=utf-8' }, text);
}

/** What this node runs, by its own word. */
function answerPods(stream: HttpStream, workers: readonly PodWorker[]): void {
  const items = workers
    .filter(({ isDone }) => !isDone)
    .map(({ pod, status }): Pod => ({ ...pod, ...(status && { status }) }));
  const list = { kind: 'PodList', apiVersion: 'v1', metadata: {}, items };
  respond(stream, 200, { 'content-type': 'application/json' }, JSON.stringify(list));
}
