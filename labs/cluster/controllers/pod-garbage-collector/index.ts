/**
 * The pod garbage collector force-deletes pods that no kubelet will finish deleting.
 *
 * Every 20 seconds it looks for pods of deleted nodes, terminating pods that are unscheduled or on
 * a node marked out of service, and finished pods above `--terminated-pod-gc-threshold`.
 *
 * Source: pkg/controller/podgc/gc_controller.go
 */
import { nodeKind, podKind, type Pod, type PodCondition } from '../../api/index.ts';
import type { Controller, ControllerContext } from '../../client/controller/index.ts';
import { objectKey } from '../../client/informer/lister.ts';
import { allSynced } from '../../client/informer/shared-informers.ts';
import { isTerminal } from '../../client/pod-control/index.ts';
import { failureText, isFailure, ResourceClient } from '../../client/rest/resource.ts';
import { formatRfc3339, SECOND, sleep, type Task } from '../../kernel/index.ts';
import { excessTerminated, isOnOutOfServiceNode } from './rules.ts';

/** Source: `gcCheckPeriod`, `quarantineTime` */
const CHECK_US = 20 * SECOND;
const QUARANTINE_US = 40 * SECOND;

const logger = 'pod-garbage-collector-controller';

export const podGarbageCollectorController: Controller = {
  name: logger,
  account: 'pod-garbage-collector',
  *start(context) {
    yield* allSynced(context.informers.of(podKind), context.informers.of(nodeKind));
    const missingSinceUs = new Map<string, number>();
    for (;;) {
      yield* collect(context, missingSinceUs);
      yield* sleep(CHECK_US);
    }
  },
};

function* collect(context: ControllerContext, missingSinceUs: Map<string, number>): Task<void> {
  const { informers, log, process, settings } = context;
  const { nowUs } = process;
  const nodes = informers.of(nodeKind).lister;
  const pods = informers.of(podKind).lister.list();
  const excess = excessTerminated(pods, settings.terminatedPodThreshold);
  if (excess.length > 0) {
    log.info('gc_controller.go:209', 'Garbage collecting pods', { logger, numPods: excess.length });
  }
  for (const pod of excess) yield* forceDelete(context, pod);
  for (const name of missingSinceUs.keys()) if (nodes.get(name)) missingSinceUs.delete(name);
  for (const pod of pods) {
    const { nodeName = '' } = pod.spec;
    const node = nodes.get(nodeName);
    if (node) {
      if (isOnOutOfServiceNode(pod, node)) yield* forceDelete(context, pod);
    } else if (nodeName === '') {
      if (pod.metadata.deletionTimestamp === undefined || !(yield* forceDelete(context, pod)))
        continue;
      const what = 'Forced deletion of unscheduled terminating Pod succeeded';
      log.info('gc_controller.go:315', what, { logger, pod: objectKey(pod) });
    } else {
      const sinceUs = missingSinceUs.get(nodeName) ?? nowUs;
      missingSinceUs.set(nodeName, sinceUs);
      if (nowUs - sinceUs >= QUARANTINE_US) yield* deleteOrphan(context, pod);
    }
  }
}

function* deleteOrphan(context: ControllerContext, pod: Pod): Task<void> {
  const condition: PodCondition = {
    type: 'DisruptionTarget',
    status: 'True',
    lastTransitionTime: formatRfc3339(context.process.wallUs),
    reason: 'DeletionByPodGC',
    message: 'PodGC: node no longer exists',
  };
  if (!(yield* forceDelete(context, pod, condition))) return;
  const what = 'Forced deletion of orphaned Pod succeeded';
  context.log.info('gc_controller.go:262', what, { logger, pod: objectKey(pod) });
}

/** Marks the pod as failed first, because no kubelet will. Returns whether it was deleted. */
function* forceDelete(
  { client, log }: ControllerContext,
  pod: Pod,
  condition?: PodCondition,
): Task<boolean> {
  const { name = '', namespace, uid } = pod.metadata;
  log.info('gc_controller.go:343', 'PodGC is force deleting Pod', { logger, pod: objectKey(pod) });
  const pods = new ResourceClient(client, podKind, namespace);
  const status = { phase: 'Failed', ...(condition && { conditions: [condition] }) };
  const patch = { metadata: { uid }, status };
  const marked = isTerminal(pod) ? pod : yield* pods.patch(name, patch, 'strategic', 'status');
  const result = isFailure(marked) ? marked : yield* pods.delete(name, { gracePeriodSeconds: 0 });
  if (!isFailure(result)) return true;
  log.error('gc_controller.go:259', 'Unhandled Error', failureText(result), {
    logger: 'UnhandledError',
  });
  return false;
}
