/* The steps in which the pod `shop` waits for its init container, and fails its readiness probe. */
import { findPod, isReady } from '../kit/checks/api-objects.ts';
import { ranOnce, type Checklist } from '../kit/checklists/index.ts';
import { added, holds, needsObject, optional, see } from '../kit/checklists/tasks.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import { failed, GET_PODS, ran } from '../kit/checks/programs.ts';
import { eventsOf, hasEvent } from './pod-history.ts';

const MOVE_PAGE = /kubectl exec \S*\bshop\b.*\b(mv|rm)\b|(mv|rm) .*index\.html/;
const REQUEST = /(kubectl (exec|run) .*\b)?(curl|wget) /;
const NOT_READY = /^shop +0\/1 +Running/m;

const needsShopPod = needsObject('/registry/pods/default/shop', 'the pod in `shop.yaml`');

export const phases: Checklist = {
  tasks: [
    holds(
      (view) => findPod(view, 'shop')?.spec.initContainers !== undefined,
      (view) => findPod(view, 'shop') && 'This `shop` isn’t from `shop.yaml`. Delete it first.',
    ),
    optional(ranOnce((one) => ran(one, GET_PODS) && /^shop /m.test(one.output))),
    ranOnce((one) => ran(one, /kubectl describe /) && one.output.includes('Init Containers:')),
  ],
};

export const init: Checklist = {
  requires: needsShopPod,
  tasks: [
    optional(ranOnce((one) => ran(one, /kubectl logs .*--(container=download|all-containers)/))),
    { check: checkInitialized, isWaiting: (_, view) => findPod(view, 'catalog') !== undefined },
  ],
};

function checkInitialized(view: LabView): string | undefined {
  const shop = findPod(view, 'shop');
  const hasStarted = eventsOf(view, 'shop').some(
    ({ reason, involvedObject }) =>
      reason === 'Started' && involvedObject?.fieldPath === 'spec.containers{nginx}',
  );
  if (hasStarted || (isReady(shop) && shop?.spec.initContainers)) return undefined;
  return findPod(view, 'catalog') ? 'The init container retries every five seconds.' : '';
}

const hasFailedProbe = (view: LabView): boolean =>
  hasEvent(view, 'shop', /^Readiness probe failed: HTTP/);

export const readiness: Checklist = {
  requires: needsShopPod,
  tasks: [
    holds((view) => hasFailedProbe(view) || view.programs.some((one) => ran(one, MOVE_PAGE))),
    added({
      ...see(GET_PODS, NOT_READY, 'It takes three failed probes, or up to 15 seconds.'),
      isWaiting: (_, view) => isReady(findPod(view, 'shop')),
    }),
    { isProgram: (one) => failed(one, REQUEST) },
  ],
};
