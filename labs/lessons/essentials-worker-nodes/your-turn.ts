/* The last step: spread the shop over both workers, then lose `worker-2`. */
import { isReady, livePods } from '../kit/checks/api-objects.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import { isSpread } from '../kit/essentials/shop.ts';
import { ensure } from '../kit/starts/starts.ts';
import {
  anyOf,
  condition,
  goal,
  request,
  toNodePort,
  toService,
  waiting,
} from '../kit/tasks/index.ts';
import { isAllOnWorker2, isNotReady, shopPodsOn } from './checks.ts';

const WORKERS = ['worker-1', 'worker-2'];

/** A fresh lab has a pod on each worker, which would do the first task for the reader. */
export const allOnWorker2 = condition('all of the shop’s pods on `worker-2`', (view) =>
  isAllOnWorker2(view),
);

export const moveToWorker2 = ensure(
  (view) => isAllOnWorker2(view),
  'kubectl cordon worker-1; kubectl delete pods -l app=shop; sleep 10; kubectl uncordon worker-1',
);

export const podOnEachWorker = goal((view, { programs }) => {
  const empty = WORKERS.find((node) => !shopPodsOn(view, node).some(isReady));
  if (empty === undefined) return isSpread(view.scene) ? undefined : waiting();
  if (!livePods(view, 'shop-').every(isReady)) return waiting('A `shop` pod isn’t ready yet.');
  const hasTried = programs.some(({ requests }) => requests.some(({ method }) => method !== 'GET'));
  return hasTried ? `\`${empty}\` still has no \`shop\` pod.` : '';
});

export function isOutOfService(view: LabView): boolean {
  return isNotReady(view, 'worker-2') && !shopPodsOn(view, 'worker-2').some(isReady);
}

export const getResponse = anyOf(
  request({
    to: toNodePort('shop'),
    otherwise: 'That got no response. Send it to the worker that’s still on.',
  }),
  request({ to: toService('shop') }),
);
