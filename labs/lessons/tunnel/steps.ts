import { requests, some } from '../../observers/account/facts.ts';
import { asSpecified, deploymentSpec, keptIfWorking, serviceSpec } from '../kit/starts/specs.ts';
import { answering, ensure, keyExists } from '../kit/starts/starts.ts';
import {
  apiFails,
  briefly,
  declareLab,
  deploymentTask,
  exists,
  goal,
  manifestTask,
  replaced,
  request,
  service,
  shown,
  toHost,
  typed,
} from '../kit/tasks/index.ts';
import * as firewall from './firewall.ts';
import * as logs from './logs.ts';
import * as forward from './port-forward.ts';
import { checkFirewall } from './your-turn.ts';

const LOGS = 'kubectl logs web-1 --tail=1';
const CURL_LOCAL = 'curl http://localhost:8080/';
const FORWARD = 'kubectl port-forward service/shop 8080:80 > /dev/null &';
const rule = (action: string, rest: string): string =>
  `ssh worker-1 iptables ${action} INPUT -p tcp --dport 10250 ${rest}`;

const deployment = deploymentSpec('shop', 'nginx', 3);
const shopService = serviceSpec('shop', 80);
const forwarding = [
  keptIfWorking(deployment),
  asSpecified(shopService),
  keyExists(deployment.key, 'kubectl create deployment shop --image=nginx --replicas=3; sleep 5'),
  keyExists(shopService.key, 'kubectl expose deployment shop --port=80; sleep 2'),
  ensure(forward.isForwarding, `${FORWARD} sleep 2; curl -sI localhost:8080`),
];

