/* The steps that delete a pod with a `preStop` hook, and one that ignores SIGTERM. */
import { findPod, isReady } from '../kit/checks/api-objects.ts';
import { ran } from '../kit/checks/programs.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import { advising, briefly, condition, look, provided, sent, waiting } from '../kit/tasks/index.ts';

const RESTORE_PAGE = /(kubectl exec .*\b)?(mv|cp) .* \S*\/html\/?(index\.html)?$/;
/** Most of the default grace period. */
const SLOW_US = 25_000_000;
const PROBED_US = 10_000_000;

const isDeleted = (view: LabView): boolean =>
  findPod(view, 'shop')?.metadata.deletionTimestamp !== undefined;

export const shopRunning = condition(
  'the pod `shop` running',
  (view) => findPod(view, 'shop')?.status?.phase === 'Running',
  'pods/shop',
);

export const readyAgain = advising(
  ({ programs, scene }) =>
    programs.some((one) => scene.atUs - one.atUs < PROBED_US && ran(one, RESTORE_PAGE))
      ? waiting('The probe runs every five seconds.')
      : undefined,
  // The later tasks delete the pod, which mustn't open this one again.
  condition('`shop` ready', (view) => {
    const shop = findPod(view, 'shop');
    return !shop || isReady(shop) || isDeleted(view);
  }),
);

export const shopDeleted = briefly(condition('`shop` terminating', isDeleted));

export const seeTerminating = advising(
  () => 'The pod is terminating. Now read the EndpointSlice.',
  look('endpointslices/shop-*', {
    what: 'a terminating endpoint',
    shows: /terminating"?: *true/i,
    field: /terminating/,
    tip: 'Add `-o yaml` to see its conditions.',
  }),
);

export const deleteSlowly = provided(
  ({ atUs, startedUs }) =>
    atUs - startedUs >= SLOW_US
      ? undefined
      : 'That didn’t wait for a running container. Start the pod again, and delete it ' +
        'with no flags.',
  sent('delete', 'pods/sleeper'),
);
