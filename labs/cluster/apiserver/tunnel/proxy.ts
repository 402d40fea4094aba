import {
  badRequest,
  endpointSliceKind,
  isStatus,
  podKind,
  SERVICE_LABEL,
  serviceKind,
  unavailable,
  type EndpointSlice,
  type Status,
} from '../../api/index.ts';
import { dialHttp, isStreamEnd, type HttpStream } from '../../net/http/http.ts';
import { RestError, splitServer, type RestClient } from '../../client/rest/rest.ts';
import { describeDialError } from '../../net/tls/tls.ts';
import { SECOND, type Task } from '../../kernel/index.ts';
import { objectReply } from '../pipeline/pipeline.ts';
import type { ApiReply, ApiRequest } from '../pipeline/request.ts';
import { storageKey } from '../storage/storage.ts';
import type { TunnelContext } from './index.ts';
import { kubeletAddress, kubeletClient } from './kubelet-address.ts';
import { copyStream } from './copy-stream.ts';
import { getRequestedObject } from './pod-location.ts';

/** Source: Go net/http `DefaultTransport` */
const DIAL_TIMEOUT_US = 30 * SECOND;

/** Hop-by-hop headers and API server credentials, which must not be forwarded. */
const unforwardedHeaders =
  /^(authorization|connection|host|impersonate-.*|keep-alive|te|transfer-encoding)$/;

/**
 * Proxies an HTTP request to a node, pod or Service. Unlike upstream, it doesn't rewrite links in
 * HTML, and it reaches Services only over plain HTTP.
 *
 * Source: pkg/registry/core/{node,pod,service}; apimachinery util/proxy
 */
export function* serveProxy(request: ApiRequest, context: TunnelContext): Task<ApiReply> {
  const { body, head, info, stream } = request;
  const [, name, port] = /^(?:https?:)?([^:]+)(?::([^:]*))?$/.exec(info.name) ?? [];
  const what = info.resource.slice(0, -1);
  if (name === undefined) {
    return objectReply(badRequest(`invalid ${what} request "${info.name}"`));
  }
  const server = yield* locate(request, context, name, port ?? '');
  if (isStatus(server)) return objectReply(server);
  const path = head.path.replace(/^.*?\/proxy(?=[/?]|$)/, '').replace(/^(?!\/)/, '/');
  const headers = Object.fromEntries(
    Object.entries(head.headers).filter(([key]) => !unforwardedHeaders.test(key)),
  );
  const opened = server.startsWith('https:')
    ? yield* askKubelet(kubeletClient(request, context, server), head.method, path, headers, body)
    : yield* ask(request, server, { method: head.method, path, headers }, body);
  if ('why' in opened) {
    return objectReply(unavailable(`error trying to reach service: ${opened.why}`));
  }
  const { close, upstream } = opened;
  return {
    *serve() {
      try {
        const first = yield* upstream.receive();
        if (isStreamEnd(first)) return stream.cancel();
        stream.send(`http/${first.response?.status}`, first);
        if (!first.isEnd) yield* copyStream(upstream, stream);
      } finally {
        close();
      }
    },
  };
}

type Opened =
  { readonly upstream: HttpStream; readonly close: () => void } | { readonly why: string };

function* ask(
  { stream }: ApiRequest,
  server: string,
  request: { method: string; path: string; headers: Readonly<Record<string, string>> },
  data: string,
): Task<Opened> {
  const { process } = stream.link.connection;
  const { host, port } = splitServer(server);
  const link = yield* dialHttp(process, host, port, { timeoutUs: DIAL_TIMEOUT_US });
  if (typeof link === 'string') return { why: describeDialError(host, port, link) };
  const headers = { ...request.headers, host: `${host}:${port}` };
  const frame = { request: { ...request, headers }, isEnd: true, ...(data !== '' && { data }) };
  const upstream = link.open(`http/${request.method} ${request.path}`, frame);
  return { upstream, close: () => link.close() };
}

function* askKubelet(
  client: RestClient,
  method: string,
  path: string,
  headers: Readonly<Record<string, string>>,
  body: string,
): Task<Opened> {
  const upstream = yield* client.open(method, path, { headers, ...(body !== '' && { body }) });
  if (upstream instanceof RestError) return { why: upstream.reason };
  return { upstream, close: () => client.close() };
}

/**
 * Returns the backend URL, such as `http://10.244.1.2:80`, or a Status if the target doesn't exist
 * or has no address.
 */
function* locate(
  request: ApiRequest,
  context: TunnelContext,
  name: string,
  port: string,
): Task<string | Status> {
  const { resource } = request.info;
  if (resource === 'nodes') return yield* kubeletAddress(request, context, name);
  if (resource === 'services') return yield* locateService(request, context, name, port);
  const pod = yield* getRequestedObject(request, context, podKind, name);
  if (isStatus(pod)) return pod;
  const ports = pod.spec.containers.flatMap((container) => container.ports ?? []);
  const address = pod.status?.podIP;
  if (address === undefined) return badRequest('address not allowed');
  return `http://${address}:${port || ports[0]?.containerPort || 80}`;
}

/** Source: pkg/registry/core/service/storage/storage.go `ResourceLocation` */
function* locateService(
  request: ApiRequest,
  context: TunnelContext,
  name: string,
  wanted: string,
): Task<string | Status> {
  const { namespace } = request.info;
  const service = yield* getRequestedObject(request, context, serviceKind, name);
  if (isStatus(service)) return service;
  let portName = wanted;
  if (/^\d+$/.test(wanted)) {
    const port = service.spec.ports?.find((one) => one.port === Number(wanted));
    if (!port) return unavailable(`no service port ${wanted} found for service "${name}"`);
    portName = port.name ?? '';
  }
  const prefix = storageKey(endpointSliceKind, namespace, '');
  const places = context
    .cacheOf(endpointSliceKind)
    .list(prefix)
    .map(({ object }) => object as EndpointSlice)
    .filter(({ metadata }) => metadata.labels?.[SERVICE_LABEL] === name)
    .flatMap(({ endpoints = [], ports = [] }) => {
      const port = ports.find((one) => (one.name ?? '') === portName)?.port;
      const ready = endpoints.filter(({ conditions }) => conditions?.ready !== false);
      return port === undefined ? [] : ready.map(({ addresses }) => `${addresses[0]}:${port}`);
    });
  if (places.length === 0) return unavailable(`no endpoints available for service "${name}"`);
  return `http://${request.stream.link.connection.process.random.pick(places)}`;
}
