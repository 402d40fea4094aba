/**
 * The storage lab: claims, a StatefulSet, and a node failure. worker-2 starts cordoned, so that
 * every pod lands on the node that will fail. Later steps replace the pods of earlier ones, so most
 * checks read events, which outlive a pod.
 */
import {
  stackedTopology,
  withFiles,
  withCoreDns,
  withSetup,
  withStorage,
} from '../../topology/spec.ts';
import { checklists } from '../kit/checklists/index.ts';
import { fileReader } from '../kit/loading/file-reader.ts';
import type { Lesson } from '../kit/definition/lesson.ts';
import { claim, noVolume, outlive, pendingClaim, statefulSet } from './claims.ts';
import { forceDelete, outOfService, unreachable } from './node-failure.ts';
import { reclaim, yourTurn } from './reclaim.ts';
import { starts } from './starts.ts';
import { words } from './steps.ts';

const readFiles = fileReader(import.meta.url, () =>
  import.meta.glob('./files/**', { query: '?raw', eager: true }),
);

const lists = checklists(words, {
  'no-volume': noVolume,
  'pending-claim': pendingClaim,
  claim,
  outlive,
  statefulset: statefulSet,
  unreachable,
  'force-delete': forceDelete,
  'out-of-service': outOfService,
  reclaim,
  'your-turn': yourTurn,
});

export const lesson: Lesson = {
  words,
  seed: 'storage-1',
  topology: withSetup(
    withFiles(
      withStorage(withCoreDns(stackedTopology(1, 2))),
      readFiles('claim.yaml', 'cache.yaml', 'db.yaml'),
    ),
    'kubectl delete -f web.yaml',
    'kubectl cordon worker-2',
  ),
  ...lists,
  needs: { ...lists.needs, 'your-turn': ['reclaim'] },
  starts,
};
