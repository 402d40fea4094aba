import { isStatus, JOB_TRACKING_FINALIZER, podKind, type Pod } from '../../api/index.ts';
import { withoutFinalizer, type ReconcileContext } from '../../client/controller/index.ts';
import { failureText, isFailure, ResourceClient } from '../../client/rest/resource.ts';
import type { RestClient } from '../../client/rest/rest.ts';
import { MINUTE, SECOND, type Task } from '../../kernel/index.ts';
import type { FailureStreak } from './back-off.ts';
import type { FinalizerExpectations } from './finalizer-expectations.ts';

/** Source: `DefaultJobApiBackOff`, `MaxJobApiBackOff` */
export const JOB_RETRY = { minUs: SECOND, maxUs: MINUTE };

/** What the controller remembers between reconciles, by job key. */
export interface JobState {
  readonly lifted: FinalizerExpectations;
  readonly failures: Map<string, FailureStreak>;
}

/** The state passed through one reconcile of one Job. */
export interface JobSync extends JobState {
  readonly key: string;
  readonly context: ReconcileContext;
  /** Requeues the Job after a delay. */
  wake(delayUs: number): void;
}

export function isTracked({ metadata }: Pod): boolean {
  return metadata.finalizers?.includes(JOB_TRACKING_FINALIZER) ?? false;
}

/** Removes a pod's tracking finalizer and returns the error, if any. A 404 counts as success. */
export function* untrack(client: RestClient, { metadata }: Pod): Task<string | undefined> {
  const { name = '', namespace, uid } = metadata;
  const patch = { metadata: { uid, ...withoutFinalizer(JOB_TRACKING_FINALIZER) } };
  const pods = new ResourceClient(client, podKind, namespace);
  const patched = yield* pods.patch(name, patch, 'strategic');
  if (!isFailure(patched) || (isStatus(patched) && patched.code === 404)) return undefined;
  return failureText(patched);
}
