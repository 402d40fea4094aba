import { findPod } from '../kit/checks/api-objects.ts';
import { deploymentSpec, keptIfWorking } from '../kit/starts/specs.ts';
import { answering, ensure, keyExists, stopped } from '../kit/starts/starts.ts';
import {
  component,
  condition,
  declareLab,
  deployment,
  exists,
  facts,
  goal,
  gone,
  look,
  output,
  sent,
  typed,
  waitUntil,
} from '../kit/tasks/index.ts';
import { crashingPod, hasLooped } from './crash-loop.ts';
import {
  hasEvicted,
  reachEvicted,
  reachSilentNode,
  seeNotReady,
  seeSurvivors,
} from './node-failure.ts';
import {
  isSpread,
  noUnspreadDeployment,
  seeKubelet,
  seeRunning,
  spread,
  spreadOut,
} from './workers.ts';
import { checkYourTurn } from './your-turn.ts';

const STATUS = 'ssh worker-1 systemctl status kubelet -n 0';
const RUN_CRASH = "kubectl run crash --image=busybox -- sh -c 'echo no config found; exit 1'";
const LIST_MANIFESTS = 'ssh cp-1 ls /etc/kubernetes/manifests';
const LIST_CONTAINERS = 'ssh cp-1 crictl ps --name kube-apiserver';
const SHOP_IPS = "kubectl get pods -l app=shop -o jsonpath='{.items[*].status.podIP}'";
const WRITE_STATUS = 'kubectl run status --image=nginx --dry-run=client -o yaml > status.yaml';

const kubeletStopped = component('kubelet', 'stopped', 'worker-1');

