/**
 * The etcd lab, with a single API server. The reader finds an object, deletes its key, fills the
 * database, recovers and turns on encryption at rest. Checks read the NOSPACE alarm and stored
 * values from the members, and everything else from the programs that ran.
 */
import { stackedTopology } from '../../topology/spec.ts';
import type { Lesson } from '../kit/definition/lesson.ts';
import { lab } from './steps.ts';

export const lesson: Lesson = { ...lab, seed: 'etcd-1', topology: stackedTopology(1, 2) };
