import type { Endpoint, EndpointPort, Pod, Service } from '../../api/index.ts';
import { isReady, isTerminal } from '../../client/pod-control/index.ts';
import { targetPortOf } from '../../client/controller/service-selector.ts';

export interface SliceContent {
  readonly endpoints: Endpoint[];
  readonly ports: EndpointPort[];
}

/**
 * One slice for each set of ports, because a named target port can differ between pods. A Service
 * without endpoints gets an empty placeholder.
 *
 * Source: endpointslice/reconciler.go `reconcileByAddressType`
 */
export function desiredSlices(service: Service, pods: readonly Pod[]): SliceContent[] {
  const slices = new Map<string, SliceContent>();
  for (const pod of pods.filter(hasEndpoint)) {
    const ports = (service.spec.ports ?? []).flatMap((servicePort) => {
      const { name = '', protocol = 'TCP' } = servicePort;
      const port = targetPortOf(pod, servicePort);
      return port === undefined ? [] : [{ name, protocol, port }];
    });
    const key = ports.map(({ name, port }) => `${name}:${port}`).join();
    const slice = slices.get(key) ?? { endpoints: [], ports };
    slice.endpoints.push(endpointOf(pod, service));
    slices.set(key, slice);
  }
  return slices.size > 0 ? [...slices.values()] : [{ endpoints: [], ports: [] }];
}

/** Excludes terminated pods: their status keeps the IP address, but another pod may be using it. */
export function hasEndpoint(pod: Pod): boolean {
  return Boolean(pod.status?.podIP) && !isTerminal(pod);
}

function endpointOf(pod: Pod, { metadata, spec }: Service): Endpoint {
  const { deletionTimestamp, name, namespace, uid } = pod.metadata;
  const serving = isReady(pod);
  const terminating = deletionTimestamp !== undefined;
  const ready = spec.publishNotReadyAddresses === true || (serving && !terminating);
  const { hostname, subdomain } = pod.spec;
  return {
    addresses: [pod.status!.podIP!],
    conditions: { ready, serving, terminating },
    ...(hostname && subdomain === metadata.name && { hostname }),
    ...(pod.spec.nodeName && { nodeName: pod.spec.nodeName }),
    targetRef: { kind: 'Pod', namespace: namespace!, name: name!, uid: uid! },
  };
}
