import { exactly, none, select, some } from '../../observers/account/facts.ts';
import { appIsUnsettled } from '../common-facts.ts';
import type { Button, Demo } from '../demo.ts';
import { deployShop, PAGE, podsOf, READINESS_PROBE } from '../shop.ts';
import { changeButton, formatCount, press, withSpeed } from './change.ts';

const NODE = 'worker-2';
const RULES = { service: 'shop', node: 'worker-1' };

const movePage = (id: string, label: string, from: string, to: string): Button => ({
  id,
  label,
  press: (state) => [`kubectl exec ${podsOf(state, NODE).at(-1)!.name} -- mv ${from} ${to}`],
});
const breakPod = movePage('break', 'Make a pod unhealthy', PAGE, '/tmp/index.html');
const fixPod = movePage('fix', 'Fix the pod', '/tmp/index.html', PAGE);
const change = changeButton('endpoints');

const isUnready = some('pod', { app: 'shop', node: NODE, isReady: false });
const isRouted = some('rule', { ...RULES, podNode: NODE });

export const endpoints: Demo = {
  id: 'rule-endpoints',
  goal: 'Make one pod unhealthy, and see who gets its traffic with each rule',
  cluster: 'stacked-1-2',
  setup: deployShop(2, READINESS_PROBE),
  controls: [breakPod, fixPod, change],
  experiment: [press(breakPod), press(change)],
  rule: { name: 'endpoints', trial: [press(breakPod), press(fixPod)] },
  measures: {
    isShown: ({ args, subject }) =>
      subject.includes('shop') && (args[0] as { node: string }).node === NODE,
  },
  draws: { type: 'service', traffic: ['app'], podPlaces: 2 },
  monitors: ['app'],
  phases: [
    {
      asserts: [appIsUnsettled, isUnready, isRouted],
      text: '**Some of your users see errors.** Kubernetes knows that the pod isn’t ready, but it still gets traffic.',
      isGoal: true,
    },
    ...withSpeed(2.5, 20, {
      asserts: [appIsUnsettled, isRouted],
      text: '**The pod returns errors**, but it counts as ready until its probe has failed three times.',
    }),
    {
      asserts: [isUnready, none('rule', { ...RULES, podNode: NODE }), exactly(1, 'rule', RULES)],
      text: '**The pod isn’t ready, so it gets no traffic.** The other one serves all of your users.',
    },
    {
      asserts: [],
      text: (scene) =>
        `**kube-proxy sends traffic to ${formatCount(select(scene, 'rule', RULES).length, 'pod')}**, out of the Service’s 2.`,
    },
  ],
};
