import type { CheckpointQuestion } from '../../checkpoint-question.ts';

export const questions: readonly CheckpointQuestion[] = [
  {
    id: 'external-remaining-tolerance',
    step: '/external/#power-off-a-second-etcd-host',
    topic: 'How etcd hosts and control-plane nodes fail independently',
    ask:
      'This cluster is in the state shown when `etcd-2` and `cp-3` lose power. Nothing else' +
      ' changes. Which of those two must come back for the API to work?',
    figure: {
      lesson: 'external',
      after: 'one-member',
      view: 'architecture',
      shows: ['etcd-1: powered off', '2 of 3 members up', '3 of 3 API servers up'],
    },
    options: [
      {
        text: '`cp-3`, but not `etcd-2`',
        why:
          'The other two API servers can cover for `cp-3`, but only if etcd has a quorum. With ' +
          '`etcd-1` off, that takes `etcd-2`.',
      },
      {
        text: '`etcd-2`, but not `cp-3`',
        right: true,
        why:
          '`etcd-1` is already off, so etcd needs `etcd-2` for a quorum. Any one API server is ' +
          'enough.',
      },
      {
        text: 'Both `etcd-2` and `cp-3`',
        why:
          '`cp-3` runs no etcd member, and the other two nodes can serve the API and take over ' +
          'its leader Leases.',
      },
      {
        text: 'Neither `etcd-2` nor `cp-3`',
        why:
          'That would be true of a healthy cluster, but `etcd-1` is already off. One member of ' +
          'three isn’t a quorum.',
      },
    ],
    source: 'https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/ha-topology/',
  },
  {
    id: 'external-what-moving-buys',
    step: '/external/#choosing-a-topology',
    topic: 'What the external topology does and doesn’t improve',
    ask:
      'You have three stacked control-plane nodes. You can either add two more, or move ' +
      'etcd to three hosts of its own. Which benefit comes only with external etcd?',
    options: [
      {
        text: 'The API survives losing two control-plane nodes',
        why:
          'That’s true of both designs. Losing two of five stacked nodes leaves three etcd ' +
          'members and three API servers.',
      },
      {
        text: 'Losing two etcd members leaves the quorum intact',
        why: 'That takes five members. Three tolerate one failure, wherever they run.',
      },
      {
        text: 'Upgrading a control-plane node upgrades etcd too',
        why: 'That’s a benefit of stacked etcd. You upgrade external etcd separately.',
      },
      {
        text: 'Rebuilding a control-plane node leaves etcd’s membership alone',
        right: true,
        why:
          'The members are on their own hosts. Rebuilding a stacked node means removing its ' +
          'member and adding a new one.',
      },
    ],
    source: 'https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/ha-topology/',
  },
];
