import { some } from '../../observers/account/facts.ts';
import { findShopLoss, hasShop } from '../kit/essentials/shop.ts';
import { CURL_SHOP } from '../kit/essentials/steps.ts';
import { off, stopped } from '../kit/starts/starts.ts';
import {
  component,
  declareLab,
  facts,
  look,
  pod,
  power,
  powerTask,
  request,
  serviceTask,
  toNodePort,
  undoing,
  waitTask,
  waitUntil,
  type Task,
} from '../kit/tasks/index.ts';
import {
  containerExited,
  failToReadLogs,
  isNotReady,
  isReplaced,
  podOnWorker1,
  readLogs,
  shopLabel,
  spread,
  withoutHello,
} from './checks.ts';
import {
  allOnWorker2,
  getResponse,
  isOutOfService,
  moveToWorker2,
  podOnEachWorker,
} from './your-turn.ts';

const LOGS = 'kubectl logs -l app=shop';
const SKIP = 'The lab has its own clock, so you can skip ahead instead of waiting.';

const listNodes = {
  hint: 'Use `kubectl get`, and read `STATUS`.',
  command: 'kubectl get nodes',
  check: look('nodes/worker-1', facts.nodeStatus),
};
const listPods = {
  hint: 'List the pods with `-o wide`, and read the `STATUS` and `NODE` columns.',
  command: 'kubectl get pods -o wide',
  check: look('pods/shop-*', facts.podNodes),
};
const throughWorker1 = toNodePort('shop', 'worker-1');
const curl = { hint: 'The Up arrow brings back earlier commands.', command: CURL_SHOP };

function proxyTask(verb: 'Freeze' | 'Unfreeze', text: string): Task {
  const signal = verb === 'Freeze' ? 'SIGSTOP' : 'SIGCONT';
  return {
    id: verb.toLowerCase(),
    text,
    hint: `Select \`kube-proxy\` on \`worker-1\` in the diagram, then choose “${verb} kube-proxy”.`,
    select: 'worker-1/kube-proxy',
    solution: [{ kind: 'kill', machine: 'worker-1', unit: 'kube-proxy', signal }, 'sleep 1'],
    check: component('kube-proxy', verb === 'Freeze' ? 'frozen' : 'running', 'worker-1'),
  };
}

