/**
 * The rollouts lab. The reader updates a Deployment, rolls back a bad image, drains a node, orphans
 * a ReplicaSet and removes a stale finalizer. Later steps replace the Deployment's pods, so the
 * checks also use events and what the reader's programs printed.
 */
import { stackedTopology, withSetup } from '../../topology/spec.ts';
import type { Lesson } from '../kit/definition/lesson.ts';
import { CREATE_STAGING } from './starts.ts';
import { lab } from './steps.ts';

export const lesson: Lesson = {
  ...lab,
  seed: 'rollouts-1',
  topology: withSetup(stackedTopology(1, 2), ...CREATE_STAGING),
};
