import type { Deployment, ReplicaSet } from '../../api/index.ts';
import { rolloutLimitsOf } from './replica-counts.ts';

/*
 * The annotations that record a ReplicaSet's revision, and the Deployment's replica count at the
 * time the ReplicaSet was last updated.
 *
 * Source: pkg/controller/deployment/util/deployment_util.go `SetNewReplicaSetAnnotations`
 */
const PREFIX = 'deployment.kubernetes.io/';
export const REVISION = `${PREFIX}revision`;
const HISTORY = `${PREFIX}revision-history`;
const DESIRED = `${PREFIX}desired-replicas`;
const MAX = `${PREFIX}max-replicas`;

/** Annotations that a ReplicaSet doesn't inherit from its Deployment. */
const own = new Set([
  ...[REVISION, HISTORY, DESIRED, MAX],
  ...['kubectl.kubernetes.io/last-applied-configuration', 'deprecated.deployment.rollback.to'],
]);

type Annotations = Readonly<Record<string, string>>;

export function revisionOf({ metadata }: ReplicaSet | Deployment): number {
  return Number(metadata.annotations?.[REVISION] ?? 0);
}

/** The Deployment's `replicas` when this ReplicaSet was last updated, if that was recorded. */
export function desiredReplicasAnnotation({ metadata }: ReplicaSet): number | undefined {
  const noted = metadata.annotations?.[DESIRED];
  return noted === undefined ? undefined : Number(noted);
}

export function maxReplicasAnnotation({ metadata }: ReplicaSet): number | undefined {
  return Number(metadata.annotations?.[MAX] ?? 0) || undefined;
}

export function withReplicaAnnotations(
  annotations: Annotations = {},
  deployment: Deployment,
): Annotations {
  const replicas = deployment.spec.replicas ?? 0;
  const max = replicas + rolloutLimitsOf(deployment).surge;
  return { ...annotations, [DESIRED]: String(replicas), [MAX]: String(max) };
}

/**
 * The annotations for the newest ReplicaSet. After a rollback it gets a new revision number, and
 * its previous one is added to `revision-history`.
 */
export function withRevision(
  annotations: Annotations = {},
  deployment: Deployment,
  revision: number,
): Annotations {
  const inherited = Object.entries(deployment.metadata.annotations ?? {});
  const merged = {
    ...annotations,
    ...Object.fromEntries(inherited.filter(([key]) => !own.has(key))),
  };
  const before = annotations[REVISION];
  if (before !== undefined && Number(before) >= revision) return merged;
  const history = [annotations[HISTORY], before].filter(Boolean).join(',');
  return { ...merged, [REVISION]: String(revision), ...(history !== '' && { [HISTORY]: history }) };
}
