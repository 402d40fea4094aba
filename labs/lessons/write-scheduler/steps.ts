import type { LessonText } from '../steps.ts';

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

export const words: LessonText = {
  id: 'write-scheduler',
  title: 'Write a scheduler',
  summary: 'Complete `scheduler.ts` so that it watches for pods, then filters, scores and binds.',
  minutes: 35,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [
    {
      id: 'by-hand',
      title: 'Bind a pod by hand',
      view: 'workloads',
      highlight: ['Pod/hello'],
      text: 'Apply `scheduler-tests/hello.yaml`, then give the pod a node by creating a Binding.',
      done: 'you scheduled a pod with one API request.',
      hints: [
        'The pod asks for `my-scheduler`, which doesn’t exist yet, so it stays `Pending`.',
        '`kubectl create --raw` can POST `scheduler-tests/binding.json` to the pod’s `binding`.',
        'Run `kubectl apply -f scheduler-tests/hello.yaml`, then `kubectl create --raw ' +
          '/api/v1/namespaces/default/pods/hello/binding -f scheduler-tests/binding.json`.',
      ],
      solution: [
        'pkill node; kubectl apply -f scheduler-tests/hello.yaml',
        'kubectl create --raw /api/v1/namespaces/default/pods/hello/binding ' +
          '-f scheduler-tests/binding.json',
        'kubectl get pod hello -o wide',
      ],
    },
    {
      id: 'bind',
      title: 'Watch and bind',
      view: 'workloads',
      highlight: ['Deployment/mine'],
      text:
        'Apply `scheduler-tests/bind.yaml`. Make `scheduler.ts` bind the pods that ask for ' +
        '`my-scheduler`, and no others.',
      done: 'the `mine` pods have a node, and `theirs` is still waiting for its own scheduler.',
      hints: [
        'Run `node --watch scheduler.ts &`, and edit the two places marked `1. Bind`.',
        'Compare `pod.spec.schedulerName` with `NAME`. For now, any node will do.',
        'Add `if (pod.spec.schedulerName !== NAME) return;` to the watch handler, and ' +
          '`await kube.bind(pod, nodes[0].metadata.name);` to `schedule`.',
      ],
      solution: solveWith('scheduler-bind', 'bind'),
    },
    {
      id: 'filter',
      title: 'Filter the nodes',
      view: 'workloads',
      highlight: ['Deployment/careful'],
      text:
        'Cordon `worker-1` and stop the kubelet on `worker-2`. Your scheduler must put the pods ' +
        'of `scheduler-tests/filter.yaml` on the only feasible node.',
      done: 'the `careful` pods avoided the tainted, cordoned and `NotReady` nodes.',
      hints: [
        'Compare the nodes with `kubectl get nodes -o yaml`. Three fields matter.',
        'Check `spec.taints`, `spec.unschedulable` and the `Ready` entry in `status.conditions`.',
        'Filter `nodes` with `isFeasible` from `solutions/scheduler-filter.ts`. Save, then run ' +
          '`kubectl delete pods -l app=careful --wait=false`.',
      ],
      solution: [
        'kubectl cordon worker-1; ssh worker-2 systemctl stop kubelet',
        'kubectl wait --for=condition=Ready=Unknown node/worker-2 --timeout=2m',
        ...solveWith('scheduler-filter', 'filter'),
      ],
    },
    {
      id: 'score',
      title: 'Score the nodes',
      view: 'workloads',
      highlight: ['Deployment/spread'],
      text:
        'Restore both workers. Your scheduler must put each pod of `scheduler-tests/score.yaml` ' +
        'on the feasible node with the fewest pods.',
      done: 'the `spread` pods evened out the workers.',
      hints: [
        '`await kube.list(Pod)` returns every pod. Call it each time you schedule one.',
        'Count pods by `spec.nodeName`, whatever their phase, but skip those with a ' +
          '`metadata.deletionTimestamp`.',
        'Sort the nodes by that count, as `solutions/scheduler-score.ts` does. Save, then run ' +
          '`kubectl delete pods -l app=spread --wait=false`.',
      ],
      solution: solveWith('scheduler-score', 'score'),
    },
    {
      id: 'your-turn',
      title: 'Run a batch Job',
      isUnguided: true,
      view: 'workloads',
      highlight: ['Job/batch'],
      text:
        'Extend your scheduler so that the Job in `scheduler-tests/batch.yaml` completes on the ' +
        'workers, without changing the manifest.',
      done: 'all 12 pods ran, and no node was asked for more CPU than it has.',
      hints: [
        'A pod fits if its CPU request, plus those of the node’s other pods, is within ' +
          '`status.allocatable.cpu`. Pods that have finished don’t count.',
        'A pod that doesn’t fit gets no further events. Try it again when another pod finishes, ' +
          'or after a short wait.',
        'Compare your code with `solutions/scheduler.ts`. Save, then run ' +
          '`kubectl replace --force -f scheduler-tests/batch.yaml`.',
      ],
      solution: solveWith('scheduler', 'batch', 25),
    },
  ],
};