export const lab = declareLab({
  id: 'essentials-worker-nodes',
  title: 'Worker node components',
  summary: 'See what the kubelet, the container runtime and kube-proxy do, then lose a node.',
  minutes: 30,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  findLoss: findShopLoss,
  steps: [
    {
      id: 'kubelet',
      title: 'Make a container exit',
      inside: 'kubelet',
      highlight: ['kubelet', 'containerd'],
      focus: ['kube-apiserver', 'kubelet', 'containerd', 'pods'],
      hides: ['kube-proxy', 'tunnel'],
      starts: [withoutHello],
      asserts: [some('pod', { app: 'hello', isReady: true, hasCrashed: true })],
      tasks: [
        {
          id: 'create',
          text: 'Create a pod named `hello` from the image `nginx`.',
          hint: 'Use `kubectl run`, as in the first chapter.',
          command: 'kubectl run hello --image=nginx',
          solution: ['kubectl run hello --image=nginx', 'sleep 10'],
          check: pod('hello', { image: 'nginx' }),
        },
        {
          id: 'exit',
          text: 'Once it runs, make its container exit: `kubectl exec hello -- nginx -s stop`.',
          hint: '`kubectl exec` runs a command inside the container, once the pod is running.',
          command: 'kubectl exec hello -- nginx -s stop',
          solution: ['kubectl exec hello -- nginx -s stop', 'sleep 5'],
          check: containerExited,
        },
        {
          id: 'restarts',
          text: 'List the pods, and read the `RESTARTS` column.',
          hint: 'Use `kubectl get`.',
          command: 'kubectl get pods',
          marks: ['RESTARTS', 'hello'],
          isKeyMoment: true,
          printsMatch: /hello +1\/1 +Running +1 /,
          check: look('pods/hello', facts.restarts),
        },
      ],
      done: 'the kubelet restarted the container in the same pod.',
    },
    {
      id: 'pod-ips',
      edition: 2,
      title: 'Find the pods by IP address and by label',
      highlight: ['worker-1', 'worker-2'],
      focus: ['pods'],
      hides: ['kube-proxy', 'tunnel'],
      starts: [hasShop],
      tasks: [
        {
          id: 'addresses',
          text: 'Find the IP addresses of the shop’s pods.',
          hint: 'List the pods with `-o wide`, and read the `IP` column.',
          command: 'kubectl get pods -o wide',
          marks: ['IP'],
          check: look('pods/shop-*', facts.podIp),
        },
        {
          id: 'labels',
          text: 'Find the label that names their application: `kubectl get pods --show-labels`.',
          hint: 'Read the `LABELS` column. Each label has the form `key=value`.',
          command: 'kubectl get pods --show-labels',
          marks: ['app=shop'],
          isKeyMoment: true,
          check: look('pods/shop-*', shopLabel),
        },
      ],
      done: 'each of the shop’s pods has its own IP address, and they share a label.',
    },
    {
      id: 'service',
      title: 'Reach the pods through a Service',
      view: 'network',
      highlight: ['Service/shop'],
      focus: ['pods'],
      hides: ['coredns', 'kube-proxy'],
      starts: [hasShop],
      tasks: [
        {
          id: 'ports',
          text: 'Find the shop’s address and ports: `kubectl get services`.',
          hint: 'In `PORT(S)`, the number after the colon is the node port.',
          command: 'kubectl get services',
          marks: ['30080'],
          printsMatch: /80:30080/,
          check: look('services/shop', facts.nodePort),
        },
        {
          id: 'requests',
          text: `Run \`${CURL_SHOP}\` at least three times, and see which pod responds.`,
          ...curl,
          solution: [CURL_SHOP, CURL_SHOP, CURL_SHOP],
          marks: ['on worker-1'],
          isKeyMoment: true,
          check: request({ to: throughWorker1, count: 3 }),
        },
      ],
      done: 'one address leads to any of the shop’s pods.',
    },
    {
      id: 'kube-proxy',
      title: 'Freeze kube-proxy',
      inside: 'rules',
      view: 'network',
      highlight: ['worker-1/kube-proxy'],
      focus: ['kube-apiserver', 'kube-proxy', 'pods'],
      hides: ['coredns'],
      isDiagramSpoiler: true,
      starts: [hasShop],
      asserts: [
        some('component', { name: 'kube-proxy', status: 'frozen' }),
        some('appRequest', { result: 'ok', isRecent: true }),
      ],
      tasks: [
        {
          ...proxyTask('Freeze', 'Select `kube-proxy` on `worker-1`, and freeze it.'),
          presenting: { text: 'Freeze `kube-proxy` on `worker-1`.' },
        },
        {
          id: 'request',
          answersPrediction: true,
          text: 'Send the shop a request through `worker-1`.',
          ...curl,
          marks: ['Hello from shop'],
          isKeyMoment: true,
          check: request({ to: throughWorker1 }),
        },
        proxyTask('Unfreeze', 'Unfreeze `kube-proxy`.'),
      ],
      done: 'the Service kept working while kube-proxy was frozen.',
    },
    {
      id: 'logs',
      title: 'Read logs, with and without the kubelet',
      highlight: ['worker-1/kubelet'],
      focus: ['kube-apiserver', 'kubelet', 'tunnel', 'pods'],
      starts: [hasShop, spread],
      needs: [podOnWorker1],
      asserts: [some('component', { name: 'kubelet', status: 'stopped' })],
      tasks: [
        {
          id: 'read',
          text: `Read the logs of the shop’s pods: \`${LOGS}\`.`,
          hint: '`-l` selects pods by label, just as the Service does.',
          command: LOGS,
          check: readLogs,
        },
        {
          id: 'stop',
          ...serviceTask('stop', 'worker-1', 'kubelet', 'Stop the `kubelet` on `worker-1`.'),
        },
        {
          id: 'read-again',
          text: 'Try to read the logs again.',
          hint: curl.hint,
          command: LOGS,
          marks: ['10250: connect: connection refused'],
          isKeyMoment: true,
          printsMatch: /10250/,
          check: failToReadLogs,
        },
      ],
      done: 'without its kubelet, you can’t read the logs of a node’s pods.',
    },
    {
      id: 'not-ready',
      title: 'Compare a stopped kubelet with a dead node',
      inside: 'kubelet',
      highlight: ['worker-1'],
      focus: ['kube-apiserver', 'kubelet', 'pods'],
      starts: [stopped('worker-1', 'kubelet')],
      asserts: [some('node', { isReady: false })],
      tasks: [
        {
          id: 'wait',
          ...waitTask(
            'Leave the kubelet stopped for a minute.',
            60,
            SKIP,
            waitUntil((view) => isNotReady(view, 'worker-1')),
          ),
          presenting: {
            evidence: {
              note: 'On `worker-1`, containerd is still running the shop’s container:',
              command: 'ssh worker-1 crictl ps --name shop | cut -c41-90',
            },
          },
        },
        {
          id: 'status',
          marks: ['NotReady'],
          text: 'Use `kubectl` to check the status of `worker-1`.',
          isKeyMoment: true,
          ...listNodes,
          printsMatch: /worker-1 +NotReady/,
        },
        {
          id: 'off',
          ...powerTask('off', ['worker-1'], 'Power off `worker-1` with its switch.'),
          presenting: { text: 'Power off `worker-1`.' },
          check: undoing(power('off', 'worker-1'), 'kubelet'),
        },
        {
          id: 'status-again',
          marks: ['NotReady'],
          text: 'List the nodes again.',
          ...listNodes,
          printsMatch: /worker-1 +NotReady/,
        },
      ],
      done: 'a stopped kubelet and a dead node both show as `NotReady`.',
    },
    {
      id: 'eviction',
      title: 'Watch the pods get replaced',
      highlight: ['worker-2'],
      focus: ['kube-apiserver', 'kube-controller-manager', 'kubelet', 'pods'],
      starts: [hasShop, off('worker-1')],
      asserts: [
        some('host', { role: 'worker', isOn: false }),
        some('pod', { app: 'shop', isEvicted: true }),
        some('workload', { name: 'shop', isFullyReady: true }),
      ],
      tasks: [
        {
          id: 'wait',
          ...waitTask(
            'Leave `worker-1` off until its `shop` pod is replaced.',
            360,
            SKIP,
            waitUntil(isReplaced),
          ),
        },
        {
          id: 'list',
          text: 'List the pods with their nodes.',
          isKeyMoment: true,
          ...listPods,
          marks: ['Terminating'],
          printsMatch: /shop\S+ +1\/1 +Terminating.*worker-1/,
          // The eviction can't be undone, so powering the node on early costs nothing.
          check: undoing(listPods.check, 'power'),
        },
        {
          id: 'on',
          ...powerTask('on', ['worker-1'], 'Power `worker-1` back on.'),
          presenting: { followsPrediction: true },
        },
        {
          id: 'list-again',
          marks: ['worker-2'],
          text: 'List the pods again, to see if any moved back.',
          ...listPods,
          printsMatch: /^(?!.*worker-1).*worker-2/s,
        },
      ],
      done: 'the lost pod was replaced on the other worker, and stayed there.',
    },
    {
      id: 'your-turn',
      isUnguided: true,
      title: 'Make the shop survive the next failure',
      highlight: ['worker-2'],
      hides: ['tunnel'],
      starts: [hasShop, moveToWorker2],
      needs: [allOnWorker2],
      tasks: [
        {
          id: 'spread',
          text: 'Get a `shop` pod running on each worker.',
          hint: 'Only new pods are scheduled. Delete one, or scale up, and a new one is created.',
          command: 'kubectl delete pod POD',
          solution: [
            'kubectl delete $(kubectl get pods -l app=shop -o name | head -1)',
            'sleep 10',
          ],
          check: podOnEachWorker,
        },
        {
          id: 'off',
          ...powerTask('off', ['worker-2'], 'Put it to the test: power off `worker-2`.'),
        },
        {
          id: 'wait',
          ...waitTask(
            'Wait until it’s `NotReady`. Until then, some requests still go to it and hang.',
            60,
            SKIP,
            waitUntil(isOutOfService),
          ),
        },
        {
          id: 'request',
          text: 'Get a response from the shop.',
          hint: 'Use `curl` with the node port, on the worker that’s still on.',
          command: CURL_SHOP,
          check: getResponse,
        },
      ],
      done: 'the shop survived the loss of a worker.',
    },
  ],
});

export const { words } = lab;
