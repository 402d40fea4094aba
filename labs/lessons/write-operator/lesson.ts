/**
 * The lab in which the reader writes an operator for a Website resource. The checks read only API
 * objects and their history in etcd, so the operator may run in the lab or under real Node.js.
 * files/drill.sh injects the failures, and leaves its verdict in a ConfigMap.
 */
import { stackedTopology, withFiles, withSetup } from '../../topology/spec.ts';
import type { Lesson } from '../kit/definition/lesson.ts';
import { exerciseFiles } from './exercise.ts';
import { lab } from './steps.ts';

export const lesson: Lesson = {
  ...lab,
  seed: 'write-operator-1',
  // Delete the default `web` pods, which the reader could mistake for a Website's pods.
  topology: withSetup(
    withFiles(stackedTopology(1, 2), exerciseFiles),
    'kubectl delete -f web.yaml',
  ),
};
