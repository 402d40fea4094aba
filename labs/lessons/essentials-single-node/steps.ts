import { requests, some } from '../../observers/account/facts.ts';
import { writeFails } from '../essentials-stacked/host-failures.ts';
import { findShopLoss, hasShop } from '../kit/essentials/shop.ts';
import {
  component,
  declareLab,
  power,
  powerTask,
  waiting,
  type StateCheck,
} from '../kit/tasks/index.ts';

const poweredOn = power('on', ['cp-1']);
const serving = component('kube-apiserver', 'running', 'cp-1');

/** The diagram goes back to the outage once the step passes, so the recovery has to come first. */
const recovered: StateCheck = {
  ...poweredOn,
  judge(view, since) {
    const verdict = poweredOn.judge(view, since);
    if (verdict !== 'done' || serving.judge(view, since) === 'done') return verdict;
    return waiting('`cp-1` is on. Watch what happens to its components.');
  },
};

export const lab = declareLab({
  id: 'essentials-single-node',
  title: 'One control-plane node',
  summary: 'Lose the only control-plane node.',
  minutes: 3,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  findLoss: findShopLoss,
  steps: [
    {
      id: 'single-node',
      title: 'Lose the only control-plane node',
      highlight: ['cp-1'],
      focus: [
        'kube-apiserver',
        'etcd',
        'kube-scheduler',
        'kube-controller-manager',
        'haproxy',
        'pods',
      ],
      hides: ['tunnel'],
      starts: [hasShop],
      predictsReversal: true,
      asserts: [some('host', { role: 'control-plane', isOn: false }), requests('api', 'fails')],
      tasks: [
        {
          id: 'off',
          ...powerTask('off', ['cp-1'], 'Power off `cp-1` with its switch.'),
          presenting: { text: 'Power off `cp-1`.' },
        },
        {
          id: 'change',
          text: 'Try to change something: `kubectl scale deployment shop --replicas=3`.',
          isKeyMoment: true,
          hint: '`kubectl` retries for a few seconds before it gives up.',
          command: 'kubectl scale deployment shop --replicas=3',
          waitSeconds: 30,
          marks: ['Unable to connect to the server'],
          check: writeFails,
        },
        {
          id: 'on',
          ...powerTask('on', ['cp-1'], 'Wait for the command to fail, then power `cp-1` back on.'),
          waitSeconds: 15,
          presenting: { followsPrediction: true },
          check: recovered,
        },
      ],
      done: 'one failed host took the whole control plane down.',
    },
  ],
});

export const { words } = lab;
