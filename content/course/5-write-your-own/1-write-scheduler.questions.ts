import type { CheckpointQuestion } from '../../checkpoint-question.ts';

export const questions: readonly CheckpointQuestion[] = [
  {
    id: 'write-scheduler-unfiltered-bindings',
    step: '/write-scheduler/#watch-for-unscheduled-pods',
    topic: 'What a bound pod needs in order to start',
    ask:
      'Your scheduler has no filter. In this cluster, it binds one small pod to `worker-1` and ' +
      'another to `worker-2`. Where does a pod start?',
    figure: {
      lesson: 'write-scheduler',
      after: 'filter',
      view: 'architecture',
      shows: ['worker-1: Ready, cordoned', 'kubelet on worker-2: stopped'],
    },
    options: [
      {
        text: 'Only on `worker-2`',
        why:
          'Its existing containers still run, but starting a new one takes a kubelet. The ' +
          'cordon on `worker-1` doesn’t stop a bound pod.',
      },
      {
        text: 'On both workers',
        why: 'Both Bindings are accepted, but the kubelet on `worker-2` is stopped.',
      },
      {
        text: 'On neither worker',
        why: 'Neither the API server nor the kubelet enforces the cordon on `worker-1`.',
      },
      {
        text: 'Only on `worker-1`',
        right: true,
        why:
          'A cordon is only an instruction to schedulers, so that kubelet runs the pod. ' +
          '`worker-2` has no running kubelet to start one.',
      },
    ],
    source: 'https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/',
  },
  {
    id: 'write-scheduler-bound-to-full-node',
    step: '/write-scheduler/#your-turn',
    topic: 'What happens when a scheduler ignores resource requests',
    ask:
      'A new pod requests one CPU, and your scheduler binds it to `worker-1`. The applications ' +
      'in this cluster are all idle. What happens to the pod?',
    figure: {
      lesson: 'scheduler',
      after: 'fit',
      view: 'workloads',
      shows: ['worker-1: CPU requests 2 of 2', 'worker-2: CPU requests 500m of 2'],
    },
    options: [
      {
        text: 'It fails on `worker-1`',
        right: true,
        why:
          'All of that node’s CPU is already requested, so its kubelet fails the pod with ' +
          '`OutOfcpu`.',
      },
      {
        text: 'It runs on `worker-1`',
        why: 'The kubelet adds up requests, not actual use, and both CPUs on `worker-1` are taken.',
      },
      {
        text: 'It waits on `worker-1`',
        why:
          'The kubelet doesn’t queue a pod until there’s room. A pod can wait for room only ' +
          'before it’s bound.',
      },
      {
        text: 'It runs on `worker-2`',
        why: 'There’s room there, but a bound pod is never sent back to be scheduled again.',
      },
    ],
    source: 'https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/',
  },
  {
    id: 'write-scheduler-minimal-permissions',
    step: '/write-scheduler/#bind-a-pod-by-hand',
    topic: 'The one write that a scheduler has to make',
    ask:
      'Your scheduler’s ServiceAccount can read and watch pods and nodes. It chooses a node ' +
      'for each pod, but gets `Forbidden` when it tries to assign one. Which permission does ' +
      'it need?',
    options: [
      {
        text: '`patch` on `pods`',
        why: 'You can’t edit an existing pod’s `nodeName`, whatever your permissions are.',
      },
      {
        text: '`update` on `pods/status`',
        why: 'The assignment is in the pod’s spec, which a status update can’t change.',
      },
      {
        text: '`create` on `pods/binding`',
        right: true,
        why: 'A scheduler creates a Binding, and the API server then sets the pod’s `nodeName`.',
      },
      {
        text: '`update` on `nodes`',
        why: 'A Node has no list of its pods. The assignment is recorded in the pod.',
      },
    ],
    source: 'https://kubernetes.io/docs/concepts/scheduling-eviction/kube-scheduler/',
  },
  {
    id: 'write-scheduler-crashed-scheduler',
    step: '/write-scheduler/#in-production',
    topic: 'What depends on a custom scheduler staying up',
    ask:
      'A Deployment’s pods name your scheduler, which has been down for an hour. ' +
      'kube-scheduler is healthy. One replica’s container crashes, and another replica’s pod ' +
      'is deleted. Which replicas are soon running again?',
    options: [
      {
        text: 'Only the deleted one',
        why:
          'Its replacement is created, but nothing schedules it. A container restart needs no ' +
          'scheduler.',
      },
      {
        text: 'Only the crashed one',
        right: true,
        why:
          'The kubelet restarts a container in place. The deleted pod’s replacement needs a ' +
          'node, and waits for your scheduler.',
      },
      {
        text: 'Both of the replicas',
        why: 'kube-scheduler never takes over pods that name another scheduler.',
      },
      {
        text: 'Neither of the replicas',
        why: 'The crashed container’s pod already has a node, so its kubelet restarts it.',
      },
    ],
    source: 'https://kubernetes.io/docs/tasks/extend-kubernetes/configure-multiple-schedulers/',
  },
  {
    id: 'write-scheduler-taints-only-filter',
    step: '/write-scheduler/#filter-out-nodes-that-cant-take-a-pod',
    topic: 'How node problems reach a scheduler as taints',
    ask:
      'Your scheduler’s only filter skips nodes with a `NoSchedule` or `NoExecute` taint. ' +
      'A few minutes ago, one worker was cordoned and another became `NotReady`. Which ' +
      'does the filter skip?',
    options: [
      {
        text: 'Only the cordoned worker',
        why: 'The control plane also turns a failing `Ready` condition into taints.',
      },
      {
        text: 'Both of those workers',
        right: true,
        why:
          'The control plane taints cordoned and unhealthy nodes, so checking taints covers ' +
          'both.',
      },
      {
        text: 'Only the `NotReady` worker',
        why:
          'A cordon sets `spec.unschedulable`, and the control plane adds a matching ' +
          '`NoSchedule` taint.',
      },
      {
        text: 'Neither of those workers',
        why:
          'Taints don’t only come from administrators. The control plane adds them in both of ' +
          'these cases.',
      },
    ],
    source: 'https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/',
  },
  {
    id: 'write-scheduler-stale-cache',
    step: '/write-scheduler/#score-the-feasible-nodes',
    topic: 'Why a scheduler assumes the pods that it binds',
    ask:
      'Your scheduler picks the node with the fewest assigned pods. To speed it up, you count ' +
      'them in a cache that a watch updates. Single pods still spread evenly, but bursts pile ' +
      'up on one node. When should it start counting a pod?',
    options: [
      {
        text: 'When it chooses the pod’s node',
        right: true,
        why:
          'A binding takes a moment to reach the cache. kube-scheduler assumes it will ' +
          'succeed, counts the pod right away, and undoes that if the binding fails.',
      },
      {
        text: 'When the watch reports the binding',
        why:
          'That’s what it does now. In a burst, it makes many decisions before the first event ' +
          'arrives.',
      },
      {
        text: 'When the pod’s phase is `Running`',
        why: 'That’s seconds later, so even more decisions would use the old counts.',
      },
      {
        text: 'When the pod is first created',
        why: 'The pod has no node yet, so there’s no count to add it to.',
      },
    ],
    source: 'https://kubernetes.io/docs/concepts/scheduling-eviction/scheduling-framework/',
  },
  {
    id: 'write-scheduler-no-retry',
    step: '/write-scheduler/#your-turn',
    topic: 'Why a scheduler has to retry the pods that didn’t fit',
    ask:
      'Your scheduler tries to place a pod whenever its watch reports that pod, and at no ' +
      'other time. One pod didn’t fit anywhere. You’ve since added an empty node, but the pod ' +
      'is still `Pending`. What would get it scheduled?',
    options: [
      {
        text: 'Adding any label to the new node',
        why: 'That changes the Node, but the waiting pod gets no event.',
      },
      {
        text: 'Deleting a pod from a full node',
        why: 'That frees up room, but the event is about the deleted pod, not the waiting one.',
      },
      {
        text: 'Restarting the new node’s kubelet',
        why:
          'A kubelet sees only the pods that are bound to its node. It never asks for ' +
          'unscheduled ones.',
      },
      {
        text: 'Adding any label to that pod',
        right: true,
        why:
          'Any change to the pod produces a watch event for it. kube-scheduler keeps such pods ' +
          'in a queue, and retries when the cluster changes.',
      },
    ],
    source: 'https://kubernetes.io/docs/concepts/scheduling-eviction/scheduling-framework/',
  },
  {
    id: 'write-scheduler-pack-batch-pods',
    step: '/write-scheduler/#in-production',
    topic: 'When you don’t need a scheduler of your own',
    ask:
      'On your kubeadm cluster, batch pods should go to the fullest node that has room, ' +
      'while other pods keep spreading out. Which approach leaves you the least to build ' +
      'and operate?',
    options: [
      {
        text: 'A custom plugin in kube-scheduler',
        why:
          'You’d have to build and maintain it, and kube-scheduler can already score nodes ' +
          'this way.',
      },
      {
        text: 'A second instance of kube-scheduler',
        why:
          'That’s another component to operate, and two schedulers can both claim a node’s ' +
          'last CPU.',
      },
      {
        text: 'A second profile in kube-scheduler',
        right: true,
        why:
          'A profile gives the same process another `schedulerName` with its own settings, ' +
          'such as packing nodes tightly.',
      },
      {
        text: 'A node affinity rule in the pods',
        why: 'Node affinity matches labels. It can’t tell how full a node is.',
      },
    ],
    source: 'https://kubernetes.io/docs/reference/scheduling/config/',
  },
];
