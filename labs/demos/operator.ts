/* The opening of the article on operators. It runs the lesson's own finished operator. */
import { exerciseFiles } from '../lessons/write-operator/exercise.ts';
import { anyOf, between, exactly, holdAll, none, some } from '../observers/account/facts.ts';
import { isUnused, isUsed } from './common-facts.ts';
import type { Action, Demo, Moves } from './demo.ts';
import { EMPTY_CLUSTER } from './shop.ts';
import { move } from './switches.ts';

const REPLICAS = 2;
const FILES = ['kube.ts', 'queue.ts', 'website.ts', 'website-crd.yaml', 'website.yaml'];

function save(name: string, source = name): Action {
  return { path: `/root/${name}`, text: exerciseFiles[source]! };
}

const hasDeleted = ({ used }: Moves): boolean => used.includes('delete');
const SERVING = { namespace: 'default', isServing: true };
const WAITING = { namespace: 'default', isServing: false };
const isSettled = [exactly(REPLICAS, 'pod', SERVING), none('pod', WAITING)];
const isUnsettled = [anyOf(between(0, REPLICAS - 1, 'pod', SERVING), some('pod', WAITING))];

export const operator: Demo = {
  id: 'operator',
  goal: 'Create a Website, and see what its operator does',
  cluster: 'stacked-1-2',
  setup: [
    EMPTY_CLUSTER,
    ...FILES.map((name) => save(name)),
    save('operator.ts', 'solutions/operator.ts'),
    'kubectl apply -f website-crd.yaml',
    'sleep 2',
    'node operator.ts &',
    'sleep 3',
  ],
  controls: [
    {
      id: 'create',
      label: 'Create a Website',
      press: ['kubectl create -f website.yaml'],
      isEnabled: isUnused,
    },
    {
      id: 'delete',
      label: 'Delete its Deployment',
      press: ['kubectl delete deployment hello --wait=false'],
      isEnabled: ({ scene }) => holdAll(scene, isSettled),
    },
  ],
  experiment: [move('create', 'Create a Website'), move('delete', 'Delete its Deployment')],
  draws: { type: 'operator', components: ['kube-apiserver'], traffic: ['pods'], podPlaces: 2 },
  phases: [
    {
      after: hasDeleted,
      asserts: isUnsettled,
      text: '**The operator finds the Deployment missing**, and creates it again.',
    },
    {
      after: hasDeleted,
      asserts: isSettled,
      text: '**The operator put the Deployment back**, because the Website still asks for 2 pods.',
    },
    {
      after: isUsed,
      asserts: isUnsettled,
      text: '**The operator sees the new Website**, and creates a Deployment for it.',
    },
    {
      after: isUsed,
      asserts: isSettled,
      text: '**The operator turned your Website into a Deployment**, and Kubernetes started its 2 pods.',
      isGoal: true,
    },
    {
      after: isUnused,
      asserts: [none('pod', { namespace: 'default' })],
      text: '**The operator is watching for Websites.** There are none yet.',
    },
  ],
};
