// The lab's text. The page loads it before the simulator, so it may import only text and types.
import { checklistStep } from '../../../labs/lessons/kit/checklists/steps.ts';
import type { LessonText } from '../../../labs/lessons/kit/definition/steps.ts';

export const words: LessonText = {
  id: '%NAME%',
  title: '%TITLE%',
  summary: 'Stop a worker’s kubelet, see how the cluster reacts, then recover the node.',
  minutes: 10,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [
    checklistStep({
      id: 'stop',
      title: 'Stop a kubelet',
      highlight: ['worker-1/kubelet'],
      tasks: [
        {
          text: 'Run a pod on `worker-1`: `kubectl apply -f hello.yaml`.',
          hint: 'The manifest is under Files.',
          command: 'kubectl apply -f hello.yaml',
        },
        {
          text: 'Stop the kubelet on that node.',
          hint: 'It’s a systemd unit, so use `ssh` and `systemctl`.',
          command: 'ssh worker-1 systemctl stop kubelet',
        },
        {
          text: 'Wait a minute, then list the nodes.',
          hint: 'You can skip ahead. Then use `kubectl get nodes`.',
          command: 'kubectl get nodes',
          prints: 'NotReady',
          waitSeconds: 60,
          solution: ['sleep 60', 'kubectl get nodes'],
        },
      ],
      done: 'the node is `NotReady`.',
    }),
    checklistStep({
      id: 'your-turn',
      title: 'Recover the node',
      isUnguided: true,
      highlight: ['worker-1/kubelet'],
      tasks: [
        {
          text: 'Make `worker-1` `Ready` again.',
          hint: 'Which component reports the node’s status?',
          moreHints: ['Use `systemctl` again, this time to start the service.'],
          solution: ['ssh worker-1 systemctl start kubelet', 'sleep 20'],
        },
      ],
      done: 'the node is `Ready` again.',
    }),
  ],
};
