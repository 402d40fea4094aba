/**
 * The load balancer lab. The reader stops and freezes API servers, then powers off the load
 * balancer until the workers' pods are evicted. The chapter continues in `balancer-pair`, because
 * a second load balancer needs a different cluster.
 */
import { stackedTopology } from '../../topology/spec.ts';
import { withoutConfigMap } from '../kit/checks/api-objects.ts';
import { checklists } from '../kit/checklists/index.ts';
import type { Lesson } from '../kit/definition/lesson.ts';
import { answering, ensure, manifestMoved, off } from '../kit/starts/starts.ts';
import { frozenServer, list, oneLeft } from './backends.ts';
import { dark, EVICTION_US, givenUp, offForUs, returned } from './outage.ts';
import { words } from './steps.ts';

export const lesson: Lesson = {
  words,
  seed: 'balancer-1',
  topology: stackedTopology(3, 2),
  ...checklists(words, {
    'one-left': oneLeft,
    list,
    frozen: frozenServer,
    dark,
    'given-up': givenUp,
    returned,
  }),
  starts: {
    'one-left': [withoutConfigMap('one-is-enough')],
    list: [manifestMoved('cp-1', 'kube-apiserver'), manifestMoved('cp-2', 'kube-apiserver')],
    'given-up': [answering, off('lb')],
    returned: [off('lb'), ensure(({ scene }) => offForUs(scene) >= EVICTION_US, 'sleep 380')],
  },
};
