/**
 * The kube-controller-manager lab. The reader deletes pods and scales an owned ReplicaSet, and
 * sees both corrected. Then they power off a worker while the controller manager is stopped, and
 * start it again to watch it taint the node and evict its pods.
 */
import { stackedTopology } from '../../topology/spec.ts';
import type { Lesson } from '../kit/definition/lesson.ts';
import { lab } from './steps.ts';

export const lesson: Lesson = { ...lab, seed: 'controllers-1', topology: stackedTopology(1, 2) };
