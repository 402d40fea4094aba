import { none, some } from '../../observers/account/facts.ts';
import { asSpecified } from '../kit/starts/specs.ts';
import {
  advising,
  briefly,
  condition,
  declareLab,
  deploymentTask,
  exists,
  goal,
  partition,
  reconnected,
  service,
  shown,
  typed,
} from '../kit/tasks/index.ts';
import * as dns from './dns.ts';
import * as network from './pod-network.ts';
import {
  ADD_LOG,
  asleep,
  billing,
  deployment,
  logging,
  onBothWorkers,
  shop,
  shopService,
  tools,
  TOOLS_NODE,
} from './starts.ts';
import { checkShortName } from './your-turn.ts';

const FETCH_SHOP = 'kubectl exec tools -- wget -qO- http://shop/';
const COREDNS = '-n kube-system -l k8s-app=kube-dns';
const REMOTE_POD_IP =
  `$(kubectl get pods -l app=shop -o wide | grep shop | grep -v ${TOOLS_NODE} | ` +
  "awk '{print $6; exit}')";
const renameConfig = (from: string, to: string): string =>
  `ssh worker-1 'cd /etc/cni/net.d; mv ${from} ${to}'`;
const CONFIG = '10-containerd-net.conflist';

const hasTools = exists('pods/tools');
const hasShop = exists('services/shop');

const FETCH_FROM_BILLING = 'kubectl exec -n billing client -- wget -qO- http://shop/';

