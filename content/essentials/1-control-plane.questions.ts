import type { CheckpointQuestion } from '../checkpoint-question.ts';

export const questions: readonly CheckpointQuestion[] = [
  {
    id: 'essentials-control-plane-added-container',
    step: '/essentials/control-plane/#the-api-server-handles-every-api-request',
    topic: 'What each of the API server’s checks does',
    ask:
      'You create a pod with one container. The pod that’s saved has two, because your company ' +
      'adds a monitoring container to every pod. Which of the API server’s checks added it?',
    options: [
      {
        text: 'Validation',
        why: 'Validation refuses an object with invalid fields. It never changes one.',
      },
      { text: 'Authorization', why: 'Authorization only decides whether you may create the pod.' },
      {
        text: 'Admission',
        right: true,
        why: 'Admission applies policies, and it can change a request as well as reject it.',
      },
      { text: 'Authentication', why: 'Authentication only establishes who sent the request.' },
    ],
    source: 'https://kubernetes.io/docs/concepts/security/controlling-access/',
  },
  {
    id: 'essentials-control-plane-snapshot-contents',
    step: '/essentials/control-plane/#etcd-stores-the-clusters-state',
    topic: 'What an etcd snapshot contains',
    ask:
      'A database runs in a pod, from an image that your team built. It saves customer orders on ' +
      'its node’s disk. Every disk in the cluster is lost. Which of these can last night’s etcd ' +
      'snapshot bring back?',
    options: [
      {
        text: 'The image, but not the orders',
        why: 'The pod object only names its image. The image itself isn’t in etcd.',
      },
      {
        text: 'Neither the image nor the orders',
        right: true,
        why:
          'etcd holds objects, such as the pod’s definition. Images and application data need ' +
          'their own backups.',
      },
      {
        text: 'The orders, but not the image',
        why: 'The orders were files on a node. They were never in etcd.',
      },
      {
        text: 'Both the image and the orders',
        why: 'A snapshot copies the cluster’s objects, not the contents of its nodes’ disks.',
      },
    ],
    source: 'https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/',
  },
  {
    id: 'essentials-control-plane-pod-too-large',
    step: '/essentials/control-plane/#the-scheduler-picks-a-node',
    topic: 'What happens to a pod that fits on no node',
    ask:
      'Each of your three workers has 4 GB of memory. You create a pod that requests 6 GB. How ' +
      'far does it get?',
    options: [
      {
        text: 'It’s saved, but never assigned to a node',
        right: true,
        why:
          'The scheduler filters out every node that lacks the requested memory, so the pod ' +
          'stays `Pending`.',
      },
      {
        text: 'It’s refused, and never saved in etcd',
        why:
          'The API server doesn’t check whether a pod fits anywhere. ' +
          'That’s the scheduler’s job.',
      },
      {
        text: 'It’s assigned to a node, but never started',
        why: 'The scheduler only picks among nodes that have room, and none does.',
      },
      {
        text: 'It’s started, and runs until memory runs out',
        why: 'The whole request has to fit on one node before the pod can start.',
      },
    ],
    source: 'https://kubernetes.io/docs/concepts/scheduling-eviction/kube-scheduler/',
  },
  {
    id: 'essentials-control-plane-delete-every-pod',
    step: '/essentials/control-plane/#the-scheduler-picks-a-node',
    topic: 'Which component creates pods, and which places them',
    ask:
      'In this cluster, you use `kubectl` to delete every pod of the Deployment `shop`. What do ' +
      'you find a minute later?',
    figure: {
      lesson: 'wish',
      after: 'no-node',
      view: 'architecture',
      shows: ['kube-scheduler on cp-1: stopped', 'kube-controller-manager on cp-1'],
    },
    options: [
      {
        text: 'New pods are running on the workers',
        why: 'A replacement doesn’t inherit a node. It needs the scheduler, which is stopped.',
      },
      {
        text: 'The old pods are gone, with no new ones',
        why:
          'That happens without the controller manager. Here it’s running, so it creates ' +
          'replacements.',
      },
      {
        text: 'New pods exist, but aren’t running',
        right: true,
        why:
          'The controller manager creates replacements, but the scheduler is stopped, so they ' +
          'get no node.',
      },
      {
        text: 'The old pods are still running',
        why: 'Deleting a pod doesn’t involve the scheduler, the only stopped component.',
      },
    ],
    source: 'https://kubernetes.io/docs/concepts/overview/components/',
  },
  {
    id: 'essentials-control-plane-catching-up',
    step: '/essentials/control-plane/#controllers-keep-the-desired-state',
    topic: 'How a controller reconciles after an outage',
    ask:
      'A Deployment has two pods. While the controller manager is stopped, you scale it to five ' +
      'replicas, and a teammate deletes one pod. How many pods does the controller manager ' +
      'create when it’s back?',
    options: [
      {
        text: 'None',
        why: 'It doesn’t need to see changes happen. It compares what’s desired with what exists.',
      },
      {
        text: 'One',
        why: 'The API server saved your change, so the desired state is now five replicas.',
      },
      {
        text: 'Three',
        why: 'That leaves one too few. Deleting a pod doesn’t lower the desired count.',
      },
      {
        text: 'Four',
        right: true,
        why: 'Five are desired and one exists, so it creates the difference.',
      },
    ],
    ordered: true,
    source: 'https://kubernetes.io/docs/concepts/workloads/controllers/replicaset/',
  },
  {
    id: 'essentials-control-plane-worker-lost-in-outage',
    step: '/essentials/control-plane/#when-the-control-plane-goes-down',
    topic: 'What a cluster can and can’t do without its API server',
    ask:
      'A Deployment has three pods, one on each of three workers. The API server goes down ' +
      'and stays down. Then one worker loses power. Half an hour later, what has happened ' +
      'to that worker’s pod, and to the other two?',
    options: [
      {
        text: 'It’s been replaced, and the others are still running',
        why: 'Controllers create pods through the API server, so they can’t replace this one.',
      },
      {
        text: 'It’s been replaced, and the others have stopped',
        why:
          'It’s the reverse: creating a pod needs the API server, and keeping one running ' +
          'doesn’t.',
      },
      {
        text: 'It hasn’t been replaced, and the others have stopped',
        why: 'Workers keep their pods running when they lose contact with the API server.',
      },
      {
        text: 'It hasn’t been replaced, and the others are still running',
        right: true,
        why: 'Running pods don’t need the API server, but creating a replacement does.',
      },
    ],
    source: 'https://kubernetes.io/docs/tasks/debug/debug-cluster/',
  },
];