export const lab = declareLab({
  id: 'tunnel',
  title: 'Follow logs and port-forward to a pod',
  summary:
    'Read a pod’s log, block the kubelet’s port, forward a local port and stop the API ' +
    'server to see what each command depends on.',
  minutes: 45,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  tabs: ['requests'],
  steps: [
    {
      id: 'fetch',
      title: 'Read a pod’s log',
      highlight: ['Pod/web-1'],
      focus: ['kube-apiserver', 'kubelet', 'containerd', 'pods'],
      starts: [answering],
      essentialAction: 'curl',
      tasks: [
        {
          id: 'request',
          ...shown('Send it a request', 'curl http://worker-1/'),
          hint: 'This pod listens on its node’s own address.',
          check: request({ to: toHost('worker-1', 80) }),
        },
        {
          id: 'log',
          text: 'Find that request in the pod’s log.',
          hint: 'Use `kubectl logs`. `--tail=1` prints only the last line.',
          command: LOGS,
          prints: 'GET /',
          marks: ['10.0.0.5'],
          check: logs.requestLogged,
        },
        {
          id: 'file',
          text: 'On the node, look for the pod under `/var/log/pods`.',
          hint: 'Run `ls` there, with `ssh`.',
          command: 'ssh worker-1 ls /var/log/pods',
          prints: 'web-1',
          marks: ['default_web-1'],
          isKeyMoment: true,
          check: logs.logDirectory,
        },
      ],
      done: 'the log is a file on the pod’s node.',
    },
    {
      id: 'path',
      edition: 3,
      title: 'Follow the request',
      isDiagramSpoiler: true,
      highlight: ['Pod/web-1'],
      focus: ['kube-apiserver', 'kubelet', 'tunnel', 'pods'],
      starts: [answering],
      essentialAction: '-v=6',
      tasks: [
        {
          id: 'url',
          ...shown('See where it goes', `${LOGS} -v=6 2>&1 | grep -o 'url=.*'`),
          hint: '`grep` keeps only the URLs.',
          prints: '/pods/web-1/log',
          marks: ['https://lb:6443', '/log'],
          isKeyMoment: true,
          check: logs.logUrl,
        },
        {
          id: 'exec',
          text: 'Run `date` inside the pod.',
          hint: 'Use `kubectl exec`, with the command after `--`.',
          command: 'kubectl exec web-1 -- date',
          prints: 'UTC',
          check: logs.dateInPod,
        },
      ],
      done: 'the API server relayed both commands to the kubelet.',
    },
    {
      id: 'closed',
      title: 'Block the kubelet’s port',
      highlight: ['worker-1/kubelet'],
      focus: ['kube-apiserver', 'kubelet', 'tunnel', 'pods'],
      starts: [answering],
      essentialAction: '-A INPUT',
      asserts: [
        some('closedPort', { port: 10250 }),
        some('action', { subresource: 'log', status: 500 }),
      ],
      tasks: [
        {
          id: 'block',
          ...shown('Block the port', rule('-A', '-j DROP')),
          hint: '`-A` appends a rule for incoming packets.',
          marks: [],
          check: firewall.blocked,
        },
        {
          id: 'logs',
          text: 'Try to read the log again. Give it half a minute.',
          hint: 'Wait for the error, which names an address.',
          command: LOGS,
          fails: 'i/o timeout',
          marks: ['10.0.0.31:10250: i/o timeout'],
          check: logs.timesOut,
        },
        {
          id: 'status',
          text: 'Once it’s been blocked for a minute, check the node’s status.',
          hint: 'List the nodes.',
          command: 'kubectl get nodes',
          solution: ['sleep 30', 'kubectl get nodes'],
          prints: 'worker-1',
          waitSeconds: 30,
          marks: ['worker-1   Ready'],
          isKeyMoment: true,
          check: firewall.statusAfterGrace,
        },
        {
          id: 'unblock',
          text: 'Remove the rule, with `-D` in place of `-A`.',
          hint: 'The rest of the command stays the same.',
          command: rule('-D', '-j DROP'),
          check: firewall.unblocked,
        },
      ],
      done: 'the node stayed `Ready` while `kubectl logs` timed out.',
    },
    {
      id: 'forward',
      title: 'Forward a local port',
      highlight: ['kube-apiserver', 'kubelet'],
      focus: ['kube-apiserver', 'kubelet', 'tunnel', 'pods'],
      starts: [deployment, shopService].map(asSpecified),
      essentialAction: 'port-forward',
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
          text: 'Put a Service in front of it, on port 80.',
          hint: 'Use `kubectl expose deployment`, with `--port`.',
          ...typed('kubectl expose deployment shop --port=80', 2),
          check: service('shop', { selects: 'shop-', port: 80 }),
        },
        {
          id: 'forward',
          ...shown('Forward a port in the background', FORWARD, 2),
          hint: '8080 is the port on your workstation, and 80 is the Service’s.',
          marks: [],
          check: forward.started,
        },
        {
          id: 'curl',
          text: 'Fetch the shop’s page from your own workstation.',
          hint: 'Curl port 8080 of `localhost`.',
          command: CURL_LOCAL,
          prints: 'Welcome to nginx!',
          marks: ['<title>Welcome to nginx!</title>'],
          isKeyMoment: true,
          check: forward.answers(1),
        },
      ],
      done: 'a port on your workstation reaches the shop.',
    },
    {
      id: 'one-pod',
      edition: 3,
      title: 'See which pods answer',
      view: 'network',
      highlight: ['Service/shop'],
      focus: ['kube-apiserver', 'kubelet', 'tunnel', 'pods'],
      keyView: 'architecture',
      starts: forwarding,
      needs: [exists('deployments/shop'), forward.running],
      essentialAction: 'curl -s',
      tasks: [
        {
          id: 'requests',
          ...shown(
            'Send six requests',
            'for i in $(seq 6); do curl -sS -o /dev/null localhost:8080; done',
          ),
          hint: 'Each one is a new connection.',
          marks: [],
          check: forward.answers(6),
        },
        {
          id: 'logs',
          ...shown('See which pods logged them', 'kubectl logs -l app=shop --prefix | grep curl'),
          hint: '`--prefix` adds the pod’s name to each line.',
          prints: '[pod/shop-',
          marks: ['pod/shop'],
          isKeyMoment: true,
          check: forward.podsLogged,
        },
      ],
      done: 'one pod handled every request.',
    },
    {
      id: 'lost',
      title: 'Replace the pods',
      view: 'network',
      highlight: ['Service/shop'],
      focus: ['kube-apiserver', 'kubelet', 'tunnel', 'pods'],
      keyView: 'architecture',
      starts: forwarding,
      // The request that fails also ends the forward.
      needs: [exists('deployments/shop'), briefly(forward.running)],
      essentialAction: 'kubectl delete',
      tasks: [
        {
          id: 'delete',
          text: 'Delete all the `shop` pods, so that they’re replaced.',
          hint: '`-l app=shop` selects them.',
          ...typed('kubectl delete pods -l app=shop', 5),
          check: replaced('pods/shop-*'),
        },
        {
          id: 'curl',
          text: 'Try the forwarded port again.',
          hint: 'Repeat the `curl`.',
          command: CURL_LOCAL,
          fails: 'Empty reply from server',
          marks: ['lost connection to pod', 'Empty reply from server'],
          isKeyMoment: true,
          check: forward.isLost,
        },
      ],
      done: 'the Service has new pods, but your forward was tied to an old one.',
    },
    {
      id: 'without',
      title: 'Stop the API server',
      highlight: ['kube-apiserver'],
      focus: ['kube-apiserver', 'kubelet', 'tunnel', 'pods'],
      starts: [answering],
      essentialAction: 'manifests/kube-apiserver.yaml',
      asserts: [
        some('component', { name: 'kube-apiserver', status: 'stopped' }),
        requests('api', 'fails'),
      ],
      tasks: [
        {
          id: 'stop',
          ...manifestTask(
            'stop',
            'kube-apiserver',
            'Stop `kube-apiserver`, by moving its manifest on `cp-1`.',
          ),
        },
        {
          id: 'logs',
          text: 'Try `kubectl logs` for `web-1`.',
          hint: 'It’s meant to fail.',
          command: LOGS,
          fails: 'EOF',
          marks: ['Unable to connect to the server'],
          check: apiFails({ command: [/kubectl logs .*\bweb-1\b/, 'Try `kubectl logs web-1`.'] }),
        },
        {
          id: 'on-node',
          text: 'Read that log some other way.',
          hint: 'It’s on `worker-1`. Use `crictl ps` and `crictl logs` there, or read the file.',
          command: "ssh worker-1 'tail -n 1 /var/log/pods/default_web-1_*/nginx/*.log'",
          prints: 'stdout',
          marks: ['GET / HTTP/1.1'],
          isKeyMoment: true,
          check: logs.logOnNode,
        },
        {
          id: 'start',
          ...manifestTask('start', 'kube-apiserver', 'Start the API server again.'),
        },
      ],
      done: '`kubectl logs` failed, but the log was still on the node.',
    },
    {
      id: 'your-turn',
      edition: 2,
      title: 'Lock down the kubelet’s port',
      isUnguided: true,
      highlight: ['worker-1/kubelet'],
      essentialAction: 'DROP',
      tasks: [
        {
          id: 'firewall',
          text:
            'Close port 10250 to every host that doesn’t need it. `kubectl logs`, the web ' +
            'server and `ssh` must still work.',
          hint:
            'Run `kubectl logs web-1` and follow it in the Requests tab. Which host connects ' +
            'to the kubelet?',
          moreHints: [
            'It’s the API server on `cp-1`, and `kubectl get nodes -o wide` shows its IP. ' +
              'Accept that source before you drop the rest.',
          ],
          solution: [rule('-A', '-s 10.0.0.21 -j ACCEPT'), rule('-A', '-j DROP'), LOGS],
          check: goal(checkFirewall),
        },
      ],
      done:
        'only the API server’s host can reach the kubelet, and that’s all `kubectl ' +
        'logs` needs.',
    },
  ],
});

export const { words } = lab;
