/**
 * The lab on logs, exec and port-forward. The reader reads a container's log, blocks the kubelet's
 * port, and forwards a local port to a pod. Then they stop the API server and read the same log on
 * the node, which shows that it's only ever a proxy for these.
 */
import { stackedTopology } from '../../topology/spec.ts';
import type { Lesson } from '../kit/definition/lesson.ts';
import { lab } from './steps.ts';

export const lesson: Lesson = { ...lab, seed: 'tunnel-1', topology: stackedTopology(1, 2) };