export const lab = declareLab({
  id: 'names',
  title: 'Break cluster DNS and the pod network',
  summary:
    'Resolve a Service by name, read the CoreDNS query log, then freeze kube-proxy and ' +
    'remove the CNI configuration on a node.',
  minutes: 45,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [
    {
      id: 'name',
      title: 'Reach a Service by name',
      view: 'network',
      highlight: ['Service/shop', 'Service/kube-dns'],
      focus: ['kube-apiserver', 'kube-proxy', 'pods'],
      starts: [deployment, shopService, tools].map(asSpecified),
      essentialAction: 'kubectl expose',
      tasks: [
        {
          id: 'create',
          ...deploymentTask(
            'shop',
            'nginx',
            2,
            'Create a Deployment `shop` with two nginx replicas.',
          ),
        },
        {
          id: 'expose',
          text: 'Put a Service in front of it, on port 80.',
          hint: 'Use `kubectl expose deployment`, with `--port`.',
          command: 'kubectl expose deployment shop --port=80',
          marks: [],
          check: service('shop', { selects: 'shop-', port: 80 }),
        },
        {
          id: 'client',
          ...shown('Start a client pod', 'kubectl run tools --image=busybox -- sleep infinity', 8),
          hint: '`sleep` keeps it running, and BusyBox has basic network tools.',
          check: dns.clientPod,
          isOptional: true,
        },
        {
          id: 'fetch',
          ...shown('Fetch the page from there', FETCH_SHOP),
          hint: '`kubectl exec` runs a command in a pod.',
          prints: 'Welcome to nginx!',
          marks: ['<title>Welcome to nginx!</title>'],
          isKeyMoment: true,
          check: dns.reachesShop('That failed. The pods may still be starting, so try again.'),
        },
      ],
      done: 'the pod reached the Service by name.',
    },
    {
      id: 'outside',
      title: 'Query CoreDNS from a node',
      view: 'network',
      highlight: ['Service/kube-dns'],
      focus: ['kube-apiserver', 'kube-proxy', 'pods'],
      starts: shop,
      essentialAction: 'nslookup',
      tasks: [
        {
          id: 'curl',
          text: 'Curl the same URL on the node `worker-1`.',
          hint: 'Put `ssh worker-1` in front of the `curl`.',
          command: 'ssh worker-1 curl http://shop/',
          fails: 'Could not resolve host',
          marks: ['Could not resolve host: shop'],
          check: dns.failsOnNode,
          isOptional: true,
        },
        {
          id: 'server',
          text: 'Find out which DNS server the pod `tools` uses.',
          hint: 'Run `cat /etc/resolv.conf` in the pod.',
          command: 'kubectl exec tools -- cat /etc/resolv.conf',
          prints: 'nameserver 10.96.0.10',
          marks: ['nameserver 10.96.0.10'],
          check: dns.nameServer,
          isOptional: true,
        },
        {
          id: 'lookup',
          ...shown(
            'Ask that server from the node',
            'ssh worker-1 nslookup shop.default.svc.cluster.local 10.96.0.10',
          ),
          isSpoiler: true,
          hint: '`nslookup NAME SERVER` queries a specific DNS server.',
          prints: 'Address: 10.',
          marks: ['shop.default.svc.cluster.local'],
          isKeyMoment: true,
          check: dns.lookupOnNode,
        },
      ],
      done: 'a node can query CoreDNS too, if it names the server.',
    },
    {
      id: 'query-log',
      edition: 3,
      title: 'Turn on the query log',
      view: 'network',
      highlight: ['Service/kube-dns'],
      focus: ['kube-apiserver', 'kube-proxy', 'pods'],
      essentialAction: 'configmap coredns',
      tasks: [
        {
          id: 'edit',
          text: 'Add a line with `log` under `errors`, with `kubectl edit configmap`.',
          hint: 'Name the ConfigMap and its namespace, and indent the new line like its neighbors.',
          command: ADD_LOG,
          marks: ['configmap/coredns'],
          check: dns.logTurnedOn,
        },
        {
          id: 'restart',
          text: 'Restart the Deployment `coredns`, so that it reads the change now.',
          hint: 'Use `kubectl rollout restart`, in `kube-system`.',
          ...typed('kubectl rollout restart deployment coredns -n kube-system', 20),
          marks: ['restarted'],
          isKeyMoment: true,
          check: dns.coreDnsReplaced,
        },
      ],
      done: 'every query is logged from now on.',
    },
    {
      id: 'questions',
      title: 'Read the DNS query log',
      view: 'network',
      highlight: ['Service/kube-dns'],
      focus: ['kube-apiserver', 'kube-proxy', 'pods'],
      starts: [...shop, logging],
      needs: [hasTools, condition('the CoreDNS query log turned on', dns.isLogging)],
      essentialAction: 'wget',
      tasks: [
        {
          id: 'fetch',
          text: 'Fetch `http://example.com/` from `tools`.',
          hint: 'Use `wget` again. It can’t connect, but it looks up the name first.',
          command: 'kubectl exec tools -- wget -qO- http://example.com/',
          fails: "can't connect to remote host",
          check: dns.fetchesExample,
        },
        {
          id: 'log',
          ...shown('Count the names in the log', `kubectl logs ${COREDNS} | grep example`),
          hint: 'Each line has a record type, a name and, later, a response code.',
          prints: 'NXDOMAIN',
          marks: [
            'example.com.default.svc.cluster.local.',
            'example.com.svc.cluster.local.',
            'example.com.cluster.local.',
            'example.com.',
          ],
          isKeyMoment: true,
          check: dns.queriesLogged,
        },
      ],
      done: 'the log shows how many queries one lookup takes.',
    },
    {
      id: 'stale',
      title: 'Replace CoreDNS while kube-proxy is frozen',
      view: 'network',
      inside: 'rules',
      highlight: ['Service/kube-dns'],
      focus: ['kube-apiserver', 'kube-proxy', 'pods'],
      starts: shop,
      breaks: /kube-proxy/,
      essentialAction: 'kubectl delete',
      tasks: [
        {
          id: 'freeze',
          text: 'Look up which node runs `tools`, and freeze kube-proxy there.',
          hint: '`kubectl get pods -o wide` shows the node. Run `pkill -STOP kube-proxy` there.',
          command: `ssh ${TOOLS_NODE} pkill -STOP kube-proxy`,
          check: advising(dns.findOtherFrozen, dns.toolsFrozen),
        },
        {
          id: 'replace',
          ...shown('Replace the CoreDNS pods', `kubectl delete pods ${COREDNS}`, 15),
          hint: 'Their Deployment creates new ones.',
          check: dns.coreDnsReplaced,
        },
        {
          id: 'fetch',
          text: 'Fetch `http://shop/` from `tools` again.',
          hint: 'Give it ten seconds.',
          command: FETCH_SHOP,
          fails: "bad address 'shop'",
          marks: ["bad address 'shop'"],
          isKeyMoment: true,
          check: dns.failsToResolve,
        },
      ],
      done: 'the new CoreDNS pods are running, but this node’s rules point at the old ones.',
    },
    {
      id: 'awake',
      title: 'Resume kube-proxy',
      view: 'network',
      inside: 'rules',
      highlight: ['kube-proxy', 'Service/kube-dns'],
      focus: ['kube-apiserver', 'kube-proxy', 'pods'],
      starts: [...shop, asleep],
      needs: [hasTools, hasShop, dns.toolsFrozen],
      breaks: /kube-proxy/,
      essentialAction: '-CONT',
      tasks: [
        {
          id: 'resume',
          text: 'Fix the cause.',
          hint: 'Resume kube-proxy with the signal `CONT`.',
          ...typed(`ssh ${TOOLS_NODE} pkill -CONT kube-proxy`, 5),
          marks: [],
          check: dns.toolsResumed,
        },
        {
          id: 'fetch',
          text: 'Check that `tools` reaches the shop by name.',
          hint: 'Repeat the request.',
          command: FETCH_SHOP,
          prints: 'Welcome to nginx!',
          marks: ['<title>Welcome to nginx!</title>'],
          isKeyMoment: true,
          check: dns.reachesShop('Give it a few seconds to sync, and try again.'),
        },
      ],
      done: 'kube-proxy synced its rules, and DNS works again.',
    },
    {
      id: 'partition',
      edition: 3,
      title: 'Partition the workers',
      highlight: ['worker-1', 'worker-2'],
      focus: ['kube-apiserver', 'kubelet', 'pods'],
      starts: [...shop, onBothWorkers],
      needs: [hasTools, network.shopSpread],
      essentialAction: 'cut',
      asserts: [
        some('faultyLink', { state: 'cut' }),
        none('node', { isReady: false }),
        some('appRequest', { result: 'failed' }),
      ],
      tasks: [
        {
          id: 'partition',
          text: 'Partition `worker-1` from `worker-2`.',
          hint: 'Select `worker-1` in the diagram. “Partition from worker-2” is at the end of All actions.',
          select: 'worker-1',
          solution: [{ kind: 'cut', from: 'worker-1', to: 'worker-2' }],
          check: partition('worker-1', ['worker-2']),
        },
        {
          id: 'request',
          text: 'From `tools`, `wget -T 3` the `shop` pod on the other worker, by its IP.',
          hint: '`kubectl get pods -o wide` shows each pod’s IP and node. `-T 3` sets a timeout.',
          command: `kubectl exec tools -- wget -T 3 -qO- ${REMOTE_POD_IP}`,
          fails: 'timed out',
          marks: ['download timed out'],
          check: network.losesRemotePod,
        },
        {
          id: 'nodes',
          text: 'Give Kubernetes a minute to notice, then check the nodes.',
          hint: 'A node is marked `NotReady` after 50 seconds without a heartbeat.',
          command: 'kubectl get nodes',
          solution: ['sleep 60', 'kubectl get nodes'],
          prints: 'Ready',
          waitSeconds: 60,
          marks: ['worker-1   Ready', 'worker-2   Ready'],
          isKeyMoment: true,
          check: network.nodesAfterGrace,
        },
        {
          id: 'reconnect',
          text: 'Reconnect the workers.',
          hint: 'Select `worker-1` again, then choose “Reconnect to worker-2”.',
          select: 'worker-1',
          solution: [{ kind: 'mend', from: 'worker-1', to: 'worker-2' }],
          check: reconnected,
        },
      ],
      done: 'pods couldn’t reach each other, and every node stayed `Ready`.',
    },
    {
      id: 'plugin',
      title: 'Remove the CNI configuration',
      keyView: 'network',
      highlight: ['worker-1'],
      focus: ['kube-apiserver', 'kubelet', 'containerd', 'pods'],
      starts: [...shop, onBothWorkers],
      // The node's pods are evicted after five minutes, which mustn't restart the step.
      needs: [briefly(hasTools), network.shopSpread],
      essentialAction: 'conflist off',
      asserts: [some('node', { hasLostPodNetwork: true, isReady: false })],
      tasks: [
        {
          id: 'rename',
          ...shown('Rename the file', renameConfig(CONFIG, 'off'), 15),
          hint: 'The runtime ignores a file without the right extension.',
          check: network.configRemoved,
        },
        {
          id: 'request',
          text: 'From `tools`, send the `shop` pod on `worker-1` a request, by its IP.',
          hint: '`kubectl get pods -o wide` shows it.',
          command:
            'kubectl exec tools -- wget -qO- $(kubectl get pods -o wide | awk ' +
            "'/shop.*worker-1/ {print $6; exit}')",
          prints: 'Welcome to nginx!',
          marks: ['<title>Welcome to nginx!</title>'],
          check: network.reachesPodOnNode,
        },
        {
          id: 'condition',
          text: 'Find out from the node’s conditions what its kubelet reports.',
          hint: 'Describe the node, and read the message of `Ready`. It takes up to 15 seconds.',
          command: "kubectl describe node worker-1 | grep -o 'Network plugin.*'",
          prints: 'cni plugin not initialized',
          marks: ['cni plugin not initialized'],
          isKeyMoment: true,
          check: network.kubeletReport,
        },
        {
          id: 'restore',
          text: 'Give the file its name back.',
          hint: 'Swap the two names in the first command.',
          ...typed(renameConfig('off', CONFIG), 15),
          check: network.configRestored,
        },
      ],
      done: 'the node was `NotReady` for as long as it had no CNI configuration.',
    },
    {
      id: 'your-turn',
      edition: 2,
      title: 'Reach the shop from another namespace',
      isUnguided: true,
      view: 'network',
      highlight: ['Service/shop'],
      starts: [...shop, ...billing],
      needs: [exists('deployments/shop'), exists('services/shop')],
      essentialAction: 'create service',
      tasks: [
        {
          id: 'client',
          ...shown(
            'Set up their pod',
            'kubectl create namespace billing; kubectl run client -n billing --image=busybox ' +
              '-- sleep infinity',
            8,
          ),
          hint: 'It’s like `tools`, in another namespace.',
          check: exists('billing:pods/client'),
        },
        {
          id: 'alias',
          text: `Make this request reach the shop in \`default\`: \`${FETCH_FROM_BILLING}\`.`,
          hint: 'Read `/etc/resolv.conf` in `client`. Which fully qualified name does it try first?',
          moreHints: [
            'That name would exist if `billing` had a Service called `shop`. One Service ' +
              'type is only a DNS alias.',
          ],
          solution: [
            'kubectl create service externalname shop -n billing --external-name ' +
              'shop.default.svc.cluster.local',
            `sleep 30; ${FETCH_FROM_BILLING}`,
          ],
          check: goal(checkShortName),
        },
      ],
      done: 'for the client, `shop` now resolves to the Service in `default`.',
    },
  ],
});

export const { words } = lab;
