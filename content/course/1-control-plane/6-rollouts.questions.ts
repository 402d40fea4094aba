import type { CheckpointQuestion } from '../../checkpoint-question.ts';

export const questions: readonly CheckpointQuestion[] = [
  {
    id: 'rollouts-surge-limits',
    step: '/rollouts/#rolling-updates-maxsurge-and-maxunavailable',
    topic: 'How maxSurge and maxUnavailable limit a rollout',
    ask:
      'A Deployment has six healthy replicas, `maxSurge: 1` and `maxUnavailable: 2`. You ' +
      'release a version whose pods never become ready. Which pods exist once the rollout ' +
      'stalls?',
    options: [
      {
        text: 'Four old pods and one new one',
        why:
          '`maxSurge` limits the total to seven. New pods also take the places of the two that ' +
          'were removed.',
      },
      {
        text: 'Four old pods and three new ones',
        right: true,
        why:
          'Four must stay available, and seven may exist in total, which leaves room for three ' +
          'new pods.',
      },
      {
        text: 'Five old pods and three new ones',
        why: 'That swaps the two fields. Here, two replicas may be missing, and one may be extra.',
      },
      {
        text: 'Six old pods and one new one',
        why:
          'That needs `maxUnavailable: 0`. Here, two old pods can go ' +
          'before any new one is ready.',
      },
    ],
    source: 'https://kubernetes.io/docs/concepts/workloads/controllers/deployment/',
  },
  {
    id: 'rollouts-undo-after-scaling',
    step: '/rollouts/#roll-back-with-kubectl-rollout-undo',
    topic: 'What a rollback restores',
    ask:
      'One `kubectl apply` changes a Deployment’s image, and raises its replicas from three to ' +
      'six. The new version has a bug, so you run `kubectl rollout undo`. What ends up running?',
    options: [
      {
        text: 'Six pods with the old image',
        right: true,
        why: 'A revision holds only the pod template, and the replica count isn’t part of that.',
      },
      {
        text: 'Three pods with the old image',
        why:
          '`undo` restores the pod template, not the whole manifest, so ' +
          'the replica count stays.',
      },
      {
        text: 'Three pods with the new image',
        why: 'Scaling creates no revision, so it isn’t what `undo` reverses.',
      },
      {
        text: 'Six pods with the new image',
        why: 'Restoring the template starts a rollout, which replaces the running pods.',
      },
    ],
    source: 'https://kubernetes.io/docs/concepts/workloads/controllers/deployment/',
  },
  {
    id: 'rollouts-drain-with-no-room',
    step: '/rollouts/#finish-the-drain',
    topic: 'How a PodDisruptionBudget paces a drain',
    ask:
      'In this cluster, you set `shop`’s PodDisruptionBudget to `minAvailable: 3`, then drain ' +
      '`worker-2` with `--force --ignore-daemonsets`. What happens to the `shop` pods on that ' +
      'node?',
    figure: {
      lesson: 'rollouts',
      after: 'budget',
      view: 'workloads',
      shows: [
        'worker-1: Ready, cordoned',
        'worker-2: Ready',
        'Deployment shop: 4 desired, 4 ready',
      ],
    },
    options: [
      {
        text: 'Both are evicted, and their replacements run',
        why: 'The replacements would need a node, and `worker-1` is cordoned.',
      },
      {
        text: 'Both are evicted, and their replacements are `Pending`',
        why: 'That would leave two available. `--force` doesn’t override a budget.',
      },
      {
        text: 'Neither is evicted, and no replacement is created',
        why:
          'Four are available, so the budget allows one eviction. A drain doesn’t check for room ' +
          'elsewhere.',
      },
      {
        text: 'One is evicted, and its replacement is `Pending`',
        right: true,
        why:
          '`worker-1` is cordoned too, so the replacement can’t run, and the budget blocks the ' +
          'second eviction.',
      },
    ],
    source: 'https://kubernetes.io/docs/concepts/workloads/pods/disruptions/',
  },
];
