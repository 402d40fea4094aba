import { some } from '../../observers/account/facts.ts';
import { withoutConfigMap } from '../kit/checks/api-objects.ts';
import { findNotResumed } from '../kit/checks/frozen-api-server.ts';
import { isNodeReady } from '../kit/checks/node-status.ts';
import { answering, ensure, manifestMoved, off } from '../kit/starts/starts.ts';
import {
  anyWrite,
  component,
  condition,
  declareLab,
  facts,
  goal,
  look,
  once,
  powerTask,
  shown,
  typed,
} from '../kit/tasks/index.ts';
import { backends, frozenAndListed, onlyTwoStopped } from './backends.ts';
import {
  evictedPods,
  isLate,
  kubectlFails,
  silentWorkers,
  siteLost,
  siteResponds,
} from './outage.ts';

const MANIFESTS = '/etc/kubernetes/manifests/';
const NODES = 'kubectl get nodes';
const DIRECT = 'kubectl --server=https://cp-1:6443';
const VISIT = 'curl worker-1';
const VISIT_HINT = 'Use `curl` with the node’s name.';
const FREEZE = 'ssh cp-2 pkill -STOP kube-apiserver';

export const lab = declareLab({
  id: 'balancer',
  title: 'Fail the API servers and their load balancer',
  summary:
    'Three API servers run behind HAProxy. Stop two, freeze one, then power off the load ' +
    'balancer itself.',
  minutes: 22,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [
    {
      id: 'one-left',
      title: 'Stop two API servers',
      highlight: ['haproxy', 'kube-apiserver'],
      focus: ['kube-apiserver', 'etcd', 'haproxy'],
      starts: [withoutConfigMap('one-is-enough')],
      essentialAction: 'kube-apiserver.yaml',
      tasks: [
        {
          id: 'stop',
          text: 'Stop the API servers on `cp-1` and `cp-2`, and nothing else.',
          hint:
            `They’re static pods. Move \`kube-apiserver.yaml\` from \`${MANIFESTS}\` to ` +
            `\`/root/\`, or stop them in the diagram.`,
          ...typed(
            `for n in 1 2; do ssh cp-$n mv ${MANIFESTS}kube-apiserver.yaml /root/; done`,
            15,
          ),
          check: onlyTwoStopped,
        },
        {
          id: 'write',
          text: 'Find out whether the cluster still accepts changes.',
          hint: 'Create any object.',
          command: 'kubectl create configmap one-is-enough',
          prints: 'created',
          marks: ['created'],
          isKeyMoment: true,
          check: anyWrite,
        },
      ],
      done: 'one API server was enough.',
    },
    {
      id: 'list',
      title: 'Check HAProxy’s backends',
      highlight: ['haproxy'],
      focus: ['kube-apiserver', 'etcd', 'haproxy'],
      starts: [manifestMoved('cp-1', 'kube-apiserver'), manifestMoved('cp-2', 'kube-apiserver')],
      essentialAction: 'mv /root/',
      tasks: [
        {
          id: 'start',
          text: 'Start both API servers again, and wait until HAProxy has all three up.',
          hint: 'Move the manifests back from `/root/`.',
          ...typed(
            `for n in 1 2; do ssh cp-$n mv /root/kube-apiserver.yaml ${MANIFESTS}; done`,
            40,
          ),
          waitSeconds: 30,
          check: component('kube-apiserver', 'running', { role: 'control-plane' }),
        },
        {
          id: 'stats',
          ...shown(
            'Read each backend’s name, open connections and status',
            "curl -s 'lb:8404/stats;csv' | grep cp- | cut -d, -f2,5,18",
          ),
          hint: 'HAProxy serves its statistics as CSV, and `cut` picks three columns.',
          prints: 'UP',
          marks: ['cp-1,0', 'cp-2,0', 'cp-3,9'],
          isKeyMoment: true,
          check: backends,
        },
      ],
      done: 'all three backends are up, with uneven connection counts.',
    },
    {
      id: 'frozen',
      title: 'Freeze an API server',
      highlight: ['cp-2/kube-apiserver'],
      focus: ['kube-apiserver', 'haproxy', 'kubelet'],
      essentialAction: '-STOP',
      asserts: [
        some('component', { name: 'kube-apiserver', status: 'frozen' }),
        some('node', { name: 'cp-2', isReady: false }),
      ],
      tasks: [
        {
          id: 'freeze',
          text: 'Freeze the API server on `cp-2`, and list the nodes a minute later.',
          answersPrediction: true,
          hint: 'The `STOP` signal freezes a process. You can also do it in the diagram.',
          select: 'cp-2/kube-apiserver',
          command: FREEZE,
          waitSeconds: 60,
          solution: [FREEZE, 'sleep 85', NODES],
          isKeyMoment: true,
          check: frozenAndListed,
        },
        {
          id: 'resume',
          text: 'Resume it.',
          hint: 'Send it the `CONT` signal.',
          command: 'ssh cp-2 pkill -CONT kube-apiserver',
          check: goal(findNotResumed),
          // The liveness probe may end the freeze first.
          isOptional: true,
        },
        {
          id: 'ready',
          text: 'Check that every node is `Ready` again.',
          hint: 'List the nodes.',
          command: NODES,
          waitSeconds: 30,
          solution: ['sleep 30', NODES],
          isSpoiler: true,
          check: once(
            (view) => isNodeReady(view, 'cp-2'),
            '`cp-2` wasn’t `Ready` yet. Give it a moment, then list them again.',
            look('nodes', facts.nodeStatus),
          ),
        },
      ],
      done: 'HAProxy took it out of rotation, and only its own node turned `NotReady`.',
    },
    {
      id: 'dark',
      title: 'Power off the load balancer',
      highlight: ['lb'],
      focus: ['kube-apiserver', 'haproxy', 'kubelet'],
      breaks: /^lb/,
      essentialAction: 'power-off lb',
      tasks: [
        {
          id: 'off',
          ...powerTask('off', ['lb'], 'Power off `lb`.'),
          solution: [{ kind: 'power-off', machine: 'lb' }],
        },
        {
          id: 'kubectl',
          text: 'Try `kubectl`.',
          hint: 'List the nodes.',
          command: `${NODES} --request-timeout=5s`,
          fails: 'Unable to connect',
          marks: ['Unable to connect to the server'],
          check: kubectlFails,
          isOptional: true,
        },
        {
          id: 'bypass',
          ...shown('After a minute, bypass the load balancer', `${DIRECT} get nodes`),
          hint: '`--server` overrides the address in your kubeconfig.',
          prints: 'NotReady',
          waitSeconds: 60,
          solution: ['sleep 70', `${DIRECT} get nodes`],
          marks: ['NotReady'],
          isKeyMoment: true,
          check: silentWorkers,
        },
      ],
      done: 'the control plane is healthy, but it gets no heartbeats from the workers.',
    },
    {
      id: 'given-up',
      title: 'Wait six minutes',
      highlight: ['worker-1', 'worker-2'],
      focus: ['kube-apiserver', 'haproxy', 'kubelet', 'pods'],
      isDiagramSpoiler: true,
      starts: [answering, off('lb')],
      essentialAction: 'sleep 360',
      tasks: [
        {
          id: 'pods',
          text: 'Once `lb` has been off for six minutes, list the pods.',
          hint: 'You still need `--server`.',
          command: `${DIRECT} get pods`,
          prints: 'Terminating',
          waitSeconds: 300,
          solution: ['sleep 360', `${DIRECT} get pods`],
          marks: ['Terminating'],
          check: evictedPods,
          isOptional: true,
        },
        {
          id: 'website',
          text: 'Check the website on `worker-1`.',
          hint: VISIT_HINT,
          command: VISIT,
          prints: 'Hello from worker-1',
          marks: ['Hello from worker-1'],
          isKeyMoment: true,
          check: siteResponds,
        },
      ],
      done: 'the pods are marked for deletion, but they’re still running.',
    },
    {
      id: 'returned',
      title: 'Restore the load balancer',
      highlight: ['lb'],
      focus: ['kube-apiserver', 'haproxy', 'kubelet', 'pods'],
      starts: [off('lb'), ensure(isLate, 'sleep 380')],
      needs: [condition('`lb` off for six minutes', isLate, 'power')],
      essentialAction: 'power-on lb',
      tasks: [
        { id: 'on', ...powerTask('on', ['lb'], 'Power `lb` back on.') },
        {
          id: 'website',
          text: 'Give the workers time to reconnect, then check the website again.',
          hint: `${VISIT_HINT} The kubelets can take two minutes.`,
          command: VISIT,
          fails: 'Failed to connect',
          waitSeconds: 60,
          solution: ['sleep 90', VISIT],
          marks: ['Failed to connect'],
          isKeyMoment: true,
          check: siteLost,
        },
      ],
      done: 'the kubelets reconnected, saw the evictions and stopped the pods.',
    },
  ],
});

export const { words } = lab;
