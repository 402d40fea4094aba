import { withoutDeployment } from '../kit/checks/api-objects.ts';
import type { ChecklistTask } from '../kit/definition/steps.ts';
import { asSpecified } from '../kit/starts/specs.ts';
import {
  component,
  declareLab,
  deploymentTask,
  facts,
  goal,
  look,
  replaced,
  request,
  service,
  shown,
  toNodePort,
  toService,
  typed,
  type RunCheck,
} from '../kit/tasks/index.ts';
import { endpoints, nodeAddresses, shopRules } from './rules.ts';
import {
  asleep,
  canary,
  caughtUp,
  deployment,
  shop,
  shopService,
  withoutPublic,
} from './starts.ts';
import { checkCanary } from './your-turn.ts';

const CLUSTER_IP = "$(kubectl get service shop -o jsonpath='{.spec.clusterIP}')";
const NODE_PORT = "$(kubectl get service public -o jsonpath='{..nodePort}')";
const WELCOME = { prints: 'Welcome to nginx!' };
const STARTING = 'That failed. The pods may still be starting, so try again in a few seconds.';

function curlFrom(node: string): Pick<ChecklistTask, 'command' | 'solution'> {
  const curl = `ssh ${node} curl -sS -m 2`;
  return { command: `${curl} SERVICE_IP`, solution: [`${curl} ${CLUSTER_IP}`] };
}

const reachesShop = (from: string, otherwise: string): RunCheck =>
  request({ from, to: toService('shop'), otherwise });

