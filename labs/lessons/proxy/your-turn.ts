/**
 * Checks the canary task by counting ready endpoints, since a Service spreads traffic over them.
 */
import type { ObjectSnapshot } from '../../observers/scene-shape.ts';
import { findObject } from '../kit/checks/checks.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import { fieldOf } from '../kit/starts/specs.ts';
import { waiting, type Miss } from '../kit/tasks/index.ts';

export const CANARY_IMAGE = 'nginx:1.28';

interface Endpoint {
  readonly conditions?: { readonly ready?: boolean };
  readonly targetRef?: { readonly name?: string };
}

const isCanaryImage = (image: unknown): boolean => String(image).endsWith(CANARY_IMAGE);
const isCanary = (pod: ObjectSnapshot): boolean =>
  isCanaryImage(fieldOf(pod, 'spec.containers.0.image'));

/** Without a readiness probe, a container is an endpoint even if it runs something else. */
function isServing(pod: ObjectSnapshot): boolean {
  const words = ['command', 'args'].flatMap(
    (key) => fieldOf(pod, `spec.containers.0.${key}`) ?? [],
  );
  return words.length === 0 || words.join(' ').includes('nginx');
}

export function checkCanary(view: LabView): string | Miss | undefined {
  const shop = findObject(view, '/registry/deployments/default/shop');
  if (shop === undefined) return 'The Deployment `shop` is missing.';
  // Reject a rolling update, even though one pod in four briefly has the new image during it.
  const image = fieldOf(shop, 'spec.template.spec.containers.0.image');
  if (isCanaryImage(image) && shop.spec?.['paused'] !== true) {
    return 'Changing the Deployment’s image moves all the traffic, not a quarter. Roll it back.';
  }
  // A rollback also has one canary pod in four for a moment, so wait for it to finish.
  if (
    shop.spec?.['paused'] !== true &&
    shop.status?.['updatedReplicas'] !== shop.status?.['replicas']
  ) {
    return waiting('`shop` is in the middle of a rollout. Wait for it to finish.');
  }
  const canaries = (view.objects?.('/registry/pods/default/') ?? []).filter(isCanary);
  if (canaries.length === 0) return `No pod runs \`${CANARY_IMAGE}\` yet.`;
  const ready = readyEndpoints(view);
  const idle = canaries.find((pod) => ready.includes(pod.metadata.name) && !isServing(pod));
  if (idle) {
    return `\`${idle.metadata.name}\` runs your command instead of nginx, so it serves nothing.`;
  }
  const count = canaries.filter(({ metadata }) => ready.includes(metadata.name)).length;
  if (count === 0) return explainNoEndpoint(view, canaries);
  if (count * 4 !== ready.length) {
    return `The canary gets ${count} in ${ready.length} new connections, not one in four.`;
  }
  const frozen = view.scene.machines.find(({ isProxyFrozen }) => isProxyFrozen);
  return frozen && `The endpoints are right, but \`${frozen.name}\` isn’t updating its rules.`;
}

function explainNoEndpoint(view: LabView, canaries: readonly ObjectSnapshot[]): string {
  const service = findObject(view, '/registry/services/specs/default/shop');
  if (service === undefined) return 'The Service `shop` is missing.';
  const selector = Object.entries((service.spec?.['selector'] ?? {}) as Record<string, string>);
  const isSelected = ({ metadata }: ObjectSnapshot): boolean =>
    selector.every(([key, value]) => metadata.labels?.[key] === value);
  return canaries.some(isSelected)
    ? 'The canary isn’t a ready endpoint of the Service `shop`.'
    : 'The canary’s labels don’t match the selector of the Service `shop`, so it gets no traffic.';
}

/** The names of the pods that the Service `shop` sends connections to. */
function readyEndpoints(view: LabView): (string | undefined)[] {
  return (view.objects?.('/registry/endpointslices/default/') ?? [])
    .filter(({ metadata }) => metadata.labels?.['kubernetes.io/service-name'] === 'shop')
    .flatMap((slice) => (fieldOf(slice, 'endpoints') ?? []) as Endpoint[])
    .filter(({ conditions }) => conditions?.ready !== false)
    .map(({ targetRef }) => targetRef?.name);
}
