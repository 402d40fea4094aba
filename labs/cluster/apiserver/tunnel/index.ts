/**
 * The tunnel: what an API server passes on to nodes, pods and services.
 *
 * Everybody else comes to the API server. For a few paths it is the other way round: it opens a
 * connection itself, and what then goes over it is none of its business. A user needs no way to the
 * nodes for that, and whoever may look into a pod is decided where all else is.
 *
 *     pods/log ── log.ts ────────────────────────────┬── the kubelet's port 10250
 *     pods/attach, exec, portforward ── upgrade.ts ──┘
 *     nodes/proxy, pods/proxy, services/proxy ── proxy.ts ── whatever answers HTTP there
 *
 * `pod-location.ts` finds the pod, `kubelet-address.ts` the kubelet of its node, and `pass-on.ts`
 * copies what comes.
 *
 * What it leaves out: connections that are kept for the next request. A real server keeps an idle
 * one for 90 seconds, and where its packets are dropped meanwhile, the next request hangs on it.
 *
 * Source: pkg/registry/core/{pod,node,service}; pkg/kubelet/client; apimachinery util/proxy
 */
import type { Certificate } from '../../api/index.ts';
import { loadModule, type Task } from '../../kernel/index.ts';
import type { Surroundings } from '../admission/index.ts';
import type { CacheOf } from '../authorization/index.ts';
import type { Answer, ApiRequest, RequestInfo } from '../pipeline/request.ts';
import type * as handlers from './handlers.ts';

/** How a server comes to its kubelets. */
export interface KubeletAccess {
  /** What it shows of itself. */
  readonly certificate: Certificate | undefined;
  /** The CAs that verify a kubelet. Without any, its certificate isn't checked. */
  readonly authorities: readonly Certificate[] | undefined;
  /** Which of a node's addresses it takes, the best first. */
  readonly addressTypes: readonly string[];
}

export interface TunnelContext extends KubeletAccess, Pick<Surroundings, 'find'> {
  readonly cacheOf: CacheOf;
}

type Handle = (request: ApiRequest, context: TunnelContext) => Task<Answer>;

const HANDLER_NAMES: Readonly<Record<string, keyof typeof handlers>> = {
  'pods/attach': 'serveUpgrade',
  'pods/exec': 'serveUpgrade',
  'pods/log': 'serveLog',
  'pods/portforward': 'serveUpgrade',
  'nodes/proxy': 'serveProxy',
  'pods/proxy': 'serveProxy',
  'services/proxy': 'serveProxy',
};

/** What serves a path that leads on. Shape: undefined for one that does not */
export function findTunnel({
  group,
  name,
  resource,
  subresource,
}: RequestInfo): Handle | undefined {
  const handler = group === '' && name !== '' && HANDLER_NAMES[`${resource}/${subresource}`];
  if (!handler) return undefined;
  return function* (request, context) {
    return yield* (yield* loadModule<typeof handlers>('tunnel'))[handler](request, context);
  };
}
