import { checklistStep, typed } from '../kit/checklists/steps.ts';
import type { LessonText } from '../kit/definition/steps.ts';

const STATUS = 'ssh worker-1 systemctl status kubelet -n 0';
const RUN_CRASH = "kubectl run crash --image=busybox -- sh -c 'echo no config found; exit 1'";
const LIST_MANIFESTS = 'ssh cp-1 ls /etc/kubernetes/manifests';
const LIST_CONTAINERS = 'ssh cp-1 crictl ps --name kube-apiserver';
const SHOP_IPS = "kubectl get pods -l app=shop -o jsonpath='{.items[*].status.podIP}'";
const WRITE_STATUS = 'kubectl run status --image=nginx --dry-run=client -o yaml > status.yaml';

export const words: LessonText = {
  id: 'kubelet',
  title: 'Stop a node’s kubelet',
  summary:
    'Run three replicas on two workers. Stop one worker’s kubelet, wait for its pods to ' +
    'be evicted, and count how many respond.',
  minutes: 30,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [
    checklistStep({
      id: 'pods',
      title: 'Watch a kubelet start a pod',
      view: 'kubelet',
      highlight: ['kubelet'],
      tasks: [
        {
          text: 'Create a Deployment `shop` with three nginx replicas, and watch the timeline.',
          hint: 'Use `kubectl create deployment`, with `--image` and `--replicas`.',
          ...typed('kubectl create deployment shop --image=nginx --replicas=3', 5),
        },
        {
          text: 'Use `kubectl` to check that they’re running.',
          hint: 'List the pods.',
          command: 'kubectl get pods',
          prints: 'shop-',
        },
        {
          text: `Find the kubelet itself: \`${STATUS}\`.`,
          hint: '`systemctl` manages a Linux host’s services. `-n 0` leaves out the log.',
          command: STATUS,
          prints: 'active (running)',
        },
      ],
      done: 'each worker’s kubelet started its own pods, and reported their status.',
    }),
    checklistStep({
      id: 'crash',
      edition: 3,
      title: 'Watch a crash loop',
      view: 'kubelet',
      highlight: ['Pod/crash'],
      tasks: [
        {
          text: `Run a container that always fails: \`${RUN_CRASH}\`.`,
          hint: 'Everything after `--` is the container’s command.',
          command: RUN_CRASH,
        },
        {
          text: 'Watch the timeline for a minute.',
          hint: 'You can skip ahead. Compare the gaps on the timeline.',
          waitSeconds: 60,
          solution: ['sleep 60'],
        },
        {
          text: 'Read what the container printed: `kubectl logs crash`.',
          hint: 'If it has just restarted, `--previous` shows the run before.',
          command: 'kubectl logs crash',
          prints: 'no config found',
        },
      ],
      done: 'the kubelet restarted the container in place, and waited longer each time.',
    }),
    checklistStep({
      id: 'mirror',
      title: 'Delete the API server’s pod',
      view: 'architecture',
      highlight: ['cp-1/kube-apiserver'],
      tasks: [
        {
          text: 'First, delete the pod `crash`. An ordinary pod is gone for good.',
          hint: 'Use `kubectl delete pod`.',
          command: 'kubectl delete pod crash',
          solution: ['kubectl delete pod crash --ignore-not-found'],
        },
        {
          text: `List the manifests on \`cp-1\`: \`${LIST_MANIFESTS}\`.`,
          hint: 'There’s one for each control plane component.',
          command: LIST_MANIFESTS,
          prints: 'kube-apiserver.yaml',
        },
        {
          text: 'Delete the pod `kube-apiserver-cp-1`, in the `kube-system` namespace.',
          hint: '`-n` selects a namespace.',
          command: 'kubectl delete pod kube-apiserver-cp-1 -n kube-system',
          prints: 'deleted',
        },
        {
          text: `Ask the runtime when its container was created: \`${LIST_CONTAINERS}\`.`,
          hint: '`crictl ps` lists a node’s containers, much like `docker ps`.',
          command: LIST_CONTAINERS,
          prints: 'Running',
        },
      ],
      done: 'you deleted the mirror pod, and the container kept running.',
    }),
    checklistStep({
      id: 'silent',
      title: 'Stop a kubelet',
      view: 'kubelet',
      highlight: ['worker-1/kubelet'],
      tasks: [
        {
          text: 'Stop the kubelet on `worker-1`.',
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
        {
          text: 'Send a request to the web server on that node: `curl worker-1`.',
          hint: 'The pod `web-1` listens on the node’s own address.',
          command: 'curl worker-1',
          prints: 'Hello from worker-1',
        },
      ],
      done: 'the node is `NotReady`, but its web server still responds.',
    }),
    checklistStep({
      id: 'given-up',
      title: 'Wait for the eviction',
      view: 'workloads',
      highlight: ['worker-1'],
      tasks: [
        {
          text: 'Wait for the eviction.',
          hint: 'It comes about six minutes after the last heartbeat. You can skip ahead.',
          waitSeconds: 300,
          solution: ['sleep 360'],
        },
        {
          text: 'List the pods, with their IPs.',
          hint: '`-o wide` adds each pod’s IP and node.',
          command: 'kubectl get pods -o wide',
          prints: 'Terminating',
        },
        {
          text: 'Send a request to an evicted `shop` pod.',
          hint: 'Curl the IP of one that’s `Terminating`.',
          command: 'curl POD_IP',
          solution: [`curl -s $(${SHOP_IPS}) | grep title`],
        },
      ],
      done: 'the pods were evicted and replaced, but they still respond.',
    }),
    checklistStep({
      id: 'returns',
      title: 'Start the kubelet again',
      view: 'workloads',
      inside: 'kubelet',
      highlight: ['worker-1/kubelet'],
      tasks: [
        {
          text: 'Bring `worker-1` back.',
          hint: 'Start its kubelet with `systemctl`.',
          ...typed('ssh worker-1 systemctl start kubelet', 30),
        },
        {
          text: 'Use `kubectl` to see which pods are left.',
          hint: 'List the pods. The kubelet needs a few seconds to catch up.',
          command: 'kubectl get pods',
          prints: 'web-2',
        },
      ],
      done: 'the kubelet caught up and stopped the evicted pods.',
    }),
    checklistStep({
      id: 'your-turn',
      edition: 2,
      title: 'Run a pod without the control plane',
      isUnguided: true,
      view: 'workloads',
      highlight: ['worker-2'],
      tasks: [
        {
          text: 'Run an nginx pod `status` on `worker-2` that meets both requirements.',
          hint: 'Which pods in this cluster start before there is an API server?',
          moreHints: [
            'A worker’s kubelet reads `/etc/kubernetes/manifests` too.',
            'Write a Pod manifest to a file, then use `scp FILE worker-2:DIRECTORY`.',
          ],
          solution: [
            WRITE_STATUS,
            'scp status.yaml worker-2:/etc/kubernetes/manifests/',
            'sleep 10',
          ],
        },
      ],
      done: 'the kubelet runs this static pod from disk, and lists it as `status-worker-2`.',
    }),
  ],
};
