/**
 * The kube-apiserver lab: authentication, RBAC, validation, watches and an outage. The requests are
 * the point here, so most checks read what each program sent, and the response that it got. The
 * last steps stop the API server, to show that the workloads and the stored objects outlast it.
 */
import { stackedTopology } from '../../topology/spec.ts';
import type { Lesson } from '../kit/definition/lesson.ts';
import { lab } from './steps.ts';

export const lesson: Lesson = { ...lab, seed: 'apiserver-1', topology: stackedTopology(1, 2) };
