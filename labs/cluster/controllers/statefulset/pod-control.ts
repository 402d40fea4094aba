// Source: pkg/controller/statefulset/stateful_pod_control.go
import { isStatus, podKind, type Pod, type StatefulSet } from '../../api/index.ts';
import { recordEvent, type ReconcileContext } from '../../client/controller/index.ts';
import { errorOf, ResourceClient } from '../../client/rest/resource.ts';
import type { Task } from '../../kernel/index.ts';
import { createClaims } from './claims.ts';
import { identityLabels, ordinalOf } from './identity.ts';

/** Creates the pod's claims, then the pod. Returns the error message, if any. */
export function* createMember(
  context: ReconcileContext,
  set: StatefulSet,
  pod: Pod,
): Task<string | undefined> {
  const error = yield* createClaims(context, set, pod);
  if (error !== undefined) return report(context, 'Create', pod, error);
  const created = yield* podsOf(context).create(pod);
  // The name is taken by a pod that isn't cached yet, or that this StatefulSet doesn't own.
  if (isStatus(created) && created.reason === 'AlreadyExists') return errorOf(created);
  return report(context, 'Create', pod, errorOf(created));
}

export function* deleteMember(context: ReconcileContext, pod: Pod): Task<string | undefined> {
  const deleted = yield* podsOf(context).delete(pod.metadata.name ?? '');
  return report(context, 'Delete', pod, errorOf(deleted));
}

/**
 * Restores a pod's identity labels if they were changed, because Services use them to select it.
 */
export function* restoreLabels(
  context: ReconcileContext,
  set: StatefulSet,
  pod: Pod,
): Task<string | undefined> {
  const labels = identityLabels(set, ordinalOf(set, pod));
  const { labels: actual = {}, name = '' } = pod.metadata;
  if (Object.entries(labels).every(([key, value]) => actual[key] === value)) return undefined;
  const patched = yield* podsOf(context).patch(name, { metadata: { labels } }, 'merge');
  return report(context, 'Update', pod, errorOf(patched));
}

function podsOf({ client, object }: ReconcileContext): ResourceClient<Pod> {
  return new ResourceClient(client, podKind, object.metadata.namespace);
}

function report(
  context: ReconcileContext,
  verb: 'Create' | 'Update' | 'Delete',
  pod: Pod,
  error: string | undefined,
): string | undefined {
  const what = `${verb} Pod ${pod.metadata.name} in StatefulSet ${context.object.metadata.name}`;
  if (error === undefined)
    recordEvent(context, 'Normal', `Successful${verb}`, `${what} successful`);
  else recordEvent(context, 'Warning', `Failed${verb}`, `${what} failed error: ${error}`);
  return error;
}
