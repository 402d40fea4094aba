/**
 * The container runtime lab. The reader breaks the API server's manifest, finds the error on the
 * node, and stops a container and then containerd. Reading the API server's log only counts while
 * it's down, since that's when the log shows the error.
 */
import { stackedTopology } from '../../topology/spec.ts';
import type { Lesson } from '../kit/definition/lesson.ts';
import { lab } from './steps.ts';

export const lesson: Lesson = { ...lab, seed: 'runtime-1', topology: stackedTopology(1, 2) };