export const lab = declareLab({
  id: 'proxy',
  title: 'Follow a Service to its pods',
  summary:
    'Create a Service, find its iptables rules, then freeze kube-proxy on one node and ' +
    'replace the pods.',
  minutes: 35,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [
    {
      id: 'service',
      title: 'Create a Service',
      view: 'network',
      highlight: ['Service/shop', 'kube-proxy'],
      focus: ['kube-apiserver', 'kube-proxy', 'pods'],
      hides: ['coredns'],
      starts: [withoutDeployment('shop'), asSpecified(shopService)],
      essentialAction: 'kubectl expose',
      tasks: [
        {
          id: 'create',
          ...deploymentTask(
            'shop',
            'nginx',
            3,
            'Create a Deployment `shop` with three nginx replicas.',
          ),
        },
        {
          id: 'expose',
          ...shown('Put a Service in front of it', 'kubectl expose deployment shop --port=80', 2),
          hint: 'The Service gets the Deployment’s name and selector.',
          marks: [],
          check: service('shop', { selects: 'shop-', port: 80 }),
        },
        {
          id: 'cluster-ip',
          text: 'Look up the Service’s cluster IP.',
          hint: 'List the Services.',
          command: 'kubectl get service shop',
          prints: 'ClusterIP',
          marks: ['CLUSTER-IP'],
          check: look('services/shop', facts.clusterIp),
          isOptional: true,
        },
        {
          id: 'curl',
          text: 'It only works inside the cluster, so `curl` it from `worker-1`.',
          hint: 'Put `ssh worker-1` in front of the `curl`.',
          ...curlFrom('worker-1'),
          ...WELCOME,
          marks: ['<title>Welcome to nginx!</title>'],
          isKeyMoment: true,
          check: reachesShop('worker-1', STARTING),
        },
      ],
      done: 'the Service has a cluster IP, and a pod responded.',
    },
    {
      id: 'rules',
      title: 'Find the iptables rules',
      isDiagramSpoiler: true,
      view: 'network',
      inside: 'rules',
      keyView: 'rules',
      highlight: ['worker-1'],
      focus: ['kube-apiserver', 'kube-proxy', 'pods'],
      hides: ['coredns'],
      starts: shop,
      essentialAction: 'iptables-save',
      tasks: [
        {
          id: 'addresses',
          ...shown('Look for it among the node’s addresses', 'ssh worker-1 ip -brief address'),
          hint: 'Cluster IPs here are in `10.96.0.0/12`.',
          prints: 'eth0',
          marks: [],
          check: nodeAddresses,
          isOptional: true,
        },
        {
          id: 'iptables',
          ...shown(
            'Look in its firewall rules instead',
            'ssh worker-1 iptables-save -t nat | grep shop',
          ),
          isSpoiler: true,
          hint: 'The name after `-A` is the chain that a rule belongs to.',
          prints: 'KUBE-SVC-',
          marks: ['KUBE-SERVICES', '--mode random', 'DNAT --to-destination'],
          isKeyMoment: true,
          check: shopRules,
        },
        {
          id: 'endpoints',
          text: 'List the EndpointSlices, and compare them with the rules’ destinations.',
          isSpoiler: true,
          hint: 'Use `kubectl get endpointslices`. Their names end in a random suffix.',
          command: 'kubectl get endpointslices',
          prints: 'shop-',
          marks: ['ENDPOINTS'],
          check: look('endpointslices/shop-*', endpoints),
        },
      ],
      done: 'the cluster IP exists as rules, with one chain per endpoint.',
    },
    {
      id: 'frozen',
      title: 'Freeze kube-proxy on worker-1',
      view: 'rules',
      highlight: ['worker-1/kube-proxy'],
      focus: ['kube-apiserver', 'kube-proxy', 'pods'],
      isDiagramSpoiler: true,
      starts: [...shop, caughtUp],
      essentialAction: '-STOP',
      repeats: {
        lab: 'essentials-worker-nodes',
        step: 'kube-proxy',
        whatIsNew: 'using the cluster IP',
      },
      tasks: [
        {
          id: 'freeze',
          ...shown('Freeze it', 'ssh worker-1 pkill -STOP kube-proxy'),
          hint: '`pkill` sends a signal to processes by name.',
          marks: [],
          check: component('kube-proxy', 'frozen', 'worker-1'),
        },
        {
          id: 'curl',
          text: 'Curl the Service from that node again.',
          hint: 'The up arrow brings back earlier commands.',
          ...curlFrom('worker-1'),
          ...WELCOME,
          marks: ['<title>Welcome to nginx!</title>'],
          isKeyMoment: true,
          check: reachesShop(
            'worker-1',
            'Its rules were already out of date. Resume kube-proxy, give it a few seconds, and ' +
              'freeze it again.',
          ),
        },
      ],
      done: 'kube-proxy is frozen, and the Service still responds.',
    },
    {
      id: 'stale',
      title: 'Replace the pods',
      view: 'network',
      inside: 'rules',
      highlight: ['Service/shop'],
      focus: ['kube-apiserver', 'kube-proxy', 'pods'],
      hides: ['coredns'],
      starts: [...shop, asleep],
      essentialAction: 'kubectl delete',
      tasks: [
        {
          id: 'delete',
          text: 'Delete all the `shop` pods, so that they’re replaced.',
          hint: '`-l app=shop` selects them.',
          ...typed('kubectl delete pods -l app=shop', 10),
          check: replaced('pods/shop-*'),
        },
        {
          id: 'healthy-node',
          text: 'Curl the Service from `worker-2`.',
          hint: 'Change the node after `ssh`.',
          ...curlFrom('worker-2'),
          ...WELCOME,
          marks: ['<title>Welcome to nginx!</title>'],
          check: reachesShop('worker-2', STARTING),
        },
        {
          id: 'frozen-node',
          text: 'Curl it from `worker-1`.',
          hint: 'If it hangs, press Ctrl+C, or set a timeout with `-m 2`.',
          ...curlFrom('worker-1'),
          fails: 'curl:',
          marks: ['Connection timed out'],
          isKeyMoment: true,
          check: request({
            from: 'worker-1',
            to: toService('shop'),
            outcome: 'fails',
            otherwise:
              'That reached a pod that’s still there. Delete all the `shop` pods, and try again.',
          }),
        },
      ],
      done: 'one worker reaches the new pods, and the other still has rules for the old ones.',
    },
    {
      id: 'awake',
      title: 'Resume kube-proxy',
      view: 'rules',
      highlight: ['worker-1/kube-proxy'],
      focus: ['kube-apiserver', 'kube-proxy', 'pods'],
      keyView: 'network',
      starts: [...shop, asleep],
      essentialAction: '-CONT',
      tasks: [
        {
          id: 'resume',
          text: 'Resume kube-proxy on `worker-1`.',
          hint: 'Use `pkill` again, with the other signal.',
          ...typed('ssh worker-1 pkill -CONT kube-proxy', 5),
          marks: [],
          isKeyMoment: true,
          check: component('kube-proxy', 'running', 'worker-1'),
        },
        {
          id: 'curl',
          text: 'Check that the Service works from there.',
          hint: 'Repeat the `curl`.',
          ...curlFrom('worker-1'),
          ...WELCOME,
          marks: ['<title>Welcome to nginx!</title>'],
          check: reachesShop('worker-1', 'Give it a few seconds to sync, and try again.'),
        },
      ],
      done: 'kube-proxy synced its rules with the current endpoints.',
    },
    {
      id: 'node-port',
      edition: 3,
      title: 'Open a node port',
      view: 'network',
      inside: 'rules',
      highlight: ['cp-1'],
      focus: ['kube-apiserver', 'kube-proxy', 'pods'],
      hides: ['coredns'],
      starts: [...shop, withoutPublic],
      essentialAction: 'kubectl expose',
      tasks: [
        {
          id: 'expose',
          ...shown(
            'Add a second Service',
            'kubectl expose deployment shop --name=public --type=NodePort --port=80',
            2,
          ),
          hint: 'Two Services can select the same pods.',
          check: service('public', { selects: 'shop-', port: 80, type: 'NodePort' }),
        },
        {
          id: 'port',
          text: 'Find its node port.',
          hint: 'List the Services. It’s the number after the colon in `PORT(S)`.',
          command: 'kubectl get service public',
          prints: 'NodePort',
          marks: ['NodePort', 'PORT(S)'],
          check: look('services/public', facts.nodePort),
          isOptional: true,
        },
        {
          id: 'curl',
          text: 'From your workstation, curl that port on `cp-1`.',
          hint: 'The URL is `cp-1:PORT`, with no `ssh`.',
          command: `curl -sS cp-1:${NODE_PORT}`,
          ...WELCOME,
          marks: ['<title>Welcome to nginx!</title>'],
          isKeyMoment: true,
          check: request({ from: 'workstation', to: toNodePort('public', 'cp-1') }),
        },
      ],
      done: 'every node forwards the node port, whether or not it runs one of the pods.',
    },
    {
      id: 'your-turn',
      edition: 2,
      title: 'Send a quarter of the traffic to a canary',
      isUnguided: true,
      view: 'network',
      highlight: ['Service/shop'],
      starts: [asSpecified(deployment), asSpecified(canary), ...shop],
      essentialAction: 'kubectl run',
      tasks: [
        {
          id: 'canary',
          text:
            'Make `shop` send one connection in four to `nginx:1.28`, and the rest to the ' +
            'current image.',
          hint:
            'How does a Service decide which pods are its endpoints, and how does it ' +
            'choose among them?',
          moreHints: [
            'Any ready pod with the right label becomes a fourth endpoint. `kubectl run` ' +
              'takes `--labels`.',
          ],
          solution: [
            'kubectl run canary --image=nginx:1.28 --labels=app=shop',
            'sleep 10; kubectl describe service shop | grep Endpoints',
          ],
          check: goal(checkCanary),
        },
      ],
      done:
        'a Service picks evenly among the ready pods that match its selector, whoever ' +
        'created them.',
    },
  ],
});

export const { words } = lab;
