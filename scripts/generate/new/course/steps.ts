// The lab's steps. docs/steps.md explains the notation.
import { stopped } from '../../../../labs/lessons/kit/starts/starts.ts';
import {
  advising,
  component,
  declareLab,
  facts,
  look,
  pod,
  some,
} from '../../../../labs/lessons/kit/tasks/index.ts';

export const lab = declareLab({
  id: '%NAME%',
  title: '%TITLE%',
  summary: 'Stop a worker’s kubelet, see how the cluster reacts, then recover the node.',
  minutes: 15,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [
    {
      id: 'stop',
      title: 'Stop a kubelet',
      focus: ['kube-apiserver', 'kubelet', 'pods'],
      highlight: ['worker-1/kubelet'],
      // A test runs the solution without this command, and expects the step to stay open.
      essentialAction: 'stop kubelet',
      // The lab's key moment is when the facts of the step's point came to hold.
      asserts: [some('node', { name: 'worker-1', isReady: false })],
      tasks: [
        {
          id: 'pod',
          text: 'Run a pod on `worker-1`: `kubectl apply -f hello.yaml`.',
          hint: 'The manifest is under Files.',
          command: 'kubectl apply -f hello.yaml',
          check: pod('hello'),
        },
        {
          id: 'stop',
          text: 'Stop the kubelet on that node.',
          hint: 'It’s a systemd unit, so use `ssh` and `systemctl`.',
          command: 'ssh worker-1 systemctl stop kubelet',
          check: component('kubelet', 'stopped', 'worker-1'),
        },
        {
          id: 'wait',
          text: 'Wait a minute.',
          hint: 'You can skip ahead.',
          waitSeconds: 60,
          solution: ['sleep 60'],
          check: {
            asserts: [some('node', { name: 'worker-1', isReady: false })],
            otherwise: 'The node is still `Ready`.',
          },
        },
        {
          id: 'status',
          text: 'List the nodes.',
          hint: 'Use `kubectl get`.',
          command: 'kubectl get nodes',
          prints: 'NotReady',
          marks: ['NotReady'],
          isKeyMoment: true,
          check: look('nodes/worker-1', facts.nodeStatus),
        },
      ],
      done: 'the node is `NotReady`.',
    },
    {
      id: 'your-turn',
      title: 'Recover the node',
      isUnguided: true,
      starts: [stopped('worker-1', 'kubelet')],
      after: ['stop'],
      highlight: ['worker-1/kubelet'],
      essentialAction: 'start kubelet',
      tasks: [
        {
          id: 'recover',
          text: 'Make `worker-1` `Ready` again.',
          hint: 'Which component reports the node’s status?',
          moreHints: ['Use `systemctl` again, this time to start the service.'],
          solution: ['ssh worker-1 systemctl start kubelet', 'sleep 20'],
          check: [
            advising(
              () => 'Nothing on `worker-1` is sending heartbeats.',
              component('kubelet', 'running', 'worker-1'),
            ),
            {
              asserts: [some('node', { name: 'worker-1', isReady: true })],
              otherwise: 'The kubelet hasn’t reported in yet.',
            },
          ],
        },
      ],
      done: 'the node is `Ready` again.',
    },
  ],
});

export const { words } = lab;
