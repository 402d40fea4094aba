import type { CheckpointQuestion } from '../../checkpoint-question.ts';

export const questions: readonly CheckpointQuestion[] = [
  {
    id: 'quorum-three-sites',
    step: '/quorum/#quorum-and-split-brain',
    topic: 'How member placement decides which failures etcd survives',
    ask:
      'Six etcd members run in three zones: three in A, two in B and one in C. The leader ' +
      'is in B. Which zones could etcd lose, one at a time, and still have a quorum?',
    options: [
      {
        text: 'Zone A or zone C',
        why:
          'The leader can be replaced, so B isn’t special. Losing A leaves exactly half of the ' +
          'members, which isn’t a majority.',
      },
      {
        text: 'Zone C, and no other',
        why: 'Losing B leaves four of six members. That’s a quorum, so they elect a new leader.',
      },
      {
        text: 'Zone B or zone C',
        right: true,
        why:
          'The quorum of six is four. Losing B leaves four, and losing C leaves five, but ' +
          'losing A leaves only three.',
      },
      {
        text: 'Any of the three zones',
        why:
          'Three zones aren’t enough if one holds half of the members. Three of six isn’t a ' +
          'majority.',
      },
    ],
    source: 'https://etcd.io/docs/v3.6/faq/',
  },
  {
    id: 'quorum-lagging-candidate',
    step: '/quorum/#stop-one-member',
    topic: 'Why a new leader has every committed write',
    ask:
      'In a three-member etcd cluster, a write returns `OK` once the leader and member B have ' +
      'stored it. The leader crashes before member C gets it, and C asks for votes first. ' +
      'What’s the outcome?',
    options: [
      {
        text: 'B becomes leader, and the write survives',
        right: true,
        why:
          'B won’t vote for a candidate whose log is behind its own. Only B can win, and it ' +
          'then sends C the write.',
      },
      {
        text: 'C becomes leader, and the write survives',
        why:
          'A new leader doesn’t fetch missing writes from followers. C needs B’s vote, and ' +
          'can’t get it while it’s behind.',
      },
      {
        text: 'C becomes leader, and the write is lost',
        why: 'Asking first isn’t enough. B refuses to vote for C, whose log lacks the write.',
      },
      {
        text: 'B becomes leader, and the write is lost',
        why:
          'Two of three members stored the write, so it’s committed. It didn’t have to reach ' +
          'all three.',
      },
    ],
    source: 'https://etcd.io/docs/v3.6/op-guide/failures/',
  },
  {
    id: 'quorum-isolated-leader-read',
    step: '/quorum/#partition-the-network',
    topic: 'What reads return on the minority side of a partition',
    ask:
      'A partition isolates etcd’s leader. The other two members then change a key from `blue` ' +
      'to `green`. You read that key from the isolated member, first with the defaults and ' +
      'then with a serializable read. What do you get?',
    options: [
      {
        text: '`blue`, then an error',
        why:
          'It’s the other way around: the default read needs a quorum, and the serializable ' +
          'one doesn’t.',
      },
      {
        text: '`blue` from both reads',
        why: 'Even a leader has to check with a majority before it answers a linearizable read.',
      },
      {
        text: 'An error from both reads',
        why: 'A serializable read involves no other member, so it works during a partition.',
      },
      {
        text: 'An error, then `blue`',
        right: true,
        why:
          'A default read is linearizable, so it needs a quorum. A serializable read returns ' +
          'the member’s own data, even if it’s stale.',
      },
    ],
    source: 'https://etcd.io/docs/v3.6/learning/api_guarantees/',
  },
];