export const lab = declareLab({
  id: 'kubelet',
  title: 'Stop a node’s kubelet',
  summary:
    'Run three replicas on two workers. Stop one worker’s kubelet, wait for its pods to ' +
    'be evicted, and count how many respond.',
  minutes: 40,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [
    {
      id: 'pods',
      title: 'Watch a kubelet start a pod',
      keyView: 'kubelet',
      highlight: ['kubelet'],
      focus: ['kube-apiserver', 'kubelet', 'pods'],
      starts: [keptIfWorking(deploymentSpec('shop', 'nginx', 3)), noUnspreadDeployment],
      essentialAction: 'create deployment',
      tasks: [
        {
          id: 'create',
          text: 'Create a Deployment `shop` with three nginx replicas, and watch them start.',
          hint: 'Use `kubectl create deployment`, with `--image` and `--replicas`.',
          ...typed('kubectl create deployment shop --image=nginx --replicas=3', 5),
          check: [deployment('shop', { image: 'nginx', replicas: 3 }), spreadOut],
        },
        {
          id: 'list',
          text: 'Use `kubectl` to check that they’re running.',
          hint: 'List the pods.',
          command: 'kubectl get pods',
          prints: 'shop-',
          marks: ['Running'],
          isKeyMoment: true,
          check: seeRunning,
        },
        {
          id: 'kubelet',
          text: `Find the kubelet itself: \`${STATUS}\`.`,
          hint: '`systemctl` manages a Linux host’s services. `-n 0` leaves out the log.',
          command: STATUS,
          prints: 'active (running)',
          check: seeKubelet,
        },
      ],
      done: 'each worker’s kubelet started its own pods, and reported their status.',
    },
    {
      id: 'crash',
      edition: 3,
      title: 'Watch a crash loop',
      view: 'kubelet',
      highlight: ['Pod/crash'],
      focus: ['kube-apiserver', 'kubelet', 'pods'],
      starts: [ensure((view) => !findPod(view, 'crash'), 'kubectl delete pod crash')],
      essentialAction: 'kubectl run',
      tasks: [
        {
          id: 'run',
          text: `Run a container that always fails: \`${RUN_CRASH}\`.`,
          hint: 'Everything after `--` is the container’s command.',
          command: RUN_CRASH,
          marks: [],
          check: crashingPod,
        },
        {
          id: 'wait',
          text: 'Watch the timeline for a minute.',
          hint: 'You can skip ahead. Compare the gaps on the timeline.',
          waitSeconds: 60,
          solution: ['sleep 60'],
          check: waitUntil(hasLooped),
        },
        {
          id: 'logs',
          text: 'Read what the container printed: `kubectl logs crash`.',
          hint: 'If it has just restarted, `--previous` shows the run before.',
          command: 'kubectl logs crash',
          prints: 'no config found',
          marks: ['no config found'],
          isKeyMoment: true,
          check: output({
            by: /(kubectl|crictl) .*\blogs\b/,
            what: 'what `crash` printed',
            shows: /no config found/,
          }),
        },
      ],
      done: 'the kubelet restarted the container in place, and waited longer each time.',
    },
    {
      id: 'mirror',
      title: 'Delete the API server’s pod',
      view: 'architecture',
      highlight: ['cp-1/kube-apiserver', 'cp-1/kubelet'],
      focus: ['kube-apiserver'],
      starts: [keyExists('/registry/pods/default/crash', RUN_CRASH)],
      needs: [exists('pods/crash')],
      essentialAction: 'kubectl delete pod kube-apiserver',
      tasks: [
        {
          id: 'delete-crash',
          text: 'First, delete the pod `crash`. An ordinary pod is gone for good.',
          hint: 'Use `kubectl delete pod`.',
          command: 'kubectl delete pod crash',
          solution: ['kubectl delete pod crash --ignore-not-found'],
          check: gone('pods/crash'),
        },
        {
          id: 'manifests',
          text: `List the manifests on \`cp-1\`: \`${LIST_MANIFESTS}\`.`,
          hint: 'There’s one for each control plane component.',
          command: LIST_MANIFESTS,
          prints: 'kube-apiserver.yaml',
          marks: ['kube-apiserver.yaml'],
          check: output({
            by: /(ls|find|tree) /,
            on: 'cp-1',
            what: 'the files in `/etc/kubernetes/manifests`',
            shows: /kube-apiserver\.yaml/,
          }),
        },
        {
          id: 'delete-mirror',
          text: 'Delete the pod `kube-apiserver-cp-1`, in the `kube-system` namespace.',
          hint: '`-n` selects a namespace.',
          command: 'kubectl delete pod kube-apiserver-cp-1 -n kube-system',
          prints: 'deleted',
          marks: ['deleted'],
          check: sent('delete', 'kube-system:pods/kube-apiserver-cp-1'),
        },
        {
          id: 'created',
          text: `Ask the runtime when its container was created: \`${LIST_CONTAINERS}\`.`,
          hint: '`crictl ps` lists a node’s containers, much like `docker ps`.',
          command: LIST_CONTAINERS,
          prints: 'Running',
          marks: ['CREATED', 'Running'],
          isKeyMoment: true,
          check: output({
            by: /crictl /,
            on: 'cp-1',
            what: 'when the API server’s container was created',
            shows: (text) =>
              /ago +Running +kube-apiserver/.test(text) ||
              (text.includes('createdAt') && text.includes('kube-apiserver')),
          }),
        },
      ],
      done: 'you deleted the mirror pod, and the container kept running.',
    },
    {
      id: 'silent',
      title: 'Stop a kubelet',
      view: 'kubelet',
      keyView: 'architecture',
      highlight: ['worker-1/kubelet'],
      focus: ['kube-apiserver', 'kubelet', 'pods'],
      starts: [answering],
      needs: [exists('pods/web-1')],
      essentialAction: 'stop kubelet',
      repeats: {
        lab: 'essentials-worker-nodes',
        step: 'not-ready',
        whatIsNew: 'testing the node’s pod',
      },
      tasks: [
        {
          id: 'stop',
          text: 'Stop the kubelet on `worker-1`.',
          hint: 'It’s a systemd unit, so use `ssh` and `systemctl`.',
          command: 'ssh worker-1 systemctl stop kubelet',
          check: kubeletStopped,
        },
        {
          id: 'status',
          text: 'Wait a minute, then list the nodes.',
          hint: 'You can skip ahead. Then use `kubectl get nodes`.',
          command: 'kubectl get nodes',
          prints: 'NotReady',
          waitSeconds: 60,
          solution: ['sleep 60', 'kubectl get nodes'],
          marks: ['NotReady'],
          check: seeNotReady,
        },
        {
          id: 'request',
          text: 'Send a request to the web server on that node: `curl worker-1`.',
          hint: 'The pod `web-1` listens on the node’s own address.',
          command: 'curl worker-1',
          prints: 'Hello from worker-1',
          marks: ['Hello from worker-1'],
          isKeyMoment: true,
          check: reachSilentNode,
        },
      ],
      done: 'the node is `NotReady`, but its web server still responds.',
    },
    {
      id: 'given-up',
      title: 'Wait for the eviction',
      view: 'workloads',
      highlight: ['worker-1'],
      focus: ['kube-apiserver', 'kubelet', 'pods'],
      starts: [spread, stopped('worker-1', 'kubelet')],
      needs: [condition('`shop` replicas on both workers', isSpread), kubeletStopped],
      essentialAction: 'curl',
      tasks: [
        {
          id: 'wait',
          text: 'Wait for the eviction.',
          hint: 'It comes about six minutes after the last heartbeat. You can skip ahead.',
          waitSeconds: 300,
          solution: ['sleep 360'],
          check: waitUntil(hasEvicted),
        },
        {
          id: 'list',
          text: 'List the pods, with their IPs.',
          hint: '`-o wide` adds each pod’s IP and node.',
          command: 'kubectl get pods -o wide',
          prints: 'Terminating',
          marks: ['Terminating'],
          check: look('pods/shop-*', facts.podIp, { isAnyEnough: true }),
          isOptional: true,
        },
        {
          id: 'request',
          text: 'Send a request to an evicted `shop` pod.',
          answersPrediction: true,
          hint: 'Curl the IP of one that’s `Terminating`.',
          command: 'curl POD_IP',
          solution: [`curl -s $(${SHOP_IPS}) | grep title`],
          marks: ['Welcome to nginx!'],
          isKeyMoment: true,
          check: reachEvicted,
        },
      ],
      done: 'the pods were evicted and replaced, but they still respond.',
    },
    {
      id: 'returns',
      title: 'Start the kubelet again',
      view: 'workloads',
      inside: 'kubelet',
      highlight: ['worker-1/kubelet'],
      focus: ['kube-apiserver', 'kubelet', 'pods'],
      starts: [spread, stopped('worker-1', 'kubelet'), ensure(hasEvicted, 'sleep 380')],
      needs: [kubeletStopped, condition('that node’s pods evicted', hasEvicted, 'kubelet')],
      essentialAction: 'start kubelet',
      tasks: [
        {
          id: 'start',
          text: 'Bring `worker-1` back.',
          hint: 'Start its kubelet with `systemctl`.',
          ...typed('ssh worker-1 systemctl start kubelet', 30),
          marks: [],
          check: component('kubelet', 'running', 'worker-1'),
        },
        {
          id: 'list',
          text: 'Use `kubectl` to see which pods are left.',
          hint: 'List the pods. The kubelet needs a few seconds to catch up.',
          command: 'kubectl get pods',
          prints: 'web-2',
          marks: [],
          isKeyMoment: true,
          check: seeSurvivors,
        },
      ],
      done: 'the kubelet caught up and stopped the evicted pods.',
    },
    {
      id: 'your-turn',
      edition: 2,
      title: 'Run a pod without the control plane',
      isUnguided: true,
      view: 'workloads',
      highlight: ['worker-2', 'Pod/status-worker-2'],
      essentialAction: 'scp',
      tasks: [
        {
          id: 'static-pod',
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
          check: goal(checkYourTurn),
        },
      ],
      done: 'the kubelet runs this static pod from disk, and lists it as `status-worker-2`.',
    },
  ],
});

export const { words } = lab;
