import { checklistStep, powerTask } from '../kit/checklists/steps.ts';
import { serviceTask } from '../kit/checklists/task-text.ts';
import { CURL_SHOP } from '../kit/essentials/steps.ts';
import type { LessonText, ChecklistTask } from '../kit/definition/steps.ts';

const LOGS = 'kubectl logs -l app=shop';

const listNodes = { hint: 'Use `kubectl get`, and read `STATUS`.', command: 'kubectl get nodes' };
const listPods = {
  hint: 'List the pods with `-o wide`, and read the `STATUS` and `NODE` columns.',
  command: 'kubectl get pods -o wide',
};
const curl = { hint: 'The Up arrow brings back earlier commands.', command: CURL_SHOP };

function proxyTask(verb: 'Freeze' | 'Unfreeze', text: string): ChecklistTask {
  const signal = verb === 'Freeze' ? 'SIGSTOP' : 'SIGCONT';
  return {
    text,
    hint: `Select \`kube-proxy\` on \`worker-1\` in the diagram, then choose “${verb} kube-proxy”.`,
    select: 'worker-1/kube-proxy',
    solution: [{ kind: 'kill', machine: 'worker-1', unit: 'kube-proxy', signal }, 'sleep 1'],
  };
}

function waitTask(waitSeconds: number, text: string): ChecklistTask {
  const hint = 'The lab has its own clock, so you can skip ahead instead of waiting.';
  return { text, hint, waitSeconds, solution: [`sleep ${waitSeconds}`] };
}

export const words: LessonText = {
  id: 'essentials-worker-nodes',
  title: 'Worker node components',
  summary: 'See what the kubelet, the container runtime and kube-proxy do, then lose a node.',
  minutes: 20,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [
    checklistStep({
      id: 'kubelet',
      title: 'Make a container exit',
      inside: 'kubelet',
      highlight: ['kubelet', 'containerd'],
      hides: ['kube-proxy', 'tunnel'],
      tasks: [
        {
          text: 'Create a pod named `hello` from the image `nginx`.',
          hint: 'Use `kubectl run`, as in the first chapter.',
          command: 'kubectl run hello --image=nginx',
          solution: ['kubectl run hello --image=nginx', 'sleep 10'],
        },
        {
          text: 'Once it runs, make its container exit: `kubectl exec hello -- nginx -s stop`.',
          hint: '`kubectl exec` runs a command inside the container, once the pod is running.',
          command: 'kubectl exec hello -- nginx -s stop',
          solution: ['kubectl exec hello -- nginx -s stop', 'sleep 5'],
        },
        {
          text: 'List the pods, and read the `RESTARTS` column.',
          hint: 'Use `kubectl get`.',
          command: 'kubectl get pods',
        },
      ],
      done: 'the kubelet restarted the container in the same pod.',
    }),
    checklistStep({
      id: 'service',
      title: 'Reach the pods through a Service',
      view: 'network',
      highlight: ['Service/shop'],
      hides: ['coredns'],
      tasks: [
        {
          text: 'Find the shop’s address and ports: `kubectl get services`.',
          hint: 'In `PORT(S)`, the number after the colon is the node port.',
          command: 'kubectl get services',
        },
        {
          text: `Run \`${CURL_SHOP}\` at least three times, and see which pod responds.`,
          ...curl,
          solution: [CURL_SHOP, CURL_SHOP, CURL_SHOP],
        },
      ],
      done: 'one address leads to any of the shop’s pods.',
    }),
    checklistStep({
      id: 'kube-proxy',
      title: 'Freeze kube-proxy',
      inside: 'rules',
      view: 'network',
      highlight: ['worker-1/kube-proxy'],
      hides: ['coredns'],
      tasks: [
        proxyTask('Freeze', 'Select `kube-proxy` on `worker-1`, and freeze it.'),
        { text: 'Send the shop another request through `worker-1`.', ...curl },
        proxyTask('Unfreeze', 'Unfreeze `kube-proxy`.'),
      ],
      done: 'the Service kept working while kube-proxy was frozen.',
    }),
    checklistStep({
      id: 'logs',
      title: 'Read logs, with and without the kubelet',
      highlight: ['worker-1/kubelet'],
      tasks: [
        {
          text: `Read the logs of the shop’s pods: \`${LOGS}\`.`,
          hint: '`-l` selects pods by label, just as the Service does.',
          command: LOGS,
        },
        serviceTask('stop', 'worker-1', 'kubelet', 'Stop the `kubelet` on `worker-1`.'),
        { text: 'Try to read the logs again.', hint: curl.hint, command: LOGS },
      ],
      done: 'without its kubelet, you can’t read the logs of a node’s pods.',
    }),
    checklistStep({
      id: 'not-ready',
      title: 'Compare a stopped kubelet with a dead node',
      inside: 'kubelet',
      highlight: ['worker-1'],
      tasks: [
        waitTask(60, 'Leave the kubelet stopped for a minute.'),
        { text: 'Use `kubectl` to check the status of `worker-1`.', ...listNodes },
        powerTask('off', ['worker-1'], 'Select `worker-1` by its name, and power it off.'),
        { text: 'List the nodes again.', ...listNodes },
      ],
      done: 'a stopped kubelet and a dead node both show as `NotReady`.',
    }),
    checklistStep({
      id: 'eviction',
      title: 'Watch the pods get replaced',
      highlight: ['worker-2'],
      tasks: [
        waitTask(360, 'Leave `worker-1` off until its `shop` pod is replaced.'),
        { text: 'List the pods with their nodes.', ...listPods },
        powerTask('on', ['worker-1'], 'Power `worker-1` back on.'),
        { text: 'List the pods again, to see if any moved back.', ...listPods },
      ],
      done: 'the lost pod was replaced on the other worker, and stayed there.',
    }),
    checklistStep({
      id: 'your-turn',
      isUnguided: true,
      title: 'Make the shop survive the next failure',
      highlight: ['worker-2'],
      tasks: [
        {
          text: 'Get a `shop` pod running on each worker.',
          hint: 'Only new pods are scheduled. Delete one, or scale up, and a new one is created.',
          command: 'kubectl delete pod POD',
          solution: ['kubectl delete pods -l app=shop', 'sleep 10'],
        },
        powerTask('off', ['worker-2'], 'Put it to the test: power off `worker-2`.'),
        waitTask(
          60,
          'Wait until it’s `NotReady`. Until then, some requests still go to it and hang.',
        ),
        {
          text: 'Get a response from the shop.',
          hint: 'Use `curl` with the node port, on the worker that’s still on.',
          command: CURL_SHOP,
        },
      ],
      done: 'the shop survived the loss of a worker.',
    }),
  ],
};
