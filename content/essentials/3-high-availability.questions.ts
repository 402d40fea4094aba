import type { CheckpointQuestion } from '../checkpoint-question.ts';

export const questions: readonly CheckpointQuestion[] = [
  {
    id: 'essentials-high-availability-load-balancer-fails',
    step: '/essentials/high-availability/#api-servers-share-the-load',
    topic: 'What depends on the API’s load balancer',
    ask:
      'A cluster has three healthy control-plane nodes behind a single load balancer. The load ' +
      'balancer’s host loses power. What can still reach the API, with no change to its settings?',
    options: [
      {
        text: 'The workers, but not `kubectl`',
        why: 'The workers connect through the load balancer too.',
      },
      {
        text: '`kubectl`, but not the workers',
        why:
          '`kubectl` knows one address, the load balancer’s. It doesn’t look for other API ' +
          'servers.',
      },
      {
        text: 'Both `kubectl` and the workers',
        why:
          'The API servers are healthy, but clients don’t fall back to connecting to them ' +
          'directly.',
      },
      {
        text: 'Neither `kubectl` nor the workers',
        right: true,
        why: 'Both connect to the load balancer’s address, so it has to be redundant too.',
      },
    ],
    source: 'https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/ha-topology/',
  },
  {
    id: 'essentials-high-availability-network-split',
    step: '/essentials/high-availability/#etcd-needs-a-quorum',
    topic: 'When etcd can accept writes',
    ask:
      'An etcd cluster has five members: two in room A, including the leader, and three in room ' +
      'B. The network between the rooms fails. A minute later, which members can accept writes?',
    options: [
      {
        text: 'Those in room A',
        why: 'Even a leader needs a majority to store a write, and two of five isn’t one.',
      },
      {
        text: 'Those in room B',
        right: true,
        why: 'Three of five is a quorum, so they elect a new leader and carry on.',
      },
      {
        text: 'Those in both rooms',
        why: 'Only one side can have a majority, which is what prevents conflicting writes.',
      },
      {
        text: 'Those in neither room',
        why: 'etcd doesn’t need every member, or the old leader. Any majority can elect a new one.',
      },
    ],
    source: 'https://etcd.io/docs/v3.6/op-guide/failures/',
  },
  {
    id: 'essentials-high-availability-more-schedulers',
    step: '/essentials/high-availability/#one-leader-works-while-the-others-stand-by',
    topic: 'Why only one scheduler is active',
    ask:
      'Hoping to get new pods placed faster, your team grows the control plane from three nodes ' +
      'to five, each with a scheduler. How many schedulers take part in placing the next hundred ' +
      'pods?',
    options: [
      {
        text: 'One',
        right: true,
        why:
          'Only the scheduler that holds the Lease works. The others are standbys, so they add ' +
          'no speed.',
      },
      {
        text: 'Three',
        why: 'Schedulers don’t vote on where a pod goes, so they need no majority.',
      },
      {
        text: 'Four',
        why: 'The leader doesn’t hand out work to the other four. It does everything itself.',
      },
      { text: 'Five', why: 'API servers share their load, but schedulers use leader election.' },
    ],
    ordered: true,
    source: 'https://kubernetes.io/docs/concepts/architecture/leases/',
  },
  {
    id: 'essentials-high-availability-safe-to-power-off',
    step: '/essentials/high-availability/#stacked-etcd-lose-one-node-then-two',
    topic: 'What losing a node costs with stacked etcd',
    ask:
      'You have to power off one of this cluster’s control-plane nodes now, before anything is ' +
      'repaired. Which can you choose without taking the API down? (Ignore `worker-1`: its ' +
      'kubelet hasn’t switched to a healthy API server yet.)',
    figure: {
      lesson: 'stacked',
      after: 'member',
      view: 'architecture',
      shows: ['etcd on cp-2: stopped', 'etcd on cp-1', 'etcd on cp-3'],
    },
    options: [
      {
        text: '`cp-2`, but no other',
        right: true,
        why: 'Its etcd member is already stopped, so the two members that form the quorum stay up.',
      },
      {
        text: '`cp-3`, but no other',
        why:
          'Its etcd member isn’t the leader, but it’s one of the last two, so the quorum needs ' +
          'it.',
      },
      {
        text: 'Any of the three',
        why: 'That’s true when all three etcd members are up, but one is stopped.',
      },
      {
        text: 'None of the three',
        why: 'The API already works without the etcd member on `cp-2`, so that node can go.',
      },
    ],
    source: 'https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/ha-topology/',
  },
  {
    id: 'essentials-high-availability-remaining-margin',
    step: '/essentials/high-availability/#external-etcd-the-same-failures',
    topic: 'Which failures external etcd survives',
    ask:
      'Starting from the state in the diagram, what’s the most that this cluster could still ' +
      'lose and keep its API working?',
    figure: {
      lesson: 'external',
      after: 'one-member',
      view: 'architecture',
      shows: ['etcd-1: powered off', 'etcd on etcd-2', 'etcd on etcd-3', '3 of 3 API servers up'],
    },
    options: [
      {
        text: 'Two control-plane nodes and one etcd host',
        why: '`etcd-1` is already off. Losing another would leave one member of three.',
      },
      {
        text: 'One control-plane node, but no etcd host',
        why: 'These nodes run no etcd members, and API servers need no majority, so two can go.',
      },
      {
        text: 'Two control-plane nodes, but no etcd host',
        right: true,
        why:
          'One API server is enough. With `etcd-1` off, both remaining members are needed for a ' +
          'quorum.',
      },
      {
        text: 'One control-plane node and one etcd host',
        why: 'etcd has no member to spare, because `etcd-1` is already off.',
      },
    ],
    source: 'https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/ha-topology/',
  },
  {
    id: 'essentials-high-availability-uneven-zones',
    step: '/essentials/high-availability/#prove-your-design',
    topic: 'How to spread a control plane across zones',
    ask:
      'Five stacked control-plane nodes are spread over three availability zones: three in zone ' +
      'A, one in B and one in C. Which zone outages does the API survive?',
    options: [
      {
        text: 'B or C, or both at once',
        right: true,
        why: 'Zone A holds a quorum by itself. That also makes it a single point of failure.',
      },
      {
        text: 'B or C, but not both at once',
        why: 'The quorum counts members, not zones, and zone A has three of the five.',
      },
      {
        text: 'Any one zone, but not two',
        why: 'Losing zone A leaves two members of five, which isn’t a quorum.',
      },
      {
        text: 'Any one zone, or any two',
        why: 'An API server would survive, but etcd has no quorum without zone A.',
      },
    ],
    source: 'https://etcd.io/docs/v3.6/faq/',
  },
];
