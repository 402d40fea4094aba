/**
 * The TTL-after-finished controller cleans up finished Jobs.
 *
 * A finished Job and its pods are normally kept so that their logs can be read. If the Job sets
 * `ttlSecondsAfterFinished`, it's deleted that long after it finishes, pods first.
 *
 * Source: pkg/controller/ttlafterfinished/ttlafterfinished_controller.go
 */
import { isJobFinished, isStatus, jobKind, parseTimestamp, type Job } from '../../api/index.ts';
import { defineController, unwrap, type ControllerContext } from '../../client/controller/index.ts';
import { ResourceClient } from '../../client/rest/resource.ts';
import { EPOCH_SECONDS, SECOND, type Task } from '../../kernel/index.ts';

export const ttlAfterFinishedController = defineController({
  name: 'ttl-after-finished-controller',
  account: 'ttl-after-finished-controller',
  for: jobKind,
  when: ({ object }) => expiresAtUs(object) !== undefined,
  workers: 5,
  *reconcile(job, context) {
    const atUs = expiresAtUs(job);
    if (atUs === undefined) return;
    if (atUs > context.process.wallUs) context.requeueAfter(atUs - context.process.wallUs);
    else yield* deleteExpired(context, job);
  },
});

/** Undefined if the Job has no TTL, hasn't finished, or is already being deleted. */
function expiresAtUs(job: Job): number | undefined {
  const { metadata, spec, status } = job;
  const { ttlSecondsAfterFinished: ttl } = spec;
  if (ttl === undefined || metadata.deletionTimestamp || !isJobFinished(job)) return undefined;
  const end = status?.conditions?.find(({ status: is, type }) => {
    return is === 'True' && (type === 'Complete' || type === 'Failed');
  });
  return ((parseTimestamp(end?.lastTransitionTime) ?? 0) + ttl - EPOCH_SECONDS) * SECOND;
}

/** Refetches the Job first, because its TTL may have been extended since it was cached. */
function* deleteExpired({ client, process }: ControllerContext, { metadata }: Job): Task<void> {
  const { name = '', namespace } = metadata;
  const jobs = new ResourceClient(client, jobKind, namespace);
  const found = yield* jobs.get(name);
  if (isStatus(found) && found.code === 404) return;
  const fresh = unwrap(found);
  const atUs = expiresAtUs(fresh);
  if (atUs === undefined || atUs > process.wallUs) return;
  const preconditions = { uid: fresh.metadata.uid };
  const deleted = yield* jobs.delete(name, { propagationPolicy: 'Foreground', preconditions });
  if (!isStatus(deleted) || deleted.code !== 404) unwrap(deleted);
}
