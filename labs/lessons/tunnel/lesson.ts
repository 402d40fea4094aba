/**
 * The lab on logs, exec and port-forward. The reader reads a container's log, blocks the kubelet's
 * port, and forwards a local port to a pod.
 */
import { stackedTopology } from '../../topology/spec.ts';
import type { Lesson } from '../kit/definition/lesson.ts';
import { lab } from './steps.ts';

export const lesson: Lesson = { ...lab, seed: 'tunnel-1', topology: stackedTopology(1, 2) };
