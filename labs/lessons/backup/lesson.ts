/**
 * The etcd backup and restore lab. The reader saves a snapshot, loses an object, restores one
 * member and then all three, and finds a running pod that's no longer in the API. The checks
 * look at the members' state and files, so any way of stopping and restoring them counts.
 */
import { stackedTopology } from '../../topology/spec.ts';
import { checklists } from '../kit/checklists/index.ts';
import { holds, optional } from '../kit/checklists/tasks.ts';
import { countPoweredOff, findLostSite } from '../kit/checks/checks.ts';
import type { Lesson } from '../kit/definition/lesson.ts';
import { anyOrder } from '../kit/definition/needs.ts';
import { ensure, fileExists, keyExists, off, type Start } from '../kit/starts/starts.ts';
import { all, forgotten, isRestored, noticed, oneAlone } from './restore.ts';
import { accident, snapshot } from './snapshot.ts';
import { words } from './steps.ts';
import { checkSurvivor } from './your-turn.ts';

const linesOf = (step: string): string =>
  words.steps.find(({ id }) => id === step)!.solution.join('; ');

const saved = fileExists('cp-1', '/root/backup.db', linesOf('snapshot'));
/** Data written after the backup. The last task's solution keeps it by using the surviving node. */
const hasCustomers = keyExists(
  '/registry/configmaps/default/customers',
  'kubectl create configmap customers',
);
const restore = `${linesOf('accident')}; ${linesOf('all')}`;
const restored: Start = ensure(isRestored, restore);
/**
 * Requires the pod that the restored etcd doesn't know about to be running still. If a kubelet
 * restart has stopped that pod, the accident and the restore are repeated.
 */
const outlived: Start = ensure(
  (view) => isRestored(view) && findLostSite(view.scene) === undefined,
  restore,
);

export const lesson: Lesson = {
  words,
  seed: 'backup-1',
  topology: stackedTopology(3, 2),
  ...checklists(words, {
    snapshot,
    accident,
    'one-alone': oneAlone,
    all,
    forgotten,
    noticed,
    'your-turn': {
      breaks: /^cp-\d/,
      tasks: [
        optional(holds(({ scene }) => countPoweredOff(scene) === 2)),
        {
          check: checkSurvivor,
          isWaiting: (_, view) => checkSurvivor(view)?.endsWith('yet.') === true,
        },
      ],
    },
  }),
  needs: anyOrder(words, { forgotten: ['snapshot'], noticed: ['accident'] }),
  starts: {
    accident: [saved],
    'one-alone': [saved],
    all: [saved],
    forgotten: [saved, outlived],
    noticed: [saved, restored],
    'your-turn': [saved, hasCustomers, off('cp-2'), off('cp-3')],
  },
};
