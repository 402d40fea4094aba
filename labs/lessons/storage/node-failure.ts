/* The checks for the StatefulSet's node going silent, and for recovering its pods. */
import type { Node } from '../../cluster/api/index.ts';
import type { MachineSnapshot } from '../../observers/scene-shape.ts';
import { findPod } from '../kit/checks/api-objects.ts';
import { matches, ran, requested } from '../kit/checks/programs.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import {
  advising,
  briefly,
  condition,
  exists,
  miss,
  otherTarget,
  power,
  provided,
  sent,
  statusOf,
  waiting,
  waitUntil,
  type Miss,
  type StateCheck,
} from '../kit/tasks/index.ts';
import { eventsOf, hasMoved } from './pod-events.ts';
import { findNode, isOutOfService, OUT_OF_SERVICE } from './starts.ts';

const workerOf = ({ scene }: LabView): MachineSnapshot =>
  scene.machines.find(({ name }) => name === 'worker-1')!;
const isOnWorker1 = (view: LabView, pod: string): boolean =>
  findPod(view, pod)?.spec.nodeName === 'worker-1';
const wasEvicted = (view: LabView): boolean =>
  eventsOf(view, 'db-0.', /^Marking for deletion/).length > 0;

export const dbOnWorker1 = briefly(
  condition('`db-0` on `worker-1`', (view) => isOnWorker1(view, 'db-0')),
);

export const nodeSilent = condition(
  'the kubelet on `worker-1` stopped',
  (view) => statusOf(workerOf(view), 'kubelet') !== 'running',
);

export function terminating(pod: string): StateCheck {
  return briefly(
    condition(
      `\`${pod}\` evicted from \`worker-1\`, and stuck in \`Terminating\``,
      (view) =>
        isOnWorker1(view, pod) &&
        !!findPod(view, pod)?.metadata.deletionTimestamp &&
        wasEvicted(view),
    ),
  );
}

export const uncordoned: StateCheck = {
  ...exists<Node>('nodes/worker-2', ({ spec }) => (spec?.unschedulable ? '' : undefined)),
  what: '`worker-2` schedulable',
};

export const eviction = waitUntil(wasEvicted, (view) =>
  wasEvicted(view) || isOnWorker1(view, 'db-0')
    ? undefined
    : '`db-0` isn’t on `worker-1`. Cordon `worker-2`, delete the `db` pods, then uncordon it.',
);

export const forceDeleted = provided(
  ({ command }, view) =>
    command.includes('--force=true') || !isOnWorker1(view, 'db-0')
      ? undefined
      : 'Without `--force`, the pod stays until its kubelet confirms that it has stopped.',
  sent('delete', 'pods/db-0'),
);

export function awaitMove(view: LabView, pod: string): Miss | undefined {
  if (hasMoved(view, pod)) return undefined;
  return findNode(view, 'worker-2')?.spec?.unschedulable
    ? miss(`A new \`${pod}\` has nowhere to run. Uncordon \`worker-2\`.`)
    : waiting(`Wait for a new \`${pod}\` on \`worker-2\`.`);
}

const EXEC = /crictl .*\bexec\b/;

export const askedOldContainer: StateCheck = {
  judge(view, { programs }) {
    // With the node off, there is no old container left to ask.
    if (!workerOf(view).isOn) return 'done';
    const last = programs.findLast((one) => matches(one, EXEC) || matches(one, /kubectl exec /));
    if (last === undefined) return undefined;
    if (!matches(last, EXEC) || last.machine !== 'worker-1') {
      return miss('Ask the old one, with `crictl` on `worker-1`. The API knows only the new pod.');
    }
    if (!ran(last, EXEC)) return miss('That failed. `crictl ps` shows the ID of its container.');
    return /\bincr orders\b/i.test(last.command + last.output)
      ? 'done'
      : otherTarget('That doesn’t take an order number. Use `redis-cli incr orders`.');
  },
};

export const fenced = advising(
  (view) =>
    isOutOfService(view)
      ? 'The taint says that `worker-1` is down, but its containers can still write. Power it off.'
      : undefined,
  power('off', 'worker-1'),
);

export const tainted: StateCheck = {
  ...exists('nodes/worker-1', (_, view, { programs }) => {
    if (isOutOfService(view)) return awaitMove(view, 'db-1');
    return programs.some((one) => requested(one, /^(PATCH|PUT) .*\/nodes\/worker-1/))
      ? `\`worker-1\` has no taint with the key \`${OUT_OF_SERVICE}\`.`
      : '';
  }),
  what: 'the `out-of-service` taint on `worker-1`',
};

export const untainted: StateCheck = {
  ...exists('nodes/worker-1', (_, view, { programs }) => {
    if (!isOutOfService(view)) return undefined;
    return programs.some((one) => matches(one, /kubectl taint /))
      ? '`worker-1` still has the taint. Put a `-` right after its key.'
      : '';
  }),
  what: '`worker-1` without that taint',
};
