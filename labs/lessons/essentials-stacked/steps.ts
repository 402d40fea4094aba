import { checklistStep, powerTask } from '../kit/checklists/steps.ts';
import { serviceTask } from '../kit/checklists/task-text.ts';
import { scaleTask } from '../kit/essentials/steps.ts';
import type { LessonText } from '../kit/definition/steps.ts';

const MANAGER = 'kube-controller-manager';
const GET_LEASE = `kubectl get lease ${MANAGER} -n kube-system`;

export const words: LessonText = {
  id: 'essentials-stacked',
  title: 'Stacked etcd',
  summary: 'See how three control-plane nodes survive one failure, and why not two.',
  minutes: 9,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [
    checklistStep({
      id: 'api-servers',
      title: 'Stop one of three API servers',
      highlight: ['kube-apiserver'],
      hides: ['tunnel'],
      tasks: [
        serviceTask('stop', 'cp-1', 'kube-apiserver', 'Stop `kube-apiserver` on any one node.'),
        {
          text: 'Check whether `kubectl` still works.',
          hint: 'List the pods, for example.',
          command: 'kubectl get pods',
        },
        serviceTask('start', 'cp-1', 'kube-apiserver', 'Start that API server again.'),
      ],
      done: 'the load balancer sent your request to another API server.',
    }),
    checklistStep({
      id: 'quorum',
      title: 'List the etcd members',
      highlight: ['etcd'],
      hides: ['tunnel'],
      tasks: [
        {
          text: 'Count this cluster’s members: `ssh cp-1 etcdctl member list`.',
          hint: 'It prints one line for each member.',
          command: 'ssh cp-1 etcdctl member list',
        },
      ],
      done: 'this etcd cluster has three members, so its quorum is two.',
    }),
    checklistStep({
      id: 'leader-election',
      title: 'Stop the active controller manager',
      inside: 'controllers',
      highlight: [MANAGER],
      hides: ['tunnel'],
      tasks: [
        {
          text: `See who holds the Lease, in the namespace \`kube-system\`: \`${GET_LEASE}\`.`,
          hint: '`HOLDER` starts with the node’s name. `-n` gives the Lease’s namespace.',
          command: GET_LEASE,
        },
        {
          ...serviceTask('stop', 'cp-1', MANAGER, 'Stop the controller manager that has the star.'),
          hint: `Select the \`${MANAGER}\` marked as leader, then choose “Stop ${MANAGER}”.`,
          select: `leader/${MANAGER}`,
        },
        {
          text: 'When the star has moved, check the Lease again.',
          hint: 'It takes about 15 seconds. The Up arrow brings back earlier commands.',
          command: GET_LEASE,
          waitSeconds: 20,
          solution: ['sleep 20', GET_LEASE],
        },
        {
          ...serviceTask('start', 'cp-1', MANAGER, 'Start the stopped one again.'),
          hint: `Select the red \`${MANAGER}\`, then choose “Start ${MANAGER}”.`,
          select: `stopped/${MANAGER}`,
        },
      ],
      done: 'a standby took over, and the old leader came back as a standby.',
    }),
    checklistStep({
      id: 'stacked',
      title: 'Lose one node, then two',
      inside: 'etcd',
      highlight: ['cp-2', 'cp-3'],
      hides: ['tunnel'],
      tasks: [
        powerTask('off', ['cp-3'], 'Power off one control-plane node.'),
        scaleTask(3, 'Try to scale the shop to 3 replicas.'),
        powerTask('off', ['cp-2'], 'Power off a second control-plane node.'),
        { ...scaleTask(4, 'Try to scale the shop to 4.'), hint: 'This one is meant to fail.' },
      ],
      done: 'the API survived the loss of one node, but not two.',
    }),
  ],
};
