/* The three steps in which the kubelet on `worker-1` stops, its pods are evicted, and it's back. */
import type { Node, Pod } from '../../cluster/api/index.ts';
import type { Scene } from '../../observers/scene-shape.ts';
import { listObjects, readObject } from '../kit/checks/api-objects.ts';
import { EARLIEST_EVICTION_US } from '../kit/checks/checks.ts';
import { GET_NODES, ran } from '../kit/checks/programs.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import {
  advising,
  look,
  once,
  provided,
  request,
  secondsDown,
  toHost,
  toPod,
} from '../kit/tasks/index.ts';

/**
 * A node turns `NotReady` 50 s after its last heartbeat. That heartbeat can be 10 s old when the
 * kubelet stops, so the earliest is 40 s after the stop.
 */
export const NOT_READY_US = 40_000_000;

const silenceUs = (scene: Scene): number => secondsDown(scene, 'worker-1', 'kubelet') * 1_000_000;

function isNotReady(view: LabView): boolean {
  const { conditions = [] } = readObject<Node>(view, '/registry/minions/worker-1')?.status ?? {};
  return conditions.some(({ status, type }) => type === 'Ready' && status !== 'True');
}

export const seeNotReady = once(
  isNotReady,
  'The control plane hasn’t noticed yet.',
  advising(
    ({ programs }) =>
      programs.some((one) => ran(one, GET_NODES) && silenceUs(one.scene) > 0)
        ? 'List them again.'
        : undefined,
    look('nodes/worker-1', { what: 'that `worker-1` isn’t ready', shows: /NotReady|Unknown/ }),
  ),
);

export const reachSilentNode = provided(
  ({ scene }) =>
    silenceUs(scene) < NOT_READY_US ? 'The node was still `Ready` then. Send another.' : undefined,
  request({ to: toHost('worker-1', 80) }),
);

function isEvicted({ metadata, spec }: Pod): boolean {
  return spec.nodeName === 'worker-1' && metadata.deletionTimestamp !== undefined;
}

export function hasEvicted(view: LabView): boolean {
  const pods = listObjects<Pod>(view, '/registry/pods/default/shop-');
  return silenceUs(view.scene) >= EARLIEST_EVICTION_US && pods.some(isEvicted);
}

export const reachEvicted = request({
  to: toPod('pods/shop-*', 'the IP of a `Terminating` `shop` pod', isEvicted),
  otherwise: 'That request failed. nginx listens on port 80.',
});

export const seeSurvivors = once(
  (view) => !listObjects<Pod>(view, '/registry/pods/default/').some(isEvicted),
  'The kubelet is still catching up. Look again in a few seconds.',
  look('pods'),
);
