import { between, exactly, none, some } from '../../observers/account/facts.ts';
import type { Button, Demo } from '../demo.ts';
import { deployShop } from '../shop.ts';
import { changeButton, press } from './change.ts';

/** A worker has room for one such pod. */
const MILLICORES = 1_500;
const REQUESTS = `        resources:
          requests:
            cpu: ${MILLICORES}m
`;
/** Enough to show that it doesn't stop. */
const MANY = 50;

const scaleTo = (id: string, label: string, replicas: number): Button => ({
  id,
  label,
  press: [`kubectl scale deployment shop --replicas=${replicas}`],
});
const more = scaleTo('more', 'Ask for a third pod', 3);
const fewer = scaleTo('fewer', 'Go back to two pods', 2);
const change = changeButton('fit');

const rejected = (min: number) => between(min, Infinity, 'event', { kind: 'rejected' });
const wantsMore = some('workload', { name: 'shop', isFullyReady: false });
const bothRun = exactly(2, 'pod', { app: 'shop', isServing: true });

export const fit: Demo = {
  id: 'rule-fit',
  goal: 'Ask for a pod that no node has room for, with each rule',
  cluster: 'stacked-1-2',
  setup: deployShop(2, REQUESTS),
  controls: [more, fewer, change],
  experiment: [press(more), press(change)],
  rule: { name: 'fit', trial: [press(more), press(fewer)] },
  // The scheduler also counts a pod that's about to be rejected, which the picture leaves out.
  measures: { isShown: ({ args }) => args[0] === MILLICORES && (args[1] as number) >= 0 },
  draws: { type: 'capacity', traffic: ['bind'], podMillicores: MILLICORES },
  phases: [
    {
      asserts: [wantsMore, rejected(MANY)],
      text: '**The third pod never runs, and failed pods pile up.** Each replacement goes to a full node too.',
      isEndless: true,
      isGoal: true,
    },
    {
      asserts: [wantsMore, rejected(1)],
      text: '**The scheduler assigns the pod to a full node**, whose kubelet rejects it. The Deployment gets a replacement.',
    },
    {
      asserts: [bothRun, some('pod', { app: 'shop', isScheduled: false })],
      text: '**The third pod waits as `Pending`**, because the scheduler has found no node with room for it.',
    },
    {
      asserts: [bothRun, none('workload', { name: 'shop', isFullyReady: false })],
      text: '**Each worker has 500m of CPU free.** It has 2 CPUs, or 2000 millicores, and its pod requests 1500m.',
    },
  ],
};
