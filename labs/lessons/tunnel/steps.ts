import { checklistStep, typed } from '../kit/checklists/steps.ts';
import { deploymentTask, manifestTask, shown } from '../kit/checklists/task-text.ts';
import type { LessonText } from '../kit/definition/steps.ts';

const LOGS = 'kubectl logs web-1 --tail=1';
const CURL_LOCAL = 'curl http://localhost:8080/';
const rule = (action: string, rest: string): string =>
  `ssh worker-1 iptables ${action} INPUT -p tcp --dport 10250 ${rest}`;

export const words: LessonText = {
  id: 'tunnel',
  title: 'Follow logs and port-forward to a pod',
  summary:
    'Read a pod’s log, block the kubelet’s port, forward a local port and stop the API ' +
    'server to see what each command depends on.',
  minutes: 35,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [
    checklistStep({
      id: 'fetch',
      title: 'Read a pod’s log',
      highlight: ['Pod/web-1'],
      tasks: [
        {
          ...shown('Send it a request', 'curl http://worker-1/'),
          hint: 'This pod listens on its node’s own address.',
        },
        {
          text: 'Find that request in the pod’s log.',
          hint: 'Use `kubectl logs`. `--tail=1` prints only the last line.',
          command: LOGS,
          prints: 'GET /',
        },
        {
          text: 'On the node, look for the pod under `/var/log/pods`.',
          hint: 'Run `ls` there, with `ssh`.',
          command: 'ssh worker-1 ls /var/log/pods',
          prints: 'web-1',
        },
      ],
      done: 'the log is a file on the pod’s node.',
    }),
    checklistStep({
      id: 'path',
      edition: 3,
      title: 'Follow the request',
      highlight: ['Pod/web-1'],
      tasks: [
        {
          ...shown('See where it goes', `${LOGS} -v=6 2>&1 | grep -o 'url=.*'`),
          hint: '`grep` keeps only the URLs.',
          prints: '/pods/web-1/log',
        },
        {
          text: 'Run `date` inside the pod.',
          hint: 'Use `kubectl exec`, with the command after `--`.',
          command: 'kubectl exec web-1 -- date',
          prints: 'UTC',
        },
      ],
      done: 'the API server relayed both commands to the kubelet.',
    }),
    checklistStep({
      id: 'closed',
      title: 'Block the kubelet’s port',
      highlight: ['worker-1/kubelet'],
      tasks: [
        {
          ...shown('Block the port', rule('-A', '-j DROP')),
          hint: '`-A` appends a rule for incoming packets.',
        },
        {
          text: 'Try to read the log again. Give it half a minute.',
          hint: 'Wait for the error, which names an address.',
          command: LOGS,
          fails: 'i/o timeout',
        },
        {
          text: 'Once it’s been blocked for a minute, check the node’s status.',
          hint: 'List the nodes.',
          command: 'kubectl get nodes',
          solution: ['sleep 30', 'kubectl get nodes'],
          prints: 'worker-1',
          waitSeconds: 30,
        },
        {
          text: 'Remove the rule, with `-D` in place of `-A`.',
          hint: 'The rest of the command stays the same.',
          command: rule('-D', '-j DROP'),
        },
      ],
      done: 'the node stayed `Ready` while `kubectl logs` timed out.',
    }),
    checklistStep({
      id: 'forward',
      title: 'Forward a local port',
      view: 'network',
      highlight: ['Service/shop'],
      tasks: [
        deploymentTask(
          'Create a Deployment `shop` with three nginx replicas.',
          'shop --image=nginx --replicas=3',
        ),
        {
          text: 'Put a Service in front of it, on port 80.',
          hint: 'Use `kubectl expose deployment`, with `--port`.',
          ...typed('kubectl expose deployment shop --port=80', 2),
        },
        {
          ...shown(
            'Forward a port in the background',
            'kubectl port-forward service/shop 8080:80 > /dev/null &',
            2,
          ),
          hint: '8080 is the port on your workstation, and 80 is the Service’s.',
        },
        {
          text: 'Fetch the shop’s page from your own workstation.',
          hint: 'Curl port 8080 of `localhost`.',
          command: CURL_LOCAL,
          prints: 'Welcome to nginx!',
        },
      ],
      done: 'a port on your workstation reaches the shop.',
    }),
    checklistStep({
      id: 'one-pod',
      edition: 3,
      title: 'See which pods answer',
      view: 'network',
      highlight: ['Service/shop'],
      tasks: [
        {
          ...shown(
            'Send six requests',
            'for i in $(seq 6); do curl -sS -o /dev/null localhost:8080; done',
          ),
          hint: 'Each one is a new connection.',
        },
        {
          ...shown('See which pods logged them', 'kubectl logs -l app=shop --prefix | grep curl'),
          hint: '`--prefix` adds the pod’s name to each line.',
          prints: '[pod/shop-',
        },
      ],
      done: 'one pod handled every request.',
    }),
    checklistStep({
      id: 'lost',
      title: 'Replace the pods',
      view: 'network',
      highlight: ['Service/shop'],
      tasks: [
        {
          text: 'Delete all the `shop` pods, so that they’re replaced.',
          hint: '`-l app=shop` selects them.',
          ...typed('kubectl delete pods -l app=shop', 5),
        },
        {
          text: 'Try the forwarded port again.',
          hint: 'Repeat the `curl`.',
          command: CURL_LOCAL,
          fails: 'Empty reply from server',
        },
      ],
      done: 'the Service has new pods, but your forward was tied to an old one.',
    }),
    checklistStep({
      id: 'without',
      title: 'Stop the API server',
      highlight: ['kube-apiserver'],
      tasks: [
        manifestTask(
          'stop',
          'kube-apiserver',
          'Stop `kube-apiserver`, by moving its manifest on `cp-1`.',
        ),
        {
          text: 'Try `kubectl logs` for `web-1`.',
          hint: 'It’s meant to fail.',
          command: LOGS,
          fails: 'EOF',
        },
        {
          text: 'Read that log some other way.',
          hint: 'It’s on `worker-1`. Use `crictl ps` and `crictl logs` there, or read the file.',
          command: "ssh worker-1 'tail -n 1 /var/log/pods/default_web-1_*/nginx/*.log'",
          prints: 'stdout',
        },
        manifestTask('start', 'kube-apiserver', 'Start the API server again.'),
      ],
      done: '`kubectl logs` failed, but the log was still on the node.',
    }),
    checklistStep({
      id: 'your-turn',
      edition: 2,
      title: 'Lock down the kubelet’s port',
      isUnguided: true,
      highlight: ['worker-1/kubelet'],
      tasks: [
        {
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
        },
      ],
      done:
        'only the API server’s host can reach the kubelet, and that’s all `kubectl ' +
        'logs` needs.',
    }),
  ],
};
