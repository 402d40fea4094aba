import type { CheckpointQuestion } from '../../checkpoint-question.ts';

export const questions: readonly CheckpointQuestion[] = [
  {
    id: 'controllers-scale-before-eviction',
    step: '/controllers/#node-failure-and-pod-eviction',
    topic: 'When a ReplicaSet stops counting a pod',
    ask:
      'In this cluster, you scale `shop` to five replicas. How many new pods are created in the ' +
      'next minute?',
    figure: {
      lesson: 'controllers',
      after: 'not-ready',
      view: 'workloads',
      shows: ['3 of 3 pods, 1 ready', 'worker-1: powered off', 'eviction in 4:'],
    },
    options: [
      {
        text: 'None',
        why: 'The controller manager is running, and a failed node doesn’t pause scaling.',
      },
      {
        text: 'Two',
        right: true,
        why:
          'The two pods on `worker-1` count as replicas until they’re evicted, which is over ' +
          'four minutes away.',
      },
      {
        text: 'Four',
        why:
          'Only one pod is ready, but the ReplicaSet also counts unready pods until they’re ' +
          'marked for deletion.',
      },
      {
        text: 'Five',
        why: 'Scaling leaves the pod template alone, so it doesn’t replace existing pods.',
      },
    ],
    ordered: true,
    source: 'https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/',
  },
  {
    id: 'controllers-replicaset-deleted',
    step: '/controllers/#the-deployment-and-replicaset-controllers',
    topic: 'How owners and controllers react to a deletion',
    ask:
      'While tidying up, a teammate runs `kubectl delete` on a healthy Deployment’s only ' +
      'ReplicaSet. What does the Deployment have a minute later?',
    options: [
      {
        text: 'A recreated ReplicaSet, with the old pods',
        why:
          'The old pods belonged to the deleted ReplicaSet, so the garbage collector deletes ' +
          'them.',
      },
      {
        text: 'No ReplicaSet, but still the old pods',
        why:
          'Pods are deleted with their owner, and the Deployment controller replaces a missing ' +
          'ReplicaSet.',
      },
      {
        text: 'No ReplicaSet, and no pods at all',
        why:
          'The Deployment’s desired state hasn’t changed, so its controller creates the ' +
          'ReplicaSet again.',
      },
      {
        text: 'A recreated ReplicaSet, with new pods',
        right: true,
        why:
          'The garbage collector deletes the old ReplicaSet’s pods, and the Deployment ' +
          'controller creates the ReplicaSet again.',
      },
    ],
    source: 'https://kubernetes.io/docs/concepts/workloads/controllers/replicaset/',
  },
  {
    id: 'controllers-label-restored',
    step: '/controllers/#reconciliation-loops',
    topic: 'How a ReplicaSet counts its pods',
    ask:
      'Yesterday you took a pod out of a three-replica ReplicaSet by changing its `app` label. ' +
      'It’s still running, and today you change the label back. What does the ReplicaSet ' +
      'controller do?',
    options: [
      {
        text: 'It creates one pod',
        why: 'It did that yesterday, when only two pods matched its selector.',
      },
      {
        text: 'It ignores that pod',
        why:
          'It keeps no record of the pods it released. Any matching pod ' +
          'without an owner counts.',
      },
      {
        text: 'It deletes one pod',
        right: true,
        why:
          'It replaced the pod yesterday, so four now match its ' +
          'selector, which is one too many.',
      },
      {
        text: 'It relabels that pod',
        why: 'It corrects the count by creating or deleting pods, never by changing their labels.',
      },
    ],
    source: 'https://kubernetes.io/docs/concepts/workloads/controllers/replicaset/',
  },
];
