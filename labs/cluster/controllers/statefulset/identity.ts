// Source: pkg/controller/statefulset/stateful_set_utils.go
import {
  statefulSetKind,
  type PersistentVolumeClaim,
  type Pod,
  type PodTemplate,
  type StatefulSet,
} from '../../api/index.ts';
import { controllerRef } from '../../client/controller/index.ts';
import { REVISION_LABEL } from '../../client/pod-control/index.ts';

export interface Revision {
  /** The ControllerRevision's name, which is also its pods' `controller-revision-hash`. */
  readonly name: string;
  readonly template: PodTemplate;
}

/** `current` and `update` differ only during a rollout. */
export interface Revisions {
  readonly current: Revision;
  readonly update: Revision;
}

/** The number at the end of the pod's name, or -1 if the name doesn't belong to the set. */
export function ordinalOf(set: StatefulSet, { metadata }: Pod): number {
  const [, parent, ordinal] = /^(.*)-(0|[1-9]\d*)$/.exec(metadata.name ?? '') ?? [];
  return parent === set.metadata.name ? Number(ordinal) : -1;
}

export function desiredOrdinals({ spec }: StatefulSet): number[] {
  return Array.from({ length: spec.replicas ?? 1 }, (_, at) => (spec.ordinals?.start ?? 0) + at);
}

/** Whether the pod's ordinal is outside the desired range, as it is after a scale-down. */
export function isCondemned(set: StatefulSet, pod: Pod): boolean {
  const index = ordinalOf(set, pod) - (set.spec.ordinals?.start ?? 0);
  return index < 0 || index >= (set.spec.replicas ?? 1);
}

export function identityLabels({ metadata }: StatefulSet, ordinal: number): Record<string, string> {
  return {
    'apps.kubernetes.io/pod-index': String(ordinal),
    'statefulset.kubernetes.io/pod-name': `${metadata.name}-${ordinal}`,
  };
}

export function claimName(template: PersistentVolumeClaim, podName: string | undefined): string {
  return `${template.metadata.name}-${podName}`;
}

export function makePod(set: StatefulSet, ordinal: number, revision: Revision): Pod {
  const { serviceName, volumeClaimTemplates = [] } = set.spec;
  const { annotations, finalizers, labels } = revision.template.metadata ?? {};
  const { subdomain: _subdomain, volumes: own = [], ...spec } = revision.template.spec;
  const name = `${set.metadata.name}-${ordinal}`;
  const claimed = volumeClaimTemplates.map((template) => ({
    name: template.metadata.name ?? '',
    persistentVolumeClaim: { claimName: claimName(template, name) },
  }));
  const volumes = [...claimed, ...own.filter((one) => !claimed.some((c) => c.name === one.name))];
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      name,
      generateName: `${set.metadata.name}-`,
      namespace: set.metadata.namespace ?? '',
      labels: { ...labels, ...identityLabels(set, ordinal), [REVISION_LABEL]: revision.name },
      ...(annotations && { annotations }),
      ...(finalizers && { finalizers }),
      ownerReferences: [controllerRef(set, statefulSetKind)],
    },
    spec: {
      ...spec,
      hostname: name,
      ...(serviceName && { subdomain: serviceName }),
      ...(volumes.length > 0 && { volumes }),
    },
  };
}
