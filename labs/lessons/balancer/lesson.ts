/**
 * The load balancer lab. The reader stops and freezes API servers, then powers off the load
 * balancer until the workers' pods are evicted. The chapter continues in `balancer-pair`, because
 * a second load balancer needs a different cluster.
 */
import { stackedTopology } from '../../topology/spec.ts';
import type { Lesson } from '../kit/definition/lesson.ts';
import { lab } from './steps.ts';

export const lesson: Lesson = {
  ...lab,
  seed: 'balancer-1',
  topology: stackedTopology(3, 2),
};
