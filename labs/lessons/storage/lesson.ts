/**
 * The storage lab: claims, a StatefulSet, and a node failure. worker-2 starts cordoned, so that
 * every pod lands on the node that will fail. In the last step, the reader gets a released volume's
 * data back after its claim was deleted.
 */
import {
  stackedTopology,
  withFiles,
  withCoreDns,
  withSetup,
  withStorage,
} from '../../topology/spec.ts';
import { fileReader } from '../kit/loading/file-reader.ts';
import type { Lesson } from '../kit/definition/lesson.ts';
import { lab } from './steps.ts';

const readFiles = fileReader(import.meta.url, () =>
  import.meta.glob('./files/**', { query: '?raw', eager: true }),
);

export const lesson: Lesson = {
  ...lab,
  seed: 'storage-1',
  topology: withSetup(
    withFiles(
      withStorage(withCoreDns(stackedTopology(1, 2))),
      readFiles('claim.yaml', 'cache.yaml', 'db.yaml'),
    ),
    'kubectl delete -f web.yaml',
    'kubectl cordon worker-2',
  ),
};
