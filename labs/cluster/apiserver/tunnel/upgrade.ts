import { badRequest, escapeUrl, isStatus, podKind } from '../../api/index.ts';
import { isStreamEnd } from '../../net/http/http.ts';
import { parseTarget } from '../../net/http/query.ts';
import { RestError } from '../../client/rest/rest.ts';
import { NOT_TLS_ERROR } from '../../net/tls/tls.ts';
import type { Task } from '../../kernel/index.ts';
import { textReply, objectReply } from '../pipeline/pipeline.ts';
import type { ApiReply, ApiRequest } from '../pipeline/request.ts';
import type { TunnelContext } from './index.ts';
import { kubeletAddress, kubeletClient } from './kubelet-address.ts';
import { copyBidirectional } from './copy-stream.ts';
import { chooseContainer, getRequestedObject } from './pod-location.ts';

/**
 * Maps the API's query parameters to the kubelet's names for them.
 *
 * Source: pkg/registry/core/pod/strategy.go `streamParams`
 */
const flags = { stdin: 'input', stdout: 'output', stderr: 'error', tty: 'tty' } as const;

/**
 * Serves `exec`, `attach` and `portforward` by opening an upgraded connection to the pod's kubelet
 * and relaying it in both directions.
 *
 * Source: pkg/registry/core/pod/rest/subresources.go; apimachinery util/proxy/upgradeaware.go
 */
export function* serveUpgrade(request: ApiRequest, context: TunnelContext): Task<ApiReply> {
  const { head, info, stream } = request;
  if (!('upgrade' in head.headers)) return objectReply(badRequest('Upgrade request required'));
  const pod = yield* getRequestedObject(request, context, podKind);
  if (isStatus(pod)) return objectReply(pod);
  const [, query] = parseTarget(head.path);
  const { nodeName } = pod.spec;
  const hasContainer = info.subresource !== 'portforward';
  const container = hasContainer ? chooseContainer(pod, query.get('container')?.[0] ?? '') : '';
  if (isStatus(container)) return objectReply(container);
  if (!nodeName) {
    return objectReply(badRequest(`pod ${info.name} does not have a host assigned`));
  }
  const server = yield* kubeletAddress(request, context, nodeName);
  if (isStatus(server)) return objectReply(server);
  const words = [
    ...Object.entries(flags).flatMap(([name, flag]) => {
      return query.get(name)?.[0] === 'true' ? [`${flag}=1`] : [];
    }),
    ...(query.get('command') ?? []).map((word) => `command=${escapeUrl(word)}`),
  ];
  const place = `/${paths[info.subresource]}/${info.namespace}/${info.name}`;
  const path = `${place}${hasContainer ? `/${container}` : ''}?${words.join('&')}`;
  const client = kubeletClient(request, context, server);
  const upstream = yield* client.open(head.method, path, { isUpgrade: true });
  if (upstream instanceof RestError) {
    const why = upstream.cause === 'not TLS' ? NOT_TLS_ERROR : upstream.reason;
    return textReply(500, `error dialing backend: ${why}`);
  }
  const first = yield* upstream.receive();
  const status = isStreamEnd(first) ? 502 : (first.response?.status ?? 0);
  if (isStreamEnd(first) || status !== 101) {
    client.close();
    return textReply(status, isStreamEnd(first) ? 'EOF' : String(first.data ?? ''));
  }
  return {
    *serve() {
      stream.send('http/101', { response: { status: 101, headers: {} } });
      try {
        yield* copyBidirectional(stream.link.connection.process, stream, upstream);
      } finally {
        client.close();
      }
    },
  };
}

const paths: Readonly<Record<string, string>> = {
  attach: 'attach',
  exec: 'exec',
  portforward: 'portForward',
};
