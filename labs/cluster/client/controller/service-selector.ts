import {
  asSelector,
  matchesLabels,
  serviceKind,
  type Pod,
  type ServicePort,
} from '../../api/index.ts';
import type { ControllerContext } from './index.ts';
import { objectKey } from '../informer/lister.ts';

/** The keys of the Services that select a pod. A Service without a selector selects nothing. */
export function servicesOf({ metadata }: Pod, { informers }: ControllerContext): string[] {
  const services = informers.of(serviceKind).lister.list(metadata.namespace);
  const selecting = services.filter(({ spec }) => {
    const selector = asSelector({ matchLabels: spec.selector ?? {} });
    return selector.length > 0 && matchesLabels(selector, metadata.labels);
  });
  return selecting.map(objectKey);
}

/**
 * Resolves a Service port's `targetPort` on a pod. Returns undefined for an unknown port name.
 *
 * Source: pkg/api/v1/pod `FindPort`
 */
export function targetPortOf({ spec }: Pod, servicePort: ServicePort): number | undefined {
  const { port, protocol = 'TCP', targetPort } = servicePort;
  if (typeof targetPort !== 'string') return targetPort ?? port;
  const sidecars = (spec.initContainers ?? []).filter((one) => one.restartPolicy === 'Always');
  return [...spec.containers, ...sidecars]
    .flatMap(({ ports = [] }) => ports)
    .find((one) => one.name === targetPort && (one.protocol ?? 'TCP') === protocol)?.containerPort;
}
