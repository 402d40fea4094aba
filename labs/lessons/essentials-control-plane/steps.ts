import { requests, some } from '../../observers/account/facts.ts';
import { GET_PODS } from '../kit/checks/programs.ts';
import { findShopLoss, hasShop } from '../kit/essentials/shop.ts';
import { CURL_SHOP } from '../kit/essentials/steps.ts';
import { keyExists } from '../kit/starts/starts.ts';
import {
  apiFails,
  declareLab,
  exists,
  gone,
  look,
  pod,
  request,
  sent,
  serviceTask,
  toNodePort,
} from '../kit/tasks/index.ts';
import {
  deleteWhileManaged,
  listKeys,
  seePending,
  seePodNodes,
  unscheduledPod,
  withoutPod,
} from './checks.ts';
import { fewerThanFour, repaired, scaleUp, seeProgress } from './your-turn.ts';

const LIST_KEYS = 'ssh cp-1 etcdctl get /registry/pods/default --prefix --keys-only';
/** The components, in the order in which the chapter introduces them. */
const COMPONENTS = [
  'kube-apiserver',
  'haproxy',
  'etcd',
  'kube-scheduler',
  'kube-controller-manager',
];

function after(introduced: string | undefined): string[] {
  const later = COMPONENTS.slice(introduced === undefined ? 0 : COMPONENTS.indexOf(introduced) + 1);
  return [...later, 'kubelet', 'containerd', 'kube-proxy'];
}

const deleteShopPod = {
  hint: 'Select a `shop` pod in the diagram and choose “Delete pod”, or use `kubectl delete pod`.',
  command: 'kubectl delete pod POD',
  solution: ['kubectl delete $(kubectl get pods -l app=shop -o name | head -1)', 'sleep 5'],
};

