import { checklistStep, powerTask, typed } from '../kit/checklists/steps.ts';
import { shown } from '../kit/checklists/task-text.ts';
import type { LessonText } from '../kit/definition/steps.ts';

const MANIFESTS = '/etc/kubernetes/manifests/';
const NODES = 'kubectl get nodes';
const DIRECT = 'kubectl --server=https://cp-1:6443';
const VISIT = 'curl worker-1';
const VISIT_HINT = 'Use `curl` with the node’s name.';
const FREEZE = 'ssh cp-2 pkill -STOP kube-apiserver';

export const words: LessonText = {
  id: 'balancer',
  title: 'Fail the API servers and their load balancer',
  summary:
    'Three API servers run behind HAProxy. Stop two, freeze one, then power off the load ' +
    'balancer itself.',
  minutes: 30,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [
    checklistStep({
      id: 'one-left',
      title: 'Stop two API servers',
      highlight: ['kube-apiserver'],
      tasks: [
        {
          text: 'Stop the API servers on `cp-1` and `cp-2`, and nothing else.',
          hint:
            `They’re static pods. Move \`kube-apiserver.yaml\` from \`${MANIFESTS}\` to ` +
            `\`/root/\`, or stop them in the diagram.`,
          ...typed(
            `for n in 1 2; do ssh cp-$n mv ${MANIFESTS}kube-apiserver.yaml /root/; done`,
            15,
          ),
        },
        {
          text: 'Find out whether the cluster still accepts changes.',
          hint: 'Create any object.',
          command: 'kubectl create configmap one-is-enough',
          prints: 'created',
        },
      ],
      done: 'one API server was enough.',
    }),
    checklistStep({
      id: 'list',
      title: 'Check HAProxy’s backends',
      highlight: ['haproxy'],
      tasks: [
        {
          text: 'Start both API servers again, and wait until HAProxy has all three up.',
          hint: 'Move the manifests back from `/root/`.',
          ...typed(
            `for n in 1 2; do ssh cp-$n mv /root/kube-apiserver.yaml ${MANIFESTS}; done`,
            40,
          ),
          waitSeconds: 30,
        },
        {
          ...shown(
            'Read each backend’s name, open connections and status',
            "curl -s 'lb:8404/stats;csv' | grep cp- | cut -d, -f2,5,18",
          ),
          hint: 'HAProxy serves its statistics as CSV, and `cut` picks three columns.',
          prints: 'UP',
        },
      ],
      done: 'all three backends are up, with uneven connection counts.',
    }),
    checklistStep({
      id: 'frozen',
      title: 'Freeze an API server',
      highlight: ['cp-2/kube-apiserver'],
      tasks: [
        {
          text: 'Freeze the API server on `cp-2`, and list the nodes a minute later.',
          hint: 'The `STOP` signal freezes a process. You can also do it in the diagram.',
          select: 'cp-2/kube-apiserver',
          command: FREEZE,
          waitSeconds: 60,
          solution: [FREEZE, 'sleep 85', NODES],
        },
        {
          text: 'Resume it.',
          hint: 'Send it the `CONT` signal.',
          command: 'ssh cp-2 pkill -CONT kube-apiserver',
        },
        {
          text: 'Check that every node is `Ready` again.',
          hint: 'List the nodes.',
          command: NODES,
          waitSeconds: 30,
          solution: ['sleep 30', NODES],
        },
      ],
      done: 'HAProxy took it out of rotation, and only its own node was affected.',
    }),
    checklistStep({
      id: 'dark',
      title: 'Power off the load balancer',
      highlight: ['lb'],
      tasks: [
        {
          ...powerTask('off', ['lb'], 'Power off `lb`.'),
          solution: [{ kind: 'power-off', machine: 'lb' }],
        },
        {
          text: 'Try `kubectl`.',
          hint: 'List the nodes.',
          command: `${NODES} --request-timeout=5s`,
          fails: 'Unable to connect',
        },
        {
          ...shown('After a minute, bypass the load balancer', `${DIRECT} get nodes`),
          hint: '`--server` overrides the address in your kubeconfig.',
          prints: 'NotReady',
          waitSeconds: 60,
          solution: ['sleep 70', `${DIRECT} get nodes`],
        },
      ],
      done: 'the control plane is healthy, but it gets no heartbeats from the workers.',
    }),
    checklistStep({
      id: 'given-up',
      title: 'Wait six minutes',
      view: 'workloads',
      highlight: ['worker-1', 'worker-2'],
      tasks: [
        {
          text: 'Once `lb` has been off for six minutes, list the pods.',
          hint: 'You still need `--server`.',
          command: `${DIRECT} get pods`,
          prints: 'Terminating',
          waitSeconds: 300,
          solution: ['sleep 360', `${DIRECT} get pods`],
        },
        {
          text: 'Check the website on `worker-1`.',
          hint: VISIT_HINT,
          command: VISIT,
          prints: 'Hello from worker-1',
        },
      ],
      done: 'the pods are marked for deletion, but they’re still running.',
    }),
    checklistStep({
      id: 'returned',
      title: 'Restore the load balancer',
      highlight: ['lb'],
      tasks: [
        powerTask('on', ['lb'], 'Power `lb` back on.'),
        {
          text: 'Give the workers time to reconnect, then check the website again.',
          hint: `${VISIT_HINT} The kubelets can take two minutes.`,
          command: VISIT,
          fails: 'Failed to connect',
          waitSeconds: 60,
          solution: ['sleep 90', VISIT],
        },
      ],
      done: 'the kubelets reconnected, saw the evictions and stopped the pods.',
    }),
  ],
};
