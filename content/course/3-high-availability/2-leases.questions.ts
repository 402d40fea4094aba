import type { CheckpointQuestion } from '../../checkpoint-question.ts';

export const questions: readonly CheckpointQuestion[] = [
  {
    id: 'leases-which-leaders-change',
    step: '/leases/#the-etcd-leader-and-the-lease',
    topic: 'Why etcd’s election and the Leases are independent',
    ask: 'In this cluster, `cp-2` is about to lose power. Which components will need a new leader?',
    figure: {
      lesson: 'leases',
      after: 'two-elections',
      view: 'architecture',
      shows: [
        'etcd on cp-2: leader',
        'kube-scheduler on cp-1: leader',
        'kube-controller-manager on cp-1: leader',
      ],
    },
    options: [
      {
        text: 'The scheduler, but not etcd',
        why:
          'The scheduler on `cp-2` is a standby. The only leader on that node is the etcd ' +
          'member.',
      },
      {
        text: 'etcd, but not the scheduler',
        right: true,
        why:
          'Only etcd’s leader is on `cp-2`. Electing another takes a second or two, so the ' +
          'scheduler on `cp-1` still renews its Lease in time.',
      },
      {
        text: 'Both etcd and the scheduler',
        why:
          'A Lease is an ordinary object, and survives an etcd election. The scheduler on ' +
          '`cp-1` keeps renewing it.',
      },
      {
        text: 'Neither etcd nor the scheduler',
        why:
          'etcd keeps its quorum, but its leader is on `cp-2`, so the other two members have ' +
          'to elect one.',
      },
    ],
    source: 'https://kubernetes.io/docs/concepts/architecture/leases/',
  },
  {
    id: 'leases-paused-leader',
    step: '/leases/#when-the-old-leader-returns',
    topic: 'What it means that leader election has no fencing',
    ask:
      'The leading controller manager freezes for a minute, and a standby takes its Lease. ' +
      'When the old leader resumes, it immediately sends a request to create a pod. What ' +
      'happens?',
    options: [
      {
        text: 'The pod is rejected, and the old leader exits',
        why: 'The API server doesn’t check who holds a Lease when it handles other requests.',
      },
      {
        text: 'The pod is created, and the old leader exits',
        right: true,
        why:
          'There’s no fencing, so nothing rejects a former leader’s writes. It exits only once ' +
          'it has failed to renew the Lease.',
      },
      {
        text: 'The pod is created, and the new leader exits',
        why:
          'A former leader has no priority. The new one keeps the Lease for as long as it ' +
          'renews it.',
      },
      {
        text: 'The pod is rejected, and both leaders exit',
        why:
          'The API server doesn’t detect competing leaders, and the new one is still renewing ' +
          'its Lease.',
      },
    ],
    source: 'https://pkg.go.dev/k8s.io/client-go/tools/leaderelection',
  },
];
