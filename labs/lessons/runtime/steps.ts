import { some } from '../../observers/account/facts.ts';
import { answering } from '../kit/starts/starts.ts';
import {
  anyAnswer,
  apiFails,
  component,
  declareLab,
  exists,
  goal,
  output,
  request,
  shown,
  toHost,
  typed,
  waitTask,
  waitUntil,
} from '../kit/tasks/index.ts';
import {
  corrected,
  hasCrashed,
  misspelled,
  outage,
  readError,
  typo,
  untilDown,
} from './bad-flag.ts';
import {
  findApiServer,
  listContainers,
  nginxStopped,
  seeNotReady,
  seeRestart,
  triedDocker,
} from './containers.ts';
import { badQuota, checkRepaired, wasEdited } from './your-turn.ts';

const MANIFESTS = '/etc/kubernetes/manifests';
const renameFlag = (from: string, to: string): string =>
  `ssh cp-1 sed -i s/--${from}=/--${to}=/ ${MANIFESTS}/kube-apiserver.yaml`;
const RAISE_QUOTA =
  String.raw`ssh cp-1 "sed -i 's/- etcd$/&\n   - --quota-backend-bytes=4GB/' ` +
  `${MANIFESTS}/etcd.yaml"`;

export const lab = declareLab({
  id: 'runtime',
  title: 'Debug an API server that won’t start',
  summary:
    'Break the API server with a typo, find the cause and fix it. Then stop a container, and ' +
    'the container runtime itself.',
  minutes: 40,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  teachesPullFailure: true,
  steps: [
    {
      id: 'containers',
      title: 'List a node’s containers',
      highlight: ['worker-1/containerd'],
      focus: ['kube-apiserver', 'kubelet', 'containerd', 'pods'],
      essentialAction: 'crictl ps',
      tasks: [
        {
          id: 'docker',
          ...shown('Try the command that you may know', 'ssh worker-1 docker ps'),
          hint: 'It’s meant to fail.',
          fails: 'command not found',
          marks: ['docker: command not found'],
          check: triedDocker,
          isOptional: true,
        },
        {
          id: 'crictl',
          text: 'List the node’s containers with `crictl`, which has the same subcommand.',
          hint: 'Put `crictl` in place of `docker`.',
          command: 'ssh worker-1 crictl ps',
          prints: 'web-1',
          marks: ['nginx', 'web-1'],
          isKeyMoment: true,
          check: listContainers,
        },
        {
          id: 'apiserver',
          text: 'Find the API server’s container.',
          hint: 'It’s on the control-plane node, `cp-1`.',
          command: 'ssh cp-1 crictl ps',
          prints: 'kube-apiserver',
          check: findApiServer,
        },
      ],
      done: '`crictl` lists containers by asking the runtime directly.',
    },
    {
      id: 'broken',
      title: 'Misspell an API server flag',
      highlight: ['kube-apiserver', 'cp-1/kubelet'],
      focus: ['kube-apiserver', 'haproxy', 'pods'],
      essentialAction: 'sed -i',
      tasks: [
        {
          id: 'typo',
          ...shown('Make the typo', renameFlag('etcd-servers', 'etcd-server')),
          hint: '`sed -i` edits the file in place.',
          marks: [],
          check: typo,
        },
        {
          id: 'wait',
          ...waitTask(
            'Watch the API server in the diagram for a minute.',
            60,
            'You can skip ahead.',
            waitUntil(hasCrashed),
          ),
        },
        {
          id: 'kubectl',
          text: 'See whether `kubectl` works.',
          hint: 'List the nodes.',
          command: 'kubectl get nodes',
          fails: 'EOF',
          marks: ['EOF'],
          isKeyMoment: true,
          check: apiFails(),
        },
      ],
      done: '`kubectl` only reports `EOF`.',
    },
    {
      id: 'reason',
      title: 'Find the cause',
      highlight: ['kube-apiserver'],
      focus: ['kube-apiserver', 'haproxy', 'pods'],
      starts: [misspelled],
      needs: [typo],
      essentialAction: 'crictl logs',
      tasks: [
        {
          id: 'kubectl',
          text: 'Try `kubectl` first: ask it for events, or for the API server’s log.',
          hint: 'Use `kubectl get events` or `kubectl logs`.',
          command: 'kubectl logs -n kube-system kube-apiserver-cp-1',
          fails: 'EOF',
          marks: ['EOF'],
          check: apiFails({
            command: [
              /kubectl (logs|describe|(get )?(events?|ev))\b/,
              'Ask it for events, or for the API server’s log.',
            ],
          }),
          // A reader who goes straight to the node doesn't have to try `kubectl` afterwards.
          isOptional: true,
        },
        {
          id: 'exited',
          ...shown(
            'List the API server’s containers, including exited ones',
            'ssh cp-1 crictl ps -a --name kube-apiserver',
          ),
          isSpoiler: true,
          hint: 'The newest is at the top, and `ATTEMPT` counts the kubelet’s tries.',
          prints: 'Exited',
          marks: ['Exited'],
          check: output({
            by: /crictl .*\bps\b/,
            on: 'cp-1',
            what: 'the API server’s exited containers',
            shows: /Exited.*kube-apiserver/,
            tip: '`-a` includes them.',
          }),
          isOptional: true,
        },
        {
          id: 'logs',
          text: 'Find the error with `crictl logs`.',
          isSpoiler: true,
          answersPrediction: true,
          hint: 'It takes an ID from the first column. The newest container is at the top.',
          command: "ssh cp-1 'crictl logs $(crictl ps -a --name kube-apiserver -q | head -1)'",
          prints: 'unknown flag: --etcd-server',
          marks: ['unknown flag: --etcd-server'],
          isKeyMoment: true,
          check: readError,
        },
      ],
      done: 'the container’s log names the bad flag.',
    },
    {
      id: 'mended',
      title: 'Fix the manifest',
      highlight: ['kube-apiserver', 'cp-1/kubelet'],
      focus: ['kube-apiserver', 'haproxy', 'pods'],
      starts: [misspelled, untilDown],
      needs: [outage],
      essentialAction: 'sed -i',
      tasks: [
        {
          id: 'correct',
          text: 'Correct the flag, and wait for the API server.',
          hint: 'It should be `--etcd-servers`.',
          ...typed(renameFlag('etcd-server', 'etcd-servers'), 40),
          waitSeconds: 20,
          marks: [],
          check: corrected,
        },
        {
          id: 'kubectl',
          text: 'Check that `kubectl` works.',
          hint: 'List the nodes.',
          command: 'kubectl get nodes',
          prints: 'Ready',
          marks: ['Ready'],
          isKeyMoment: true,
          check: anyAnswer,
        },
      ],
      done: 'the kubelet picked up the corrected manifest and started the API server.',
    },
    {
      id: 'restarted',
      title: 'Stop a container manually',
      view: 'workloads',
      inside: 'kubelet',
      keyView: 'architecture',
      highlight: ['Pod/web-1'],
      focus: ['kube-apiserver', 'kubelet', 'containerd', 'pods'],
      starts: [answering],
      needs: [exists('pods/web-1')],
      essentialAction: 'crictl stop',
      tasks: [
        {
          id: 'stop',
          text: 'Stop the nginx container on `worker-1`.',
          hint: 'Find its ID with `crictl ps` on that node.',
          ...typed("ssh worker-1 'crictl stop $(crictl ps --name nginx -q)'", 10),
          marks: [],
          check: nginxStopped,
        },
        {
          id: 'restarts',
          text: 'Ask `kubectl` what became of its pod.',
          hint: 'List the pods, and read `RESTARTS`.',
          command: 'kubectl get pods',
          prints: 'web-1',
          marks: ['web-1   1/1     Running   1'],
          isKeyMoment: true,
          check: seeRestart,
        },
      ],
      done: 'it’s the same pod, with one more restart.',
    },
    {
      id: 'no-runtime',
      title: 'Stop the container runtime',
      highlight: ['worker-1/containerd'],
      focus: ['kube-apiserver', 'kubelet', 'containerd', 'pods'],
      starts: [answering],
      needs: [exists('pods/web-1')],
      essentialAction: 'stop containerd',
      asserts: [
        some('component', { name: 'containerd', status: 'stopped' }),
        some('node', { name: 'worker-1', isReady: false }),
      ],
      tasks: [
        {
          id: 'stop',
          ...shown('Stop it', 'ssh worker-1 systemctl stop containerd'),
          hint: '`systemctl` manages a Linux host’s services.',
          check: component('containerd', 'stopped', 'worker-1'),
        },
        {
          id: 'request',
          text: 'Find out with `curl` whether `http://worker-1/` still answers.',
          hint: 'The node’s name works as a URL.',
          command: 'curl http://worker-1/',
          prints: 'Hello from worker-1',
          marks: ['Hello from worker-1'],
          check: request({ to: toHost('worker-1', 80) }),
        },
        {
          id: 'status',
          text: 'Check the node’s status, until it changes.',
          hint: 'List the nodes. The kubelet takes about half a minute to report it.',
          command: 'kubectl get nodes',
          solution: ['sleep 45', 'kubectl get nodes'],
          prints: 'NotReady',
          waitSeconds: 30,
          marks: ['NotReady'],
          isKeyMoment: true,
          check: seeNotReady,
        },
        {
          id: 'start',
          text: 'Start containerd again.',
          hint: 'Use `systemctl start`.',
          ...typed('ssh worker-1 systemctl start containerd', 15),
          check: component('containerd', 'running', 'worker-1'),
        },
      ],
      done: 'nginx kept serving requests while containerd was stopped.',
    },
    {
      id: 'your-turn',
      edition: 2,
      title: 'Repair a bad edit',
      isUnguided: true,
      highlight: ['cp-1'],
      starts: [badQuota],
      essentialAction: '4000000000',
      tasks: [
        {
          id: 'edit',
          ...shown('Make their edit', RAISE_QUOTA, 30),
          hint: 'This adds one line to etcd’s manifest.',
          check: goal((view) => (wasEdited(view) ? undefined : '')),
        },
        {
          id: 'repair',
          text: 'Get `kubectl` working again, with etcd’s quota at 4 GB.',
          hint: 'Is there a new etcd container in `crictl ps -a`? If not, ask the kubelet why.',
          moreHints: [
            'There are two mistakes. The kubelet’s journal shows the first, and then `crictl ' +
              'logs` shows the second.',
          ],
          solution: [
            "ssh cp-1 'journalctl -u kubelet | grep manifests | tail -1'",
            `ssh cp-1 "sed -i 's/.*--quota.*/    - --quota-backend-bytes=4000000000/' ` +
              `${MANIFESTS}/etcd.yaml"`,
            'sleep 45; kubectl get nodes',
          ],
          check: goal(checkRepaired),
        },
      ],
      done: 'the API is back, and etcd has the larger quota.',
    },
  ],
});

export const { words } = lab;
