/**
 * The kube-scheduler lab. Pods stay Pending because the scheduler is stopped, no node matches, or
 * no node has room. The reader finds each cause in the pod's events, gets the pod running, and then
 * cordons a node to see that no pod moves by itself.
 */
import { stackedTopology } from '../../topology/spec.ts';
import type { Lesson } from '../kit/definition/lesson.ts';
import { lab } from './steps.ts';

export const lesson: Lesson = { ...lab, seed: 'scheduler-1', topology: stackedTopology(1, 2) };
