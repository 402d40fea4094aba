// The lab's steps, written as the course's own are. docs/steps.md explains the notation.
import { component, declareLab, facts, look, some, stopped } from '#course/lab';

export const lab = declareLab({
  title: 'Silent worker',
  summary: 'Stop a worker’s kubelet, see how the cluster reacts, then start it again.',
  minutes: 5,
  // The software on the hosts: 'kubernetes', or 'etcd' for an etcd-only cluster.
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [
    {
      // Used in the step's URL (#step-silent), so don't change it after publishing.
      id: 'silent',
      title: 'Stop a kubelet',
      // A host, a component, both, or an object such as 'Deployment/shop'.
      highlight: ['worker-1/kubelet'],
      // They count in order. *Solve this step* plays each one's `solution`, or else its `command`.
      tasks: [
        {
          id: 'stop',
          text: 'Stop the kubelet on `worker-1`.',
          hint: 'It’s a systemd unit, so use `ssh` and `systemctl`.',
          command: 'ssh worker-1 systemctl stop kubelet',
          check: component('kubelet', 'stopped', 'worker-1'),
        },
        {
          id: 'wait',
          text: 'Wait until the node is `NotReady`.',
          hint: 'That takes almost a minute, and you can skip ahead.',
          waitSeconds: 60,
          solution: ['sleep 60'],
          check: {
            asserts: [some('node', { name: 'worker-1', isReady: false })],
            otherwise: 'The API still lists `worker-1` as `Ready`.',
          },
        },
        {
          id: 'look',
          text: 'List the nodes.',
          hint: 'Use `kubectl get`.',
          command: 'kubectl get nodes',
          // Any command that shows the node's status counts, such as `kubectl describe`.
          check: look('nodes/worker-1', facts.nodeStatus),
        },
      ],
      // Shown after “Done:”.
      done: 'the node is `NotReady`.',
    },
    {
      id: 'back',
      title: 'Start it again',
      highlight: ['worker-1/kubelet'],
      // A step starts from a healthy cluster, apart from what's listed here.
      starts: [stopped('worker-1', 'kubelet')],
      tasks: [
        {
          id: 'start',
          text: 'Start the kubelet.',
          hint: 'Use `systemctl` again.',
          command: 'ssh worker-1 systemctl start kubelet',
          check: component('kubelet', 'running', 'worker-1'),
        },
        {
          id: 'ready',
          text: 'Wait until the node is `Ready`.',
          hint: 'Give the kubelet a few seconds to report in.',
          waitSeconds: 20,
          solution: ['sleep 20'],
          // A check can also be a command that has to exit with 0.
          check: {
            run: 'kubectl wait --for=condition=Ready node/worker-1 --timeout=0',
            otherwise: '`worker-1` isn’t `Ready` yet.',
          },
        },
      ],
      done: 'the node is `Ready`.',
    },
  ],
});

// The page loads only this, the lab's text.
export const { words } = lab;
