/**
 * The second lab of the load balancer chapter: two load balancers share a virtual IP, and the
 * reader powers off the one that holds it. The checks look at who holds the IP, not at node status,
 * because the failover is over before any node could become NotReady.
 */
import { virtualTopology } from '../../topology/spec.ts';
import type { Lesson } from '../kit/definition/lesson.ts';
import { lab } from './steps.ts';

export const lesson: Lesson = {
  ...lab,
  seed: 'balancer-pair-1',
  topology: virtualTopology(3, 2),
};
