import { checklistStep, typed } from '../kit/checklists/steps.ts';
import { shown } from '../kit/checklists/task-text.ts';
import type { LessonText } from '../kit/definition/steps.ts';

/**
 * The commands that run a reference solution. Two schedulers would compete, so they stop the
 * reader's scheduler first, and stop the solution after `seconds`.
 */
function solveWith(solution: string, manifest: string, seconds = 10): string[] {
  const file = `scheduler-tests/${manifest}.yaml`;
  return [
    `pkill node; kubectl delete -f ${file} --ignore-not-found; kubectl apply -f ${file}`,
    `timeout ${seconds} node solutions/${solution}.ts & sleep ${seconds + 1}`,
  ];
}

export const START_JOB = 'kubectl replace --force -f scheduler-tests/batch.yaml';
const APPLY_HINT = 'Use `kubectl apply -f`.';
const apply = (manifest: string): string => `kubectl apply -f scheduler-tests/${manifest}.yaml`;

export const words: LessonText = {
  id: 'write-scheduler',
  title: 'Write a scheduler',
  summary: 'Complete `scheduler.ts` so that it watches for pods, then filters, scores and binds.',
  minutes: 45,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [
    checklistStep({
      id: 'by-hand',
      title: 'Bind a pod by hand',
      view: 'workloads',
      highlight: ['Pod/hello'],
      tasks: [
        {
          text: 'Apply `scheduler-tests/hello.yaml`, a pod that asks for `my-scheduler`.',
          hint: APPLY_HINT,
          command: apply('hello'),
          solution: [`pkill node; ${apply('hello')}`],
        },
        {
          text: 'Check its status and its events.',
          hint: 'Describe the pod `hello`.',
          command: 'kubectl describe pod hello',
          prints: 'Pending',
        },
        {
          ...shown(
            'Send it a Binding',
            'kubectl create --raw /api/v1/namespaces/default/pods/hello/binding -f ' +
              'scheduler-tests/binding.json',
          ),
          hint: 'The file names the pod and a node, and nothing else.',
        },
      ],
      done: 'you scheduled a pod with one API request.',
    }),
    checklistStep({
      id: 'bind',
      title: 'Watch and bind',
      view: 'workloads',
      highlight: ['Deployment/mine'],
      tasks: [
        {
          ...shown(
            'Start your scheduler, which restarts when you save',
            'node --watch scheduler.ts &',
            1,
          ),
          hint: 'It runs in the background, so you can keep typing.',
        },
        {
          text: 'Apply `scheduler-tests/bind.yaml`. It has pods for two schedulers.',
          hint: APPLY_HINT,
          command: apply('bind'),
        },
        {
          text:
            'At the two comments marked `1. Bind`, bind your own pods to the first node, ' +
            'and no others.',
          hint: 'Compare `pod.spec.schedulerName` with `NAME`. Errors appear in the terminal.',
          moreHints: [
            'Add `if (pod.spec.schedulerName !== NAME) return;` to the watch handler, and ' +
              '`await kube.bind(pod, nodes[0].metadata.name);` to `schedule`.',
          ],
          solution: solveWith('scheduler-bind', 'bind'),
        },
      ],
      done: 'the `mine` pods have a node, and `theirs` is still waiting for its own scheduler.',
    }),
    checklistStep({
      id: 'filter',
      title: 'Filter the nodes',
      view: 'workloads',
      highlight: ['Deployment/careful'],
      tasks: [
        {
          text: 'Cordon `worker-1`.',
          hint: 'Use `kubectl cordon`.',
          command: 'kubectl cordon worker-1',
        },
        {
          text: 'Stop the kubelet on `worker-2`, and wait until it’s `NotReady`.',
          hint: 'Use `systemctl stop`, over `ssh`.',
          command: 'ssh worker-2 systemctl stop kubelet',
          waitSeconds: 60,
          solution: [
            'ssh worker-2 systemctl stop kubelet',
            'kubectl wait --for=condition=Ready=Unknown node/worker-2 --timeout=2m',
          ],
        },
        {
          text:
            'At `2. Filter`, keep only the feasible nodes. Test it by applying ' +
            '`scheduler-tests/filter.yaml`.',
          hint:
            'Use `nodes.filter`, and return if none is left. A node without taints has no ' +
            '`spec.taints`, so write `taints?.some`.',
          moreHints: [
            'Compare your code with `isFeasible` in the solution. To test it again, run ' +
              '`kubectl delete pods -l app=careful --wait=false`.',
          ],
          solution: solveWith('scheduler-filter', 'filter'),
        },
      ],
      done: 'the `careful` pods avoided the tainted, cordoned and `NotReady` nodes.',
    }),
    checklistStep({
      id: 'score',
      title: 'Score the nodes',
      view: 'workloads',
      highlight: ['Deployment/spread'],
      tasks: [
        {
          text: 'Make both workers feasible again.',
          hint:
            'Uncordon one, and start the other’s kubelet. Its taint takes a few more ' +
            'seconds to go.',
          ...typed('kubectl uncordon worker-1; ssh worker-2 systemctl start kubelet', 20),
          waitSeconds: 10,
        },
        {
          text:
            'At `3. Score`, pick the node with the fewest pods. Test it by applying ' +
            '`scheduler-tests/score.yaml`.',
          hint:
            'Count pods by `spec.nodeName`, but skip those with a ' +
            '`metadata.deletionTimestamp`.',
          moreHints: [
            'Sort the nodes by that count, whatever the pods’ phase. To test it again, run ' +
              '`kubectl delete pods -l app=spread --wait=false`.',
          ],
          solution: solveWith('scheduler-score', 'score'),
        },
      ],
      done: 'the `spread` pods evened out the workers.',
    }),
    checklistStep({
      id: 'your-turn',
      title: 'Run a batch Job',
      isUnguided: true,
      view: 'workloads',
      highlight: ['Job/batch'],
      tasks: [
        {
          ...shown('Start each attempt with', START_JOB),
          hint: 'This replaces the Job, if there is one.',
        },
        {
          text: 'Extend your scheduler so that all 12 pods complete, with the manifest unchanged.',
          hint:
            'A pod fits if its CPU request, plus those of the node’s other pods, is within ' +
            '`status.allocatable.cpu`. Pods that have finished don’t count.',
          moreHints: [
            'A pod that doesn’t fit gets no further events. Try it again when another pod ' +
              'finishes, or after a short wait.',
            'Compare your code with `solutions/scheduler.ts`. Save, then start the Job again.',
          ],
          solution: solveWith('scheduler', 'batch', 25),
        },
      ],
      done: 'all 12 pods ran, and no node was asked for more CPU than it has.',
    }),
  ],
};
