import type {
  EndpointAddress,
  EndpointPort,
  EndpointSubset,
  Pod,
  Service,
  ServicePort,
} from '../../api/index.ts';
import { isActive, isReady } from '../../client/pod-control/index.ts';
import { targetPortOf } from '../../client/controller/service-selector.ts';

/**
 * Groups a Service's pod IPs by their set of ports.
 *
 * Source: endpoints_controller.go `syncService`; pkg/api/v1/endpoints `RepackSubsets`
 */
export function subsetsOf({ metadata, spec }: Service, pods: readonly Pod[]): EndpointSubset[] {
  const subsets = new Map<string, EndpointSubset>();
  for (const pod of pods.filter((one) => isActive(one) && one.status?.podIP)) {
    const ports = (spec.ports ?? []).flatMap((port) => portOf(pod, port));
    if (ports.length === 0 && spec.clusterIP !== 'None') continue;
    const key = JSON.stringify(ports);
    const subset: EndpointSubset = subsets.get(key) ?? (ports.length > 0 ? { ports } : {});
    const list = isReady(pod) || spec.publishNotReadyAddresses ? 'addresses' : 'notReadyAddresses';
    const address = addressOf(pod, metadata.name);
    subset[list] = [...(subset[list] ?? []), address].sort((a, b) => (a.ip < b.ip ? -1 : 1));
    subsets.set(key, subset);
  }
  return [...subsets.values()];
}

function addressOf(
  { metadata, spec, status }: Pod,
  serviceName: string | undefined,
): EndpointAddress {
  const { name = '', namespace = '', uid = '' } = metadata;
  return {
    ip: status!.podIP!,
    ...(spec.hostname && spec.subdomain === serviceName && { hostname: spec.hostname }),
    ...(spec.nodeName && { nodeName: spec.nodeName }),
    targetRef: { kind: 'Pod', namespace, name, uid },
  };
}

/** Resolves the target port. The result is empty if the pod has no port with that name. */
function portOf(pod: Pod, servicePort: ServicePort): EndpointPort[] {
  const { name, protocol = 'TCP' } = servicePort;
  const number = targetPortOf(pod, servicePort);
  return number === undefined ? [] : [{ ...(name && { name }), port: number, protocol }];
}
