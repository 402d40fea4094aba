/**
 * The cluster DNS lab. The reader calls a Service by name, reads CoreDNS's query log, and breaks
 * DNS on one node by freezing its kube-proxy. Then they partition the workers, and take a node's
 * CNI configuration away, to see what each failure leaves working.
 */
import { stackedTopology, withCoreDns } from '../../topology/spec.ts';
import type { Lesson } from '../kit/definition/lesson.ts';
import { lab } from './steps.ts';

export const lesson: Lesson = {
  ...lab,
  seed: 'names-1',
  topology: withCoreDns(stackedTopology(1, 2)),
};
