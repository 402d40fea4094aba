// The lab's text. The page loads it before the simulator, so it may import only types.
import type { LessonText } from '../../../labs/lessons/steps.ts';

export const words: LessonText = {
  id: '%NAME%',
  title: '%TITLE%',
  summary: 'Stop a worker’s kubelet, see how the cluster reacts, then recover the node.',
  minutes: 5,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [
    {
      id: 'stop',
      title: 'Stop a kubelet',
      view: 'architecture',
      highlight: ['worker-1/kubelet'],
      text: 'Stop the kubelet on `worker-1` and wait until the node is `NotReady`.',
      done: 'the node is `NotReady`.',
      hints: [
        'The kubelet runs as a systemd service on the node.',
        'Connect with `ssh worker-1` and use `systemctl` to stop the service.',
        'Run `ssh worker-1 systemctl stop kubelet`, wait a minute, then `kubectl get nodes`.',
      ],
      solution: ['ssh worker-1 systemctl stop kubelet; sleep 60', 'kubectl get nodes'],
    },
    {
      id: 'your-turn',
      title: 'Recover the node',
      isUnguided: true,
      view: 'architecture',
      highlight: ['worker-1/kubelet'],
      text: 'Make `worker-1` `Ready` again.',
      done: 'the node is `Ready` again.',
      hints: [
        'Which component reports the node’s status?',
        'Use `systemctl` again, this time to start the service.',
        'Run `ssh worker-1 systemctl start kubelet`, then `kubectl get nodes`.',
      ],
      solution: ['ssh worker-1 systemctl start kubelet; sleep 20', 'kubectl get nodes'],
    },
  ],
};
