import type { CheckpointQuestion } from '../../checkpoint-question.ts';

export const questions: readonly CheckpointQuestion[] = [
  {
    id: 'overload-growth',
    step: '/overload/#what-a-list-request-costs',
    topic: 'How the cost of list requests grows with a cluster',
    ask:
      'Each pod of a DaemonSet lists all the cluster’s pods once a minute. Production has ' +
      'five times as many nodes as staging, and five times as many pods. How much data do ' +
      'those lists return in total, compared with staging?',
    options: [
      {
        text: 'About the same amount',
        why:
          'Even when a list comes from its cache, the API server sends every object to every ' +
          'client.',
      },
      {
        text: 'About 5 times as much',
        why: 'That counts either the extra clients or the longer lists, but both have grown.',
      },
      {
        text: 'About 10 times as much',
        why: 'The two factors multiply, because each extra client also gets the longer list.',
      },
      {
        text: 'About 25 times as much',
        right: true,
        why: 'Five times as many clients each ask for five times as many objects.',
      },
    ],
    ordered: true,
    source: 'https://kubernetes.io/docs/concepts/cluster-administration/flow-control/',
  },
  {
    id: 'overload-borrowed-seats',
    step: '/overload/#api-priority-and-fairness',
    topic: 'Why a small priority level may not contain a client',
    ask:
      'You give a noisy client its own priority level, with shares worth about 30 seats. One ' +
      'API server’s metrics show that level using 200 seats, while the other levels are quiet. ' +
      'What should you change?',
    options: [
      {
        text: 'Lower the FlowSchema’s `matchingPrecedence`',
        why:
          'That helps when another FlowSchema matches first. These requests already reach the ' +
          'right level.',
      },
      {
        text: 'Limit how much the level can borrow',
        right: true,
        why: 'A busy level borrows idle seats from the others, so a small share doesn’t cap it.',
      },
      {
        text: 'Limit how many requests the level can queue',
        why:
          'Queued requests don’t hold seats. A shorter queue only means that the excess is ' +
          'rejected sooner.',
      },
      {
        text: 'Narrow the FlowSchema to list requests',
        why:
          'That moves the client’s other requests to another level. Its lists could still take ' +
          'as many seats.',
      },
    ],
    source: 'https://kubernetes.io/docs/concepts/cluster-administration/flow-control/',
  },
];
