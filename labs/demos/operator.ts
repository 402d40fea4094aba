/* The opening of the article on operators. It runs the lesson's own finished operator. */
import { exerciseFiles } from '../lessons/write-operator/exercise.ts';
import type { Action, Demo, DemoState } from './demo.ts';
import { EMPTY_CLUSTER, podsOf } from './shop.ts';
import { move } from './switches.ts';

const REPLICAS = 2;
const FILES = ['kube.ts', 'queue.ts', 'website.ts', 'website-crd.yaml', 'website.yaml'];

function save(name: string, source = name): Action {
  return { path: `/root/${name}`, text: exerciseFiles[source]! };
}

function isSettled(state: DemoState): boolean {
  const pods = podsOf(state);
  const isServing = pods.every(({ isReady, status }) => isReady && status === 'Running');
  return pods.length === REPLICAS && isServing;
}

export const operator: Demo = {
  id: 'operator',
  goal: 'Create a Website, and see what its operator does',
  cluster: 'stacked-1-2',
  setup: [
    EMPTY_CLUSTER,
    ...FILES.map((name) => save(name)),
    save('operator.ts', 'solutions/operator.ts'),
    'kubectl apply -f website-crd.yaml',
    2,
    'node operator.ts &',
    3,
  ],
  controls: [
    {
      id: 'create',
      label: 'Create a Website',
      press: () => ['kubectl create -f website.yaml'],
      isEnabled: ({ used }) => used.length === 0,
    },
    {
      id: 'delete',
      label: 'Delete its Deployment',
      press: () => ['kubectl delete deployment hello --wait=false'],
      isEnabled: isSettled,
    },
  ],
  experiment: [move('create', 'Create a Website'), move('delete', 'Delete its Deployment')],
  draws: { type: 'operator', components: ['kube-apiserver'], traffic: ['pods'], podPlaces: 2 },
  phases: [
    {
      when: (state) => state.used.includes('delete') && !isSettled(state),
      text: '**The operator finds the Deployment missing**, and creates it again.',
    },
    {
      when: ({ used }) => used.includes('delete'),
      text: '**The operator put the Deployment back**, because the Website still asks for 2 pods.',
    },
    {
      when: (state) => state.used.length > 0 && !isSettled(state),
      text: '**The operator sees the new Website**, and creates a Deployment for it.',
    },
    {
      when: ({ used }) => used.length > 0,
      text: '**The operator turned your Website into a Deployment**, and Kubernetes started its 2 pods.',
      isGoal: true,
    },
    { when: () => true, text: '**The operator is watching for Websites.** There are none yet.' },
  ],
};
