/**
 * The kube-controller-manager lab. The reader deletes pods, scales an owned ReplicaSet and powers
 * off a worker. The checks use whether a controller manager was running when each command ended,
 * and how long the worker had been off.
 */
import { stackedTopology } from '../../topology/spec.ts';
import { isReady, livePods } from '../kit/checks/api-objects.ts';
import { checklists } from '../kit/checklists/index.ts';
import { desiredReplicas } from '../kit/checks/checks.ts';
import type { Lesson } from '../kit/definition/lesson.ts';
import { asSpecified, deploymentSpec, keptIfWorking } from '../kit/starts/specs.ts';
import { keyExists, off, ensure, manifestMoved } from '../kit/starts/starts.ts';
import { isNotReady, LONG_US, noticed, notReady, offForUs, unnoticed } from './node-failure.ts';
import { contradict, missed, replaced } from './replicas.ts';
import { words } from './steps.ts';
import { checkYourTurn } from './your-turn.ts';

const spec = deploymentSpec('shop', 'nginx', 3);
const shop = [
  keptIfWorking(spec),
  keyExists(spec.key, 'kubectl create deployment shop --image=nginx --replicas=3'),
];

const threeReplicas = ensure(
  (view) =>
    desiredReplicas(view, 'shop') === 3 && livePods(view, 'shop-').filter(isReady).length >= 3,
  'kubectl scale deployment shop --replicas=3; sleep 10',
);

export const lesson: Lesson = {
  words,
  seed: 'controllers-1',
  topology: stackedTopology(1, 2),
  ...checklists(words, {
    replaced,
    contradict,
    missed,
    unnoticed,
    'not-ready': notReady,
    noticed,
    'your-turn': { breaks: /worker-1/, tasks: [{ check: checkYourTurn }] },
  }),
  starts: {
    replaced: [asSpecified(spec)],
    contradict: shop,
    missed: shop,
    unnoticed: shop,
    'not-ready': [
      ...shop,
      manifestMoved('cp-1', 'kube-controller-manager'),
      off('worker-1'),
      ensure(({ scene }) => offForUs(scene) >= LONG_US, 'sleep 300'),
    ],
    noticed: [...shop, off('worker-1'), ensure(isNotReady, 'sleep 60')],
    'your-turn': [...shop, threeReplicas],
  },
};