export const lab = declareLab({
  id: 'essentials-control-plane',
  title: 'Control plane components',
  summary: 'Meet the four control plane components, and see what stops working without each one.',
  minutes: 30,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  findLoss: findShopLoss,
  steps: [
    {
      id: 'nodes',
      title: 'Look around the cluster',
      highlight: ['cp-1'],
      focus: ['pods'],
      hides: after(undefined),
      tasks: [
        {
          id: 'nodes',
          text: 'In the terminal, list the nodes: `kubectl get nodes`.',
          presenting: { text: 'List the nodes: `kubectl get nodes`.' },
          hint: 'Select the terminal, type the command and press Enter.',
          command: 'kubectl get nodes',
          marks: ['control-plane'],
          check: look('nodes'),
        },
        {
          id: 'pods',
          text: 'See which node each pod runs on: `kubectl get pods -o wide`.',
          hint: '`-o wide` adds more columns, including `NODE`.',
          command: 'kubectl get pods -o wide',
          marks: ['worker-1', 'worker-2'],
          isKeyMoment: true,
          printsMatch: /(?=.*Running.*worker-1)(?=.*Running.*worker-2)/s,
          check: seePodNodes,
        },
      ],
      done: 'the shop’s pods run on the workers.',
    },
    {
      id: 'api-server',
      title: 'Send requests to the API server',
      highlight: ['kube-apiserver'],
      focus: ['kube-apiserver', 'pods'],
      hides: after('haproxy'),
      showsApiStages: true,
      starts: [withoutPod('hello')],
      tasks: [
        {
          id: 'create',
          text: 'Create a pod: `kubectl run hello --image=nginx`.',
          hint: '`hello` is the pod’s name, and `nginx` is the container image to run.',
          command: 'kubectl run hello --image=nginx',
          marks: ['created'],
          check: pod('hello', { image: 'nginx' }),
        },
        {
          id: 'forbidden',
          text: 'Try to delete it as a guest: `kubectl delete pod hello --as=guest`.',
          hint: '`--as` sends the request as another user. This one is meant to fail.',
          command: 'kubectl delete pod hello --as=guest',
          marks: ['Forbidden'],
          printsMatch: /Forbidden/,
          check: sent('delete', 'pods/hello', { status: 403 }),
        },
        {
          id: 'invalid',
          text: 'Try to create a pod named `Hello`, with a capital H.',
          hint: 'Use `kubectl run` again. The Up arrow brings back earlier commands.',
          command: 'kubectl run Hello --image=nginx',
          marks: ['is invalid'],
          isKeyMoment: true,
          printsMatch: /is invalid/,
          check: sent('create', 'pods/Hello', { status: 422 }),
        },
      ],
      done: 'one request was accepted, and two were refused.',
    },
    {
      id: 'etcd',
      title: 'Find the pod in etcd',
      highlight: ['etcd'],
      focus: ['kube-apiserver', 'etcd', 'pods'],
      hides: after('etcd'),
      starts: [keyExists('/registry/pods/default/hello', 'kubectl run hello --image=nginx')],
      needs: [exists('pods/hello')],
      tasks: [
        {
          id: 'keys',
          text: `List etcd’s keys for your pods: \`${LIST_KEYS}\`.`,
          hint: '`ssh cp-1` runs the rest of the line on that node. `etcdctl` is etcd’s client.',
          command: LIST_KEYS,
          marks: ['/registry/pods/default/hello'],
          printsMatch: /\/registry\/pods\/default\/hello/,
          check: listKeys,
        },
        {
          id: 'delete',
          text: 'Delete the pod `hello`, as yourself this time.',
          hint: 'Use `kubectl delete pod`, without `--as`.',
          command: 'kubectl delete pod hello',
          marks: [],
          check: gone('pods/hello'),
        },
        {
          id: 'keys-again',
          text: 'List the keys again. The Up arrow brings back earlier commands.',
          presenting: { text: 'List the keys again.' },
          hint: 'It’s the same command as in the first task.',
          command: LIST_KEYS,
          marks: [],
          isKeyMoment: true,
          printsMatch: /^(?!.*hello).*shop/s,
          check: listKeys,
        },
      ],
      done: 'the pod’s key disappeared from etcd along with the pod.',
    },
    {
      id: 'scheduler',
      title: 'Stop the scheduler',
      inside: 'scheduler',
      highlight: ['kube-scheduler'],
      focus: ['kube-apiserver', 'etcd', 'kube-scheduler', 'pods'],
      hides: after('kube-scheduler'),
      starts: [withoutPod('test')],
      asserts: [
        some('component', { name: 'kube-scheduler', status: 'stopped' }),
        some('pod', { app: 'test', isScheduled: false }),
      ],
      tasks: [
        {
          id: 'stop',
          ...serviceTask(
            'stop',
            'cp-1',
            'kube-scheduler',
            'Select the scheduler in the diagram, and stop it.',
          ),
          presenting: { text: 'Stop the scheduler.' },
        },
        {
          id: 'create',
          text: 'Create a pod named `test`.',
          hint: 'Use `kubectl run`, with the image `nginx`.',
          command: 'kubectl run test --image=nginx',
          check: unscheduledPod,
        },
        {
          id: 'status',
          answersPrediction: true,
          text: 'Use `kubectl` to check its status and its node.',
          hint: 'List the pods with `-o wide`, and read the `STATUS` and `NODE` columns.',
          command: 'kubectl get pods -o wide',
          marks: ['Pending'],
          isKeyMoment: true,
          printsMatch: /test +0\/1 +Pending/,
          check: seePending,
        },
        {
          id: 'start',
          ...serviceTask(
            'start',
            'cp-1',
            'kube-scheduler',
            'Get it running without creating it again.',
          ),
          isSpoiler: true,
          waitSeconds: 20,
        },
      ],
      done: 'the pod stayed `Pending` until the scheduler was back.',
    },
    {
      id: 'controllers',
      title: 'Delete a pod, with and without the controller manager',
      inside: 'controllers',
      highlight: ['kube-controller-manager'],
      focus: ['kube-apiserver', 'etcd', 'kube-scheduler', 'kube-controller-manager', 'pods'],
      hides: after('kube-controller-manager'),
      starts: [hasShop],
      asserts: [
        some('component', { name: 'kube-controller-manager', status: 'stopped' }),
        some('workload', { name: 'shop', lacksPods: true }),
      ],
      tasks: [
        {
          id: 'delete',
          text: 'Delete one of the `shop` pods, and watch the diagram.',
          ...deleteShopPod,
          marks: [],
          check: deleteWhileManaged,
        },
        {
          id: 'stop',
          ...serviceTask(
            'stop',
            'cp-1',
            'kube-controller-manager',
            'Stop `kube-controller-manager`.',
          ),
        },
        {
          id: 'delete-again',
          text: 'Delete a `shop` pod again, and see if it’s replaced.',
          isKeyMoment: true,
          ...deleteShopPod,
          marks: [],
          check: sent('delete', 'pods/shop-*'),
        },
        {
          id: 'start',
          ...serviceTask(
            'start',
            'cp-1',
            'kube-controller-manager',
            'Get the missing pod replaced.',
          ),
          waitSeconds: 20,
        },
      ],
      done: 'deleted pods are replaced only while the controller manager runs.',
    },
    {
      id: 'outage',
      title: 'Stop the API server',
      highlight: ['kube-apiserver'],
      focus: ['kube-apiserver', 'etcd', 'kube-scheduler', 'kube-controller-manager', 'pods'],
      hides: after('kube-controller-manager'),
      starts: [hasShop],
      asserts: [requests('api', 'fails'), some('appRequest', { result: 'ok', isRecent: true })],
      tasks: [
        {
          id: 'stop',
          ...serviceTask('stop', 'cp-1', 'kube-apiserver', 'Stop `kube-apiserver`.'),
          // The API server is “shutting down” until its grace period ends.
          presenting: { settleSeconds: 25 },
        },
        {
          id: 'list',
          text: 'Try to list the pods.',
          hint: 'Use `kubectl get`. It retries for a few seconds before it gives up.',
          command: 'kubectl get pods',
          marks: ['EOF'],
          printsMatch: /EOF/,
          check: apiFails({ command: [GET_PODS, 'That failed too. Now try to list the pods.'] }),
        },
        {
          id: 'request',
          answersPrediction: true,
          text: `Send the shop a request through any node, as a customer would: \`${CURL_SHOP}\`.`,
          hint: '`curl` sends an HTTP request. The shop is on port 30080 of each node.',
          command: CURL_SHOP,
          marks: ['Hello from shop'],
          isKeyMoment: true,
          presenting: { showsCustomer: true },
          printsMatch: /Hello from shop-\S+ on worker-\d/,
          check: request({ to: toNodePort('shop') }),
        },
        {
          id: 'start',
          ...serviceTask('start', 'cp-1', 'kube-apiserver', 'Start the API server again.'),
          waitSeconds: 20,
        },
      ],
      done: '`kubectl` failed, but the shop kept serving.',
    },
    {
      id: 'your-turn',
      isUnguided: true,
      title: 'Find out which component is down',
      suspects: [
        { machine: 'cp-1', unit: 'kube-apiserver', symptom: 'Without it, `kubectl` would fail.' },
        { machine: 'cp-1', unit: 'etcd', symptom: 'Without it, your change couldn’t be saved.' },
        {
          machine: 'cp-1',
          unit: 'kube-scheduler',
          canFail: true,
          symptom: 'Without it, the new pods would exist, but stay `Pending`.',
        },
        {
          machine: 'cp-1',
          unit: 'kube-controller-manager',
          canFail: true,
          symptom: 'Without it, no new pods would have been created.',
        },
      ],
      highlight: ['cp-1'],
      hides: after('kube-controller-manager'),
      starts: [hasShop, fewerThanFour],
      breaks: /kube-scheduler|kube-controller-manager/,
      tasks: [
        {
          id: 'scale',
          text: 'Ask for four replicas: `kubectl scale deployment shop --replicas=4`.',
          hint: 'This changes the Deployment’s desired state from two pods to four.',
          command: 'kubectl scale deployment shop --replicas=4',
          solution: [
            { kind: 'stop', machine: 'cp-1', unit: 'kube-scheduler' },
            'sleep 5',
            'kubectl scale deployment shop --replicas=4',
          ],
          check: scaleUp,
        },
        {
          id: 'look',
          text: 'Find out how far your request got.',
          hint: 'List the pods. Were the new ones created? Did they get a node?',
          command: 'kubectl get pods -o wide',
          printsMatch: /shop\S+ +0\/1 +Pending/,
          check: seeProgress,
        },
        {
          id: 'name',
          text: 'Name the component that’s down.',
          hint: 'Which component creates pods? Which one assigns them to nodes?',
          solution: [{ kind: 'start', machine: 'cp-1', unit: 'kube-scheduler' }, 'sleep 30'],
          check: repaired,
        },
      ],
      done: 'you found the failed component from its symptom.',
    },
  ],
});

export const { words } = lab;
