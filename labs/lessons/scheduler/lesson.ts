/**
 * The kube-scheduler lab. Pods stay Pending because the scheduler is stopped, no node matches, or
 * no node has room.
 */
import { stackedTopology } from '../../topology/spec.ts';
import type { Lesson } from '../kit/definition/lesson.ts';
import { lab } from './steps.ts';

export const lesson: Lesson = { ...lab, seed: 'scheduler-1', topology: stackedTopology(1, 2) };
