import {
  SERVICE_LABEL,
  type Endpoint,
  type EndpointSlice,
  type Service,
  type ServicePort,
} from '../api/index.ts';

/** Marks a Service that another proxy implements. */
const PROXY_NAME_LABEL = 'service.kubernetes.io/service-proxy-name';

export interface Backend {
  readonly address: string;
  readonly port: number;
}

/** One port of a Service, with its backends. */
export interface ServiceRule {
  /** For example `default/web`, or `default/web:http` for a named port. */
  readonly name: string;
  readonly address: string;
  readonly port: number;
  readonly nodePort: number | undefined;
  readonly protocol: string;
  readonly externalIPs: readonly string[];
  readonly backends: readonly Backend[];
  readonly localBackends: readonly Backend[];
  /** The ClientIP session affinity timeout, or undefined without affinity. */
  readonly affinitySeconds: number | undefined;
  /** `internalTrafficPolicy: Local`: the cluster IP routes only to this node's pods. */
  readonly isInternalLocal: boolean;
  /** `externalTrafficPolicy: Local`: external traffic routes only to this node's pods. */
  readonly isExternalLocal: boolean;
}

/**
 * Computes one node's rules from the Services and EndpointSlices.
 *
 * Source: pkg/proxy/servicechangetracker.go, endpointslicecache.go, topology.go
 */
export function rulesOf(
  services: readonly Service[],
  slices: readonly EndpointSlice[],
  node: string,
): ServiceRule[] {
  return services.flatMap((service) => {
    const { clusterIP = '', ports = [], type } = service.spec;
    if (type === 'ExternalName' || clusterIP === '' || clusterIP === 'None') return [];
    if (service.metadata.labels?.[PROXY_NAME_LABEL] !== undefined) return [];
    const own = slices.filter(({ addressType = 'IPv4', metadata }) => {
      const isOwn = metadata.labels?.[SERVICE_LABEL] === service.metadata.name;
      return isOwn && addressType === 'IPv4' && metadata.namespace === service.metadata.namespace;
    });
    return ports.map((port) => ruleOf(service, port, own, node));
  });
}

function ruleOf(
  { metadata, spec }: Service,
  { name = '', nodePort, port, protocol = 'TCP' }: ServicePort,
  slices: readonly EndpointSlice[],
  node: string,
): ServiceRule {
  const all = slices.flatMap(({ endpoints, ports }) => {
    const target = ports?.find(
      (one) => (one.name ?? '') === name && (one.protocol ?? 'TCP') === protocol,
    )?.port;
    if (target === undefined) return [];
    // Like kube-proxy, use only an endpoint's first address. Any others have no defined meaning.
    return (endpoints ?? []).flatMap(({ addresses, conditions = {}, nodeName = '' }) =>
      addresses.slice(0, 1).map((address) => ({ address, port: target, nodeName, conditions })),
    );
  });
  const { clientIP } = spec.sessionAffinityConfig ?? {};
  return {
    name: `${metadata.namespace}/${metadata.name}${name === '' ? '' : `:${name}`}`,
    address: spec.clusterIP!,
    port,
    nodePort,
    protocol,
    externalIPs: spec.externalIPs ?? [],
    backends: usable(all),
    localBackends: usable(all.filter(({ nodeName }) => nodeName === node)),
    affinitySeconds: spec.sessionAffinity === 'ClientIP' ? clientIP?.timeoutSeconds : undefined,
    isInternalLocal: spec.internalTrafficPolicy === 'Local',
    isExternalLocal: spec.externalTrafficPolicy === 'Local',
  };
}

/** The ready endpoints or, if there are none, those that are terminating but still serving. */
function usable(all: readonly (Backend & Pick<Endpoint, 'conditions'>)[]): Backend[] {
  const ready = all.filter(({ conditions }) => conditions?.ready !== false);
  const chosen =
    ready.length > 0
      ? ready
      : all.filter(({ conditions }) => conditions?.terminating && conditions.serving !== false);
  // An endpoint can be in two slices at once.
  const unique = new Map(
    chosen.map(({ address, port }) => [`${address}:${port}`, { address, port }]),
  );
  return [...unique.values()];
}
