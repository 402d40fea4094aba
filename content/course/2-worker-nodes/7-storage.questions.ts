import type { CheckpointQuestion } from '../../checkpoint-question.ts';

export const questions: readonly CheckpointQuestion[] = [
  {
    id: 'storage-drain-with-volumes',
    step: '/storage/#data-that-outlives-its-pod',
    topic: 'How a volume’s location limits where a pod runs',
    ask:
      'In this cluster, you uncordon `worker-2`, and then drain `worker-1`. Which workloads end ' +
      'up running on `worker-2`?',
    figure: {
      lesson: 'storage',
      after: 'statefulset',
      view: 'workloads',
      shows: [
        'on worker-1: 1Gi, Bound',
        'PersistentVolumeClaim cache-data',
        'Storage: not on a node',
        'PersistentVolumeClaim data-db-0',
      ],
    },
    options: [
      {
        text: 'Only `cache`',
        why:
          'Its volume ties `cache` to `worker-1`. The StatefulSet does replace its pods, because ' +
          'their kubelet confirms that they’ve stopped.',
      },
      {
        text: 'Both workloads',
        why: 'The `cache` volume is on `worker-1`, and Kubernetes doesn’t move data between nodes.',
      },
      {
        text: 'Only `db`',
        right: true,
        why:
          'The `db` volumes aren’t tied to a node. The `cache` volume is on `worker-1`, so its ' +
          'new pod stays `Pending`.',
      },
      {
        text: 'Neither workload',
        why:
          'A claim only restricts a pod if its volume does, and any node can reach the `db` ' +
          'volumes.',
      },
    ],
    source: 'https://kubernetes.io/docs/concepts/storage/persistent-volumes/',
  },
  {
    id: 'storage-empty-dir',
    step: '/storage/#restart-a-container',
    topic: 'How long an emptyDir volume lasts',
    ask:
      'A pod keeps uploads in an `emptyDir` volume on its node’s disk. On Monday, its container ' +
      'is `OOMKilled`. On Tuesday, it hangs and fails its liveness probe. Which event empties ' +
      'the volume?',
    options: [
      {
        text: 'Neither of the events',
        right: true,
        why:
          'Both restart the container in the same pod, and an `emptyDir` lasts as long as its ' +
          'pod.',
      },
      {
        text: 'Only the OOM kill',
        why: 'That kills the container, but the pod stays, and so do its volumes.',
      },
      {
        text: 'Only the probe failure',
        why: 'A liveness probe restarts the container. It doesn’t replace the pod.',
      },
      {
        text: 'Both of the events',
        why: 'The container’s own files are lost each time, but an `emptyDir` belongs to the pod.',
      },
    ],
    source: 'https://kubernetes.io/docs/concepts/storage/volumes/',
  },
  {
    id: 'storage-scale-up-statefulset',
    step: '/storage/#statefulsets-stable-names-and-claims',
    topic: 'What a StatefulSet gives a new replica',
    ask:
      'The StatefulSet `db` has only ever had one replica, `db-0`, with a dynamically ' +
      'provisioned volume from `volumeClaimTemplates`. That volume holds a year of orders. You ' +
      'scale to two replicas. What does Kubernetes mount in `db-1`?',
    options: [
      {
        text: 'A new volume, with a copy of the orders',
        why: 'The template describes a claim. A StatefulSet never copies data between replicas.',
      },
      {
        text: 'The existing volume, for reading only',
        why: 'A StatefulSet has no notion of a read replica. Each pod gets its own claim.',
      },
      {
        text: 'The existing volume, for reading and writing',
        why:
          'A Deployment’s replicas would share one claim. `volumeClaimTemplates` creates one for ' +
          'each pod.',
      },
      {
        text: 'A new volume, with no orders in it',
        right: true,
        why: 'Each replica gets its own claim. Replicating the data is up to the database.',
      },
    ],
    source: 'https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/',
  },
];
