import { podKind, type Pod, type PodCondition } from '../../api/index.ts';
import type { ControllerContext } from '../../client/controller/index.ts';
import type { EventRecorder } from '../../client/events/recorder.ts';
import { objectKey } from '../../client/informer/lister.ts';
import { failureText, isFailure, ResourceClient } from '../../client/rest/resource.ts';
import { formatRfc3339, MILLISECOND, sleep, type Task } from '../../kernel/index.ts';

/** Source: taint_eviction.go `retries` and the pause between them. */
const TRIES_MAX = 5;
const PAUSE_US = 10 * MILLISECOND;

/** @param key the pod's `namespace/name` */
export function recordEviction(events: EventRecorder, key: string, what: string): void {
  const [namespace = '', name = ''] = key.split('/');
  const about = { kind: 'Pod', apiVersion: 'v1', namespace, name };
  events.record(about, 'Normal', 'TaintManagerEviction', `${what} Pod ${key}`);
}

/**
 * Sets the pod's DisruptionTarget condition, then deletes it.
 *
 * Source: taint_eviction.go `deletePodHandler`, `addConditionAndDeletePod`
 */
export function* evict(context: ControllerContext, pod: Pod, controller: string): Task<void> {
  const { events, log } = context;
  const key = objectKey(pod);
  const what = { logger: controller, controller, pod: key };
  log.info('taint_eviction.go:110', 'Deleting pod', what);
  recordEviction(events, key, 'Marking for deletion');
  for (let tries = 0; tries < TRIES_MAX; tries++) {
    const fault = yield* tryEvict(context, pod);
    if (fault === undefined) return;
    yield* sleep(PAUSE_US);
  }
}

function* tryEvict(
  { client, process }: ControllerContext,
  { metadata }: Pod,
): Task<string | undefined> {
  const name = metadata.name ?? '';
  const pods = new ResourceClient(client, podKind, metadata.namespace);
  const found = yield* pods.get(name);
  if (isFailure(found)) return failureText(found);
  const reason: PodCondition = {
    type: 'DisruptionTarget',
    status: 'True',
    lastProbeTime: null,
    lastTransitionTime: formatRfc3339(process.wallUs),
    reason: 'DeletionByTaintManager',
    message: 'Taint manager: deleting due to NoExecute taint',
  };
  const old = found.status?.conditions?.find(({ type }) => type === reason.type);
  if (old?.status !== 'True' || old.reason !== reason.reason) {
    const patch = { metadata: { uid: found.metadata.uid }, status: { conditions: [reason] } };
    const patched = yield* pods.patch(name, patch, 'strategic', 'status');
    if (isFailure(patched)) return failureText(patched);
  }
  const deleted = yield* pods.delete(name);
  return isFailure(deleted) ? failureText(deleted) : undefined;
}
