/* The steps that delete a pod with a `preStop` hook, and one that ignores SIGTERM. */
import { findPod, isReady } from '../kit/checks/api-objects.ts';
import { ranOnce, type Checklist } from '../kit/checklists/index.ts';
import { added, holds, optional, waitUntil } from '../kit/checklists/tasks.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import { kubectlOn, ran, requested } from '../kit/checks/programs.ts';

const READ_SLICES = kubectlOn('get|describe', 'endpointslices?');
const DELETE_SLEEPER = /^DELETE .*\/pods\/sleeper\b/;
/** Most of the default grace period. */
const SLOW_US = 25_000_000;

const wasSeenTerminating = ({ programs }: LabView): boolean =>
  programs.some((one) => ran(one, READ_SLICES) && /terminating"?: +true/i.test(one.output));

export const terminate: Checklist = {
  requires: adviseEndpoint,
  tasks: [
    optional(holds((view) => isReady(findPod(view, 'shop')))),
    holds(wasSeenTerminating, adviseEndpoint),
    added(
      waitUntil(
        (view) => wasSeenTerminating(view) && !findPod(view, 'shop')?.metadata.deletionTimestamp,
      ),
    ),
  ],
};

function adviseEndpoint(view: LabView): string | undefined {
  const shop = findPod(view, 'shop');
  if (!shop) return 'The pod is gone. Apply `shop.yaml`, wait until it’s ready, and try again.';
  return shop.metadata.deletionTimestamp && 'The pod is terminating. Now read the EndpointSlice.';
}

export const sigterm: Checklist = {
  tasks: [
    optional(holds((view) => findPod(view, 'sleeper') !== undefined || wasDeleted(view))),
    ranOnce(
      (one) => requested(one, DELETE_SLEEPER) && one.atUs - one.startedUs >= SLOW_US,
      (view) =>
        wasDeleted(view)
          ? 'That didn’t wait for a running container. Start the pod again, and delete it ' +
            'with no flags.'
          : undefined,
    ),
  ],
};

function wasDeleted({ programs }: LabView): boolean {
  return programs.some((one) => requested(one, DELETE_SLEEPER));
}
