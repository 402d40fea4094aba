import {
  powerOffTask,
  scaledDuringFailure,
  scaleFails,
  scaleText,
  SHOP_IS_READY,
  SURVIVES_TWO,
  withFailover,
} from '../essentials-stacked/host-failures.ts';
import { findShopLoss, hasShop } from '../kit/essentials/shop.ts';
import { declareLab } from '../kit/tasks/index.ts';

const NODES = ['cp-3', 'cp-2'];
const ETCD_HOSTS = ['etcd-3', 'etcd-2'];

export const lab = declareLab({
  id: 'essentials-external',
  title: 'External etcd',
  summary: 'Lose two control-plane nodes and keep the API, then lose two etcd hosts.',
  minutes: 6,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  findLoss: findShopLoss,
  steps: [
    {
      id: 'external',
      title: 'Lose two control-plane nodes, then two etcd hosts',
      highlight: NODES,
      focus: ['kube-apiserver', 'etcd', 'haproxy', 'Deployment/shop'],
      hides: ['tunnel'],
      starts: [hasShop],
      asserts: SURVIVES_TWO,
      clearestWith: [SHOP_IS_READY],
      tasks: [
        {
          id: 'nodes-off',
          ...withFailover(
            powerOffTask(
              'control-plane',
              2,
              NODES,
              'Power off two control-plane nodes, as before.',
            ),
          ),
        },
        {
          id: 'scale',
          answersPrediction: true,
          ...scaleText(3, 'Try to scale the shop to 3 replicas.'),
          solution: ['kubectl scale deployment shop --replicas=3', 'sleep 5'],
          marks: ['scaled'],
          isKeyMoment: true,
          check: scaledDuringFailure(3),
        },
        {
          id: 'etcd-off',
          ...powerOffTask('etcd', 2, ETCD_HOSTS, 'Now power off two etcd hosts.'),
          highlight: ETCD_HOSTS,
          isSpoiler: true,
        },
        {
          id: 'scale-fails',
          ...scaleText(4, 'Try to scale the shop to 4.'),
          hint: 'This one is meant to fail, which can take over a minute.',
          highlight: ETCD_HOSTS,
          isSpoiler: true,
          waitSeconds: 30,
          marks: ['Unable to connect to the server'],
          check: scaleFails(4),
        },
      ],
      done: 'one control-plane node was enough, but one etcd member of three wasn’t.',
    },
  ],
});

export const { words } = lab;
