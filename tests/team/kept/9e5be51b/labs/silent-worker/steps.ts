// The lab's text. The page loads it before the simulator, so it must import only this type.
import type { LessonText } from '#course/lab';

export const words: LessonText = {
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
      // The diagram's view: 'architecture', 'workloads' or 'network'.
      view: 'architecture',
      // A host, a component, both, or an object such as 'Deployment/shop'.
      highlight: ['worker-1/kubelet'],
      focus: ['kube-apiserver', 'kubelet'],
      text: 'Stop the kubelet on `worker-1` and wait until the node is `NotReady`.',
      // Shown after “Done:”.
      done: 'the node is `NotReady`.',
      // Three hints: a nudge, the approach, then the exact command.
      hints: [
        'The kubelet runs as a systemd service on the node.',
        'Connect with `ssh worker-1` and use `systemctl` to stop the service.',
        'Run `ssh worker-1 systemctl stop kubelet`, wait a minute, then `kubectl get nodes`.',
      ],
      // Typed line by line when a reader clicks *Solve this step*.
      solution: ['ssh worker-1 systemctl stop kubelet; sleep 60', 'kubectl get nodes'],
    },
    {
      id: 'back',
      title: 'Start it again',
      focus: ['kube-apiserver', 'kube-controller-manager', 'kubelet', 'pods'],
      view: 'architecture',
      highlight: ['worker-1/kubelet'],
      text: 'Start the kubelet, then list the nodes.',
      done: 'all nodes are `Ready`.',
      hints: [
        'Use `systemctl` again, this time to start the service.',
        'Give the kubelet a few seconds to report in.',
        'Run `ssh worker-1 systemctl start kubelet`, then `kubectl get nodes`.',
      ],
      solution: ['ssh worker-1 systemctl start kubelet; sleep 20', 'kubectl get nodes'],
    },
  ],
};
