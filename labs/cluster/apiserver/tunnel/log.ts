import {
  badRequest,
  failure,
  isStatus,
  methodNotAllowed,
  podKind,
  unknownError,
  type Status,
} from '../../api/index.ts';
import { isStreamEnd } from '../../net/http/http.ts';
import { RestError } from '../../client/rest/rest.ts';
import type { Task } from '../../kernel/index.ts';
import { objectReply } from '../pipeline/pipeline.ts';
import type { ApiReply, ApiRequest } from '../pipeline/request.ts';
import { sendHead } from '../pipeline/respond.ts';
import type { TunnelContext } from './index.ts';
import { kubeletAddress, kubeletClient } from './kubelet-address.ts';
import { copyStream } from './copy-stream.ts';
import { chooseContainer, getRequestedObject } from './pod-location.ts';

/**
 * The query parameters forwarded to the kubelet. Source: pkg/registry/core/pod/strategy.go
 * `LogLocation`
 */
const passed = [
  ...['follow', 'limitBytes', 'previous', 'sinceSeconds', 'sinceTime', 'tailLines', 'timestamps'],
];

/**
 * Streams a container's logs from the kubelet on the pod's node.
 *
 * Source: pkg/registry/core/pod/rest/log.go; apiserver registry/generic/rest/streamer.go
 */
export function* serveLog(request: ApiRequest, context: TunnelContext): Task<ApiReply> {
  const { info, query, stream } = request;
  if (info.verb !== 'get') return objectReply(methodNotAllowed());
  const pod = yield* getRequestedObject(request, context, podKind);
  if (isStatus(pod)) return objectReply(pod);
  const container = chooseContainer(pod, query.get('container') ?? '');
  if (isStatus(container)) return objectReply(container);
  // An unscheduled pod has no logs yet.
  if (!pod.spec.nodeName) return { status: 200, body: '' };
  const server = yield* kubeletAddress(request, context, pod.spec.nodeName);
  if (isStatus(server)) return objectReply(server);
  const client = kubeletClient(request, context, server);
  const path = `/containerLogs/${info.namespace}/${info.name}/${container}`;
  const wanted = passed.filter((name) => query.has(name)).map((name) => [name, query.get(name)!]);
  const upstream = yield* client.open('GET', path, { query: Object.fromEntries(wanted) });
  if (upstream instanceof RestError) return objectReply(unknownError(upstream.message));
  const first = yield* upstream.receive();
  const status = isStreamEnd(first) ? 502 : (first.response?.status ?? 0);
  if (isStreamEnd(first) || status !== 200) {
    client.close();
    return objectReply(readRefusal(info.name, status, isStreamEnd(first) ? 'EOF' : first.data));
  }
  const { data, isEnd = false } = first;
  return {
    *serve() {
      try {
        sendHead(request, 'text/plain');
        stream.send('http/DATA', { data, isEnd });
        if (!isEnd) yield* copyStream(upstream, stream);
      } finally {
        client.close();
      }
    },
  };
}

/**
 * Converts a kubelet's error response to a Status. Source:
 * registry/generic/rest/response_checker.go
 */
function readRefusal(pod: string, status: number, data: unknown): Status {
  const text = typeof data === 'string' ? data : '';
  if (status === 400) return badRequest(text);
  if (status === 500) return failure(500, 'InternalError', `Internal error occurred: ${text}`);
  const [reason, message] = refusals[status] ?? ['', `unknown`];
  return failure(status, reason, `${message || text} ( pods/log ${pod})`);
}

/** Source: apimachinery api/errors/errors.go `NewGenericServerResponse` */
const refusals: Readonly<Record<number, readonly [reason: string, message: string]>> = {
  401: ['Unauthorized', 'the server has asked for the client to provide credentials'],
  403: ['Forbidden', ''],
  404: ['NotFound', 'the server could not find the requested resource'],
};
