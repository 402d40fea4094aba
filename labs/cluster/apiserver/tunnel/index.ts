/**
 * Proxies requests to kubelets, pods and Services.
 *
 * For a few subresources, the API server opens a connection to a backend and relays the traffic
 * unchanged. Users therefore need no network access to the nodes, and the API server's usual
 * authorization decides who can reach a pod.
 *
 *     pods/log ── log.ts ────────────────────────────┬── the kubelet's port 10250
 *     pods/attach, exec, portforward ── upgrade.ts ──┘
 *     nodes/proxy, pods/proxy, services/proxy ── proxy.ts ── the target's HTTP port
 *
 * `pod-location.ts` finds the pod, `kubelet-address.ts` finds its kubelet, and `copy-stream.ts`
 * copies the streams.
 *
 * Connection reuse isn't modelled. A real server keeps idle connections for 90 seconds, and the
 * next request hangs if packets are dropped in the meantime.
 *
 * Source: pkg/registry/core/{pod,node,service}; pkg/kubelet/client; apimachinery util/proxy
 */
import type { Certificate } from '../../api/index.ts';
import { loadModule, type Task } from '../../kernel/index.ts';
import type { AdmissionContext } from '../admission/index.ts';
import type { CacheOf } from '../authorization/index.ts';
import type { ApiReply, ApiRequest, RequestInfo } from '../pipeline/request.ts';
import type * as handlers from './handlers.ts';

export interface KubeletAccess {
  /** The client certificate presented to kubelets. */
  readonly certificate: Certificate | undefined;
  /** The CAs that verify a kubelet. Without any, its certificate isn't checked. */
  readonly authorities: readonly Certificate[] | undefined;
  /** Node address types in order of preference (`--kubelet-preferred-address-types`). */
  readonly addressTypes: readonly string[];
}

export interface TunnelContext extends KubeletAccess, Pick<AdmissionContext, 'find'> {
  readonly cacheOf: CacheOf;
}

type Handle = (request: ApiRequest, context: TunnelContext) => Task<ApiReply>;

const HANDLER_NAMES: Readonly<Record<string, keyof typeof handlers>> = {
  'pods/attach': 'serveUpgrade',
  'pods/exec': 'serveUpgrade',
  'pods/log': 'serveLog',
  'pods/portforward': 'serveUpgrade',
  'nodes/proxy': 'serveProxy',
  'pods/proxy': 'serveProxy',
  'services/proxy': 'serveProxy',
};

/** Returns the handler for a proxied subresource, or undefined for other requests. */
export function findTunnel({
  group,
  name,
  resource,
  subresource,
}: RequestInfo): Handle | undefined {
  const handler = group === '' && name !== '' && HANDLER_NAMES[`${resource}/${subresource}`];
  if (!handler) return undefined;
  return function* (request, context) {
    return yield* (yield* loadModule('tunnel'))[handler](request, context);
  };
}
