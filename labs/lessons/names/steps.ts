import { checklistStep, typed } from '../kit/checklists/steps.ts';
import { deploymentTask, shown } from '../kit/checklists/task-text.ts';
import type { LessonText } from '../kit/definition/steps.ts';

const FETCH_SHOP = 'kubectl exec tools -- wget -qO- http://shop/';
const FETCH_FROM_BILLING = 'kubectl exec -n billing client -- wget -qO- http://shop/';
const COREDNS = '-n kube-system -l k8s-app=kube-dns';
const TOOLS_NODE = "$(kubectl get pod tools -o jsonpath='{.spec.nodeName}')";
const ADD_LOG =
  'kubectl get configmap coredns -n kube-system -o yaml | ' +
  String.raw`sed 's/^\( *\)errors$/&\n\1log/' | kubectl apply -f -`;
const REMOTE_POD_IP =
  `$(kubectl get pods -l app=shop -o wide | grep shop | grep -v ${TOOLS_NODE} | ` +
  "awk '{print $6; exit}')";
const renameConfig = (from: string, to: string): string =>
  `ssh worker-1 'cd /etc/cni/net.d; mv ${from} ${to}'`;
const CONFIG = '10-containerd-net.conflist';

export const words: LessonText = {
  id: 'names',
  title: 'Break cluster DNS and the pod network',
  summary:
    'Resolve a Service by name, read the CoreDNS query log, then freeze kube-proxy and ' +
    'remove the CNI configuration on a node.',
  minutes: 45,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [
    checklistStep({
      id: 'name',
      title: 'Reach a Service by name',
      view: 'network',
      highlight: ['Service/shop'],
      tasks: [
        deploymentTask(
          'Create a Deployment `shop` with two nginx replicas.',
          'shop --image=nginx --replicas=2',
        ),
        {
          text: 'Put a Service in front of it, on port 80.',
          hint: 'Use `kubectl expose deployment`, with `--port`.',
          command: 'kubectl expose deployment shop --port=80',
        },
        {
          ...shown('Start a client pod', 'kubectl run tools --image=busybox -- sleep infinity', 8),
          hint: '`sleep` keeps it running, and BusyBox has basic network tools.',
        },
        {
          ...shown('Fetch the page from there', FETCH_SHOP),
          hint: '`kubectl exec` runs a command in a pod.',
          prints: 'Welcome to nginx!',
        },
      ],
      done: 'the pod reached the Service by name.',
    }),
    checklistStep({
      id: 'outside',
      title: 'Query CoreDNS from a node',
      view: 'network',
      highlight: ['Service/kube-dns'],
      tasks: [
        {
          text: 'Curl the same URL on the node `worker-1`.',
          hint: 'Put `ssh worker-1` in front of the `curl`.',
          command: 'ssh worker-1 curl http://shop/',
          fails: 'Could not resolve host',
        },
        {
          text: 'Find out which DNS server the pod `tools` uses.',
          hint: 'Run `cat /etc/resolv.conf` in the pod.',
          command: 'kubectl exec tools -- cat /etc/resolv.conf',
          prints: 'nameserver 10.96.0.10',
        },
        {
          ...shown(
            'Ask that server from the node',
            'ssh worker-1 nslookup shop.default.svc.cluster.local 10.96.0.10',
          ),
          isSpoiler: true,
          hint: '`nslookup NAME SERVER` queries a specific DNS server.',
          prints: 'Address: 10.',
        },
      ],
      done: 'a node can query CoreDNS too, if it names the server.',
    }),
    checklistStep({
      id: 'query-log',
      edition: 3,
      title: 'Turn on the query log',
      view: 'network',
      highlight: ['Service/kube-dns'],
      tasks: [
        {
          text: 'Add a line with `log` under `errors`, with `kubectl edit configmap`.',
          hint: 'Name the ConfigMap and its namespace, and indent the new line like its neighbors.',
          command: ADD_LOG,
        },
        {
          text: 'Restart the Deployment `coredns`, so that it reads the change now.',
          hint: 'Use `kubectl rollout restart`, in `kube-system`.',
          ...typed('kubectl rollout restart deployment coredns -n kube-system', 20),
        },
      ],
      done: 'every query is logged from now on.',
    }),
    checklistStep({
      id: 'questions',
      title: 'Read the DNS query log',
      view: 'network',
      highlight: ['Service/kube-dns'],
      tasks: [
        {
          text: 'Fetch `http://example.com/` from `tools`.',
          hint: 'Use `wget` again. It can’t connect, but it looks up the name first.',
          command: 'kubectl exec tools -- wget -qO- http://example.com/',
          fails: "can't connect to remote host",
        },
        {
          ...shown('Count the names in the log', `kubectl logs ${COREDNS} | grep example`),
          hint: 'Each line has a record type, a name and, later, a response code.',
          prints: 'NXDOMAIN',
        },
      ],
      done: 'the log shows how many queries one lookup takes.',
    }),
    checklistStep({
      id: 'stale',
      title: 'Replace CoreDNS while kube-proxy is frozen',
      view: 'network',
      inside: 'rules',
      highlight: ['Service/kube-dns'],
      tasks: [
        {
          text: 'Freeze kube-proxy on the node that runs `tools`.',
          hint: '`kubectl get pods -o wide` shows the node. Run `pkill -STOP kube-proxy` there.',
          command: `ssh ${TOOLS_NODE} pkill -STOP kube-proxy`,
        },
        {
          ...shown('Replace the CoreDNS pods', `kubectl delete pods ${COREDNS}`, 15),
          hint: 'Their Deployment creates new ones.',
        },
        {
          text: 'Fetch `http://shop/` from `tools` again.',
          hint: 'Give it ten seconds.',
          command: FETCH_SHOP,
          fails: "bad address 'shop'",
        },
      ],
      done: 'the new CoreDNS pods are running, but this node’s rules point at the old ones.',
    }),
    checklistStep({
      id: 'awake',
      title: 'Resume kube-proxy',
      view: 'network',
      inside: 'rules',
      highlight: ['kube-proxy'],
      tasks: [
        {
          text: 'Fix the cause.',
          hint: 'Resume kube-proxy with the signal `CONT`.',
          ...typed(`ssh ${TOOLS_NODE} pkill -CONT kube-proxy`, 5),
        },
        {
          text: 'Check that `tools` reaches the shop by name.',
          hint: 'Repeat the request.',
          command: FETCH_SHOP,
          prints: 'Welcome to nginx!',
        },
      ],
      done: 'kube-proxy synced its rules, and DNS works again.',
    }),
    checklistStep({
      id: 'partition',
      edition: 3,
      title: 'Partition the workers',
      highlight: ['worker-1', 'worker-2'],
      tasks: [
        {
          text:
            'Select `worker-1` in the diagram. Under All actions, partition it ' +
            'from `worker-2`.',
          hint: '“Partition from worker-2” is at the end of that list.',
          select: 'worker-1',
          solution: [{ kind: 'cut', from: 'worker-1', to: 'worker-2' }],
        },
        {
          text: 'From `tools`, `wget -T 3` the `shop` pod on the other worker, by its IP.',
          hint: '`kubectl get pods -o wide` shows each pod’s IP and node. `-T 3` sets a timeout.',
          command: `kubectl exec tools -- wget -T 3 -qO- ${REMOTE_POD_IP}`,
          fails: 'timed out',
        },
        {
          text: 'Give Kubernetes a minute to notice, then check the nodes.',
          hint: 'A node is marked `NotReady` after 50 seconds without a heartbeat.',
          command: 'kubectl get nodes',
          solution: ['sleep 60', 'kubectl get nodes'],
          prints: 'Ready',
          waitSeconds: 60,
        },
        {
          text: 'Reconnect the workers.',
          hint: 'Select `worker-1` again, then choose “Reconnect to worker-2”.',
          select: 'worker-1',
          solution: [{ kind: 'mend', from: 'worker-1', to: 'worker-2' }],
        },
      ],
      done: 'pods couldn’t reach each other, and every node stayed `Ready`.',
    }),
    checklistStep({
      id: 'plugin',
      title: 'Remove the CNI configuration',
      highlight: ['worker-1'],
      tasks: [
        {
          ...shown('Rename the file', renameConfig(CONFIG, 'off'), 15),
          hint: 'The runtime ignores a file without the right extension.',
        },
        {
          text: 'From `tools`, send the `shop` pod on `worker-1` a request, by its IP.',
          hint: '`kubectl get pods -o wide` shows it.',
          command:
            'kubectl exec tools -- wget -qO- $(kubectl get pods -o wide | awk ' +
            "'/shop.*worker-1/ {print $6; exit}')",
          prints: 'Welcome to nginx!',
        },
        {
          text: 'Find out from the node’s conditions what its kubelet reports.',
          hint: 'Describe the node, and read the message of `Ready`. It takes up to 15 seconds.',
          command: "kubectl describe node worker-1 | grep -o 'Network plugin.*'",
          prints: 'cni plugin not initialized',
        },
        {
          text: 'Give the file its name back.',
          hint: 'Swap the two names in the first command.',
          ...typed(renameConfig('off', CONFIG), 15),
        },
      ],
      done: 'the node was `NotReady` for as long as it had no CNI configuration.',
    }),
    checklistStep({
      id: 'your-turn',
      edition: 2,
      title: 'Reach the shop from another namespace',
      isUnguided: true,
      view: 'network',
      highlight: ['Service/shop'],
      tasks: [
        {
          ...shown(
            'Set up their pod',
            'kubectl create namespace billing; kubectl run client -n billing --image=busybox ' +
              '-- sleep infinity',
            8,
          ),
          hint: 'It’s like `tools`, in another namespace.',
        },
        {
          text: `Make this request reach the shop in \`default\`: \`${FETCH_FROM_BILLING}\`.`,
          hint:
            'Read `/etc/resolv.conf` in `client`. Which fully qualified name does ' +
            'it try first?',
          moreHints: [
            'That name would exist if `billing` had a Service called `shop`. One Service ' +
              'type is only a DNS alias.',
          ],
          solution: [
            'kubectl create service externalname shop -n billing --external-name ' +
              'shop.default.svc.cluster.local',
            `sleep 30; ${FETCH_FROM_BILLING}`,
          ],
        },
      ],
      done: 'for the client, `shop` now resolves to the Service in `default`.',
    }),
  ],
};
