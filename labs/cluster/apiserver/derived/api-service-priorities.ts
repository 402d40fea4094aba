/*
 * The priorities that order groups and versions in discovery.
 *
 * Source: cmd/kube-apiserver/app/aggregator.go; pkg/controlplane/apiserver/aggregator.go;
 * pkg/controlplane/controller/crdregistration
 */
import { groupVersionOf, type Kind } from '../../api/index.ts';

type Priorities = readonly [group: number, version: number];

const builtIn: ReadonlyMap<string, Priorities> = new Map([
  ['v1', [18_000, 1]],
  ['apps/v1', [17_800, 15]],
  ['events.k8s.io/v1', [17_750, 15]],
  ['authentication.k8s.io/v1', [17_700, 15]],
  ['authorization.k8s.io/v1', [17_600, 15]],
  ['autoscaling/v2', [17_500, 30]],
  ['autoscaling/v1', [17_500, 15]],
  ['batch/v1', [17_400, 15]],
  ['certificates.k8s.io/v1', [17_300, 15]],
  ['networking.k8s.io/v1', [17_200, 15]],
  ['policy/v1', [17_100, 15]],
  ['rbac.authorization.k8s.io/v1', [17_000, 15]],
  ['storage.k8s.io/v1', [16_800, 15]],
  ['admissionregistration.k8s.io/v1', [16_700, 15]],
  ['apiextensions.k8s.io/v1', [16_700, 15]],
  ['scheduling.k8s.io/v1', [16_600, 15]],
  ['coordination.k8s.io/v1', [16_500, 15]],
  ['node.k8s.io/v1', [16_300, 15]],
  ['discovery.k8s.io/v1', [16_200, 15]],
  ['resource.k8s.io/v1', [16_200, 21]],
  ['flowcontrol.apiserver.k8s.io/v1', [16_100, 21]],
]);

const CUSTOM: Priorities = [1_000, 100];

/** The priority fields of the APIService that the API server creates for a kind. */
export function prioritiesOf(kind: Kind): Record<string, number> {
  const [groupPriorityMinimum, versionPriority] = builtIn.get(groupVersionOf(kind)) ?? CUSTOM;
  return { groupPriorityMinimum, versionPriority };
}
