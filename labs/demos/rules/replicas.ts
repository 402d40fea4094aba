import { none, some } from '../../observers/account/facts.ts';
import type { Button, Demo } from '../demo.ts';
import { deployShop } from '../shop.ts';
import { changeButton, press } from './change.ts';
import { counting, isAtRest, replacingPhases } from './replacing-pods.ts';

const WANTED = 2;

const deletePods: Button = {
  id: 'delete',
  label: 'Delete the pods',
  deed: 'deleted the pods',
  press: ['kubectl delete pods -l app=shop --wait=false'],
};
const change = changeButton('replicas');

export const replicas: Demo = {
  id: 'rule-replicas',
  goal: 'Delete two pods, and count their replacements with each rule',
  cluster: 'stacked-1-2',
  setup: deployShop(WANTED),
  controls: [deletePods, change],
  experiment: [
    press(deletePods),
    press(change),
    { ...press(deletePods), label: 'Delete the pods again' },
  ],
  rule: { name: 'replicas', trial: [press(deletePods)] },
  measures: { isShown: ({ subject }) => subject.startsWith('default/shop') },
  draws: { type: 'replicas', traffic: ['create'] },
  phases: [
    ...replacingPhases(WANTED, () => 'The controller'),
    {
      asserts: [some('changedRule', { name: 'replicas' }), ...isAtRest(WANTED), none('event', {})],
      text: '**Nothing changes yet.** Both pods are ready, and the controller creates no more.',
    },
    counting,
  ],
};
