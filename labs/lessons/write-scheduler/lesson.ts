/**
 * The lab in which the reader writes a scheduler. Each step has a workload in
 * files/scheduler-tests/, and its check looks only at where those pods ended up. The program
 * may therefore run in the lab, in a WebContainer or on the reader's computer.
 */
import { stackedTopology, withFiles } from '../../topology/spec.ts';
import type { Lesson } from '../kit/definition/lesson.ts';
import { exerciseFiles } from './exercise.ts';
import { lab } from './steps.ts';

export const lesson: Lesson = {
  ...lab,
  seed: 'write-scheduler-1',
  topology: withFiles(stackedTopology(1, 3), exerciseFiles),
};
