import { isStatus, podKind, type Pod, type PodTemplate } from '../../api/index.ts';
import { controllerRef, recordEvent, type ReconcileContext } from '../controller/index.ts';
import { failureText, isFailure, ResourceClient } from '../rest/resource.ts';
import type { Task } from '../../kernel/index.ts';
import { runConcurrently } from './run-concurrently.ts';

/** Creates a pod from a template and records an Event. Returns the error message on failure. */
export function* createPod(
  context: ReconcileContext,
  template: PodTemplate,
  generateName = `${context.object.metadata.name}-`,
): Task<string | undefined> {
  const { kind, object: owner } = context;
  const { annotations, finalizers, labels } = template.metadata ?? {};
  const { namespace } = owner.metadata;
  const pod: Pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      generateName,
      ...(namespace !== undefined && { namespace }),
      ...(labels && { labels }),
      ...(annotations && { annotations }),
      ...(finalizers && { finalizers }),
      ownerReferences: [controllerRef(owner, kind)],
    },
    spec: template.spec,
  };
  const created = yield* new ResourceClient(context.client, podKind, namespace).create(pod);
  if (isFailure(created)) {
    const why = failureText(created);
    recordEvent(context, 'Warning', 'FailedCreate', `Error creating: ${why}`);
    return why;
  }
  recordEvent(context, 'Normal', 'SuccessfulCreate', `Created pod: ${created.metadata.name}`);
  return undefined;
}

/** Deletes a pod and returns the error message, if any. A 404 counts as success. */
export function* deletePod(context: ReconcileContext, { metadata }: Pod): Task<string | undefined> {
  const { name = '', namespace } = metadata;
  const deleted = yield* new ResourceClient(context.client, podKind, namespace).delete(name);
  if (!isFailure(deleted)) {
    recordEvent(context, 'Normal', 'SuccessfulDelete', `Deleted pod: ${name}`);
    return undefined;
  }
  if (isStatus(deleted) && deleted.code === 404) return undefined;
  const why = failureText(deleted);
  recordEvent(context, 'Warning', 'FailedDelete', `Error deleting: ${why}`);
  return why;
}

/** Deletes pods in parallel and expects their deletion. Returns each pod's error, if any. */
export function* deletePods(
  context: ReconcileContext,
  pods: readonly Pod[],
  remove: typeof deletePod = deletePod,
): Task<(string | undefined)[]> {
  const { expectations, key, process } = context;
  const uids = pods.map(({ metadata }) => metadata.uid ?? '');
  expectations.expectDeletions(key, uids);
  const errors = yield* runConcurrently(
    process,
    pods.map((pod) => remove(context, pod)),
  );
  for (const [at, error] of errors.entries()) {
    if (error !== undefined) expectations.sawDeletion(key, uids[at]!);
  }
  return errors;
}
