/**
 * The etcd backup and restore lab. The reader saves a snapshot, loses an object, restores one
 * member and then all three, and finds a running pod that's no longer in the API. The checks
 * look at the members' state and files, so any way of stopping and restoring them counts.
 */
import { stackedTopology } from '../../topology/spec.ts';
import type { Lesson } from '../kit/definition/lesson.ts';
import { lab } from './steps.ts';

export const lesson: Lesson = { ...lab, seed: 'backup-1', topology: stackedTopology(3, 2) };
