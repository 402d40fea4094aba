/**
 * The kubelet lab. The reader creates a Deployment, stops a kubelet, waits for its pods to be
 * evicted and starts it again. `curl` shows what is running; the Node and Pod objects show what the
 * API reports.
 */
import { stackedTopology } from '../../topology/spec.ts';
import type { Lesson } from '../kit/definition/lesson.ts';
import { lab } from './steps.ts';

export const lesson: Lesson = { ...lab, seed: 'kubelet-1', topology: stackedTopology(1, 2) };
