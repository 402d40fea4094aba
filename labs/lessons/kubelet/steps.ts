import type { LessonText } from '../steps.ts';

const CREATE = 'kubectl create deployment shop --image=nginx --replicas=3';
const ADDRESSES = "ips=$(kubectl get pods -l app=shop -o jsonpath='{.items[*].status.podIP}')";

const WRITE_STATUS = 'kubectl run status --image=nginx --dry-run=client -o yaml > status.yaml';
const COPY_STATUS = 'scp status.yaml worker-2:/etc/kubernetes/manifests/';

export const words: LessonText = {
  id: 'kubelet',
  title: 'Stop a node’s kubelet',
  summary:
    'Run three replicas on two workers. Stop one worker’s kubelet, wait for its pods to ' +
    'be evicted, and count how many respond.',
  minutes: 20,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [
    {
      id: 'pods',
      title: 'See what runs where',
      view: 'architecture',
      highlight: ['kubelet'],
      text:
        'Create the Deployment `shop` with three replicas of `nginx`. Then list all pods with ' +
        'their nodes.',
      done: 'nginx runs on the workers, and the control plane runs on `cp-1`.',
      hints: [
        'Use `kubectl create deployment`, then `kubectl get pods`.',
        'Add `--all-namespaces` to include system pods, and `-o wide` to see the nodes.',
        'Run `kubectl create deployment shop --image=nginx --replicas=3`, then `kubectl get ' +
          'pods --all-namespaces -o wide`.',
      ],
      solution: [CREATE, 'sleep 5; kubectl get pods --all-namespaces -o wide'],
    },
    {
      id: 'mirror',
      title: 'Delete the API server’s pod',
      view: 'architecture',
      highlight: ['cp-1/kube-apiserver'],
      text: 'Delete the pod with `kubectl`, then check its container on `cp-1`.',
      done: 'you deleted the mirror pod, and the container kept running.',
      hints: [
        'The pod is `kube-apiserver-cp-1`, in the `kube-system` namespace.',
        '`crictl ps` lists a node’s containers and their ages.',
        'Run `kubectl delete pod kube-apiserver-cp-1 -n kube-system`, then `ssh cp-1 crictl ' +
          'ps`.',
      ],
      solution: ['kubectl delete pod kube-apiserver-cp-1 -n kube-system', 'ssh cp-1 crictl ps'],
    },
    {
      id: 'silent',
      title: 'Stop a kubelet',
      view: 'architecture',
      highlight: ['worker-1/kubelet'],
      text:
        'Stop the kubelet on `worker-1` and wait until the node is `NotReady`. Then curl its ' +
        'web server.',
      done: 'the node is `NotReady`, but its web server still responds.',
      hints: [
        'The kubelet is a systemd unit, so use `systemctl`.',
        'It takes almost a minute for `kubectl get nodes` to show `NotReady`.',
        'Run `ssh worker-1 systemctl stop kubelet`, wait a minute, then run `kubectl get ' +
          'nodes` and `curl http://worker-1/`.',
      ],
      solution: [
        'ssh worker-1 systemctl stop kubelet; sleep 60; kubectl get nodes',
        'curl http://worker-1/',
      ],
    },
    {
      id: 'given-up',
      title: 'Wait for the eviction',
      view: 'workloads',
      highlight: ['worker-1'],
      text:
        'Wait six minutes. When the pods on `worker-1` are `Terminating`, send a request to ' +
        'every pod IP.',
      done: 'the pods were evicted and replaced, but they still respond.',
      hints: [
        'Use `sleep` to wait: the lab fast-forwards it.',
        '`kubectl get pods -o wide` shows pod IPs. Pods turn `Terminating` about six minutes ' +
          'after the last heartbeat.',
        'Run `sleep 360; kubectl get pods -o wide`, then `curl` the IP of a `Terminating` ' +
          'pod.',
      ],
      solution: ['sleep 360; kubectl get pods -l app=shop', ADDRESSES, 'curl -s $ips | grep title'],
    },
    {
      id: 'returns',
      title: 'Start the kubelet again',
      view: 'workloads',
      highlight: ['worker-1/kubelet'],
      text: 'Start the kubelet, wait half a minute and list the pods.',
      done: 'the kubelet caught up and stopped the evicted pods.',
      hints: [
        'Use `systemctl start`.',
        'The kubelet needs a few seconds to sync with the API server.',
        'Run `ssh worker-1 systemctl start kubelet`, wait half a minute, then run `kubectl ' +
          'get pods`.',
      ],
      solution: [
        'ssh worker-1 systemctl start kubelet; sleep 30; kubectl get nodes',
        'kubectl get pods',
      ],
    },
    {
      id: 'your-turn',
      edition: 2,
      title: 'Run a pod without the control plane',
      isUnguided: true,
      view: 'workloads',
      highlight: ['worker-2'],
      text:
        'Run an nginx pod `status` on `worker-2` that its kubelet can start even if the API ' +
        'server is down.',
      done: 'the kubelet runs this static pod from disk, and lists it as `status-worker-2`.',
      hints: [
        'Which pods in this cluster start before there is an API server?',
        'A worker’s kubelet reads `/etc/kubernetes/manifests` too, and `scp` copies a file ' +
          'to a node.',
        `Run \`${WRITE_STATUS}\`, then \`${COPY_STATUS}\`.`,
      ],
      solution: [WRITE_STATUS, COPY_STATUS, 'sleep 10; kubectl get pods -o wide'],
    },
  ],
};
