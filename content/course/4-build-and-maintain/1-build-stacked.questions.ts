import type { CheckpointQuestion } from '../../checkpoint-question.ts';

export const questions: readonly CheckpointQuestion[] = [
  {
    id: 'build-stacked-halfway-outage',
    step: '/build-stacked/#lose-one-of-two-control-plane-nodes',
    topic: 'Why membership changes need a quorum',
    ask:
      'You’re partway through building this cluster. One teammate suggests joining `cp-3` now, ' +
      'and another suggests removing `cp-2` with `etcdctl member remove`. Which would succeed?',
    figure: {
      lesson: 'build-stacked',
      after: 'two-members',
      view: 'architecture',
      shows: ['cp-2: powered off', 'etcd on cp-1: no quorum', 'cp-3: empty host'],
    },
    options: [
      {
        text: 'The join, but not the removal',
        why:
          'Two of three would be a quorum, but a join needs a working API, and a quorum to add ' +
          'the member.',
      },
      {
        text: 'Neither the join nor the removal',
        right: true,
        why:
          'Both change etcd’s membership, which takes a quorum. With two members, that means ' +
          'getting `cp-2` back first.',
      },
      {
        text: 'The removal, but not the join',
        why:
          'A removal has to be committed like any write, and `cp-1` can’t commit anything ' +
          'alone.',
      },
      {
        text: 'Both the join and the removal',
        why:
          'Both would work if `cp-2` were running. Without it, etcd can’t commit a membership ' +
          'change.',
      },
    ],
    source: 'https://etcd.io/docs/v3.6/op-guide/runtime-configuration/',
  },
  {
    id: 'build-stacked-same-afternoon',
    step: '/build-stacked/#replace-a-dead-control-plane-node',
    topic: 'What each kind of node needs in order to join',
    ask:
      'You run `kubeadm init --upload-certs` at 9 a.m., and save the two join commands that it ' +
      'prints. At 3 p.m., you use them on a new worker and a new control-plane node. Which of ' +
      'them joins?',
    options: [
      {
        text: 'Only the control-plane node',
        why:
          'Both commands have the same token, which is still valid. The control-plane node also' +
          ' needs the uploaded certificates, which are gone.',
      },
      {
        text: 'Both of the nodes',
        why:
          'The token is still valid, but the uploaded certificates were deleted after two ' +
          'hours.',
      },
      {
        text: 'Neither of the nodes',
        why:
          'The two-hour limit is for the uploaded certificates. A worker needs only the CA ' +
          'hash and the token, which lasts 24 hours.',
      },
      {
        text: 'Only the worker',
        right: true,
        why:
          'The token lasts 24 hours, but the uploaded certificates last two. Only a ' +
          'control-plane node needs those.',
      },
    ],
    source:
      'https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/high-availability/',
  },
  {
    id: 'build-stacked-kubelet-credentials',
    step: '/build-stacked/#join-a-worker',
    topic: 'How a kubelet authenticates after TLS bootstrapping',
    ask:
      'A worker that joined with kubeadm last month reboots. What does its kubelet use to ' +
      'authenticate to the API server?',
    options: [
      {
        text: 'A certificate that the controller manager issued',
        right: true,
        why:
          'The kubelet requested it when the node joined, and keeps it on disk. That’s TLS ' +
          'bootstrapping.',
      },
      {
        text: 'A certificate that kubeadm generated',
        why: 'kubeadm signs certificates on control-plane nodes. A worker never gets the CA keys.',
      },
      {
        text: 'A bootstrap token that kubeadm generated',
        why: 'The token was only for joining, and by default it expires after 24 hours.',
      },
      {
        text: 'A ServiceAccount token that the API server issued',
        why: 'Those are for pods. A kubelet has its own identity, as a node.',
      },
    ],
    source: 'https://kubernetes.io/docs/reference/access-authn-authz/kubelet-tls-bootstrapping/',
  },
  {
    id: 'build-stacked-what-runs-without-cni',
    step: '/build-stacked/#get-the-first-node-ready',
    topic: 'Why the control plane runs without a pod network',
    ask:
      'Right after `kubeadm init`, the etcd and API server pods are `Running`, but both ' +
      'CoreDNS pods stay `Pending`. What does CoreDNS need that the others don’t?',
    options: [
      {
        text: 'A worker to run on',
        why:
          'CoreDNS can run on a control-plane node. A worker that joined now wouldn’t be ' +
          '`Ready` either.',
      },
      {
        text: 'A node for each replica',
        why: 'Both replicas can run on one node, and in a new cluster they usually do.',
      },
      {
        text: 'A network for pods',
        right: true,
        why:
          'kubeadm installs no CNI plugin, and the node isn’t `Ready` without one. The control ' +
          'plane’s pods use the host’s network.',
      },
      {
        text: 'An approved certificate request',
        why:
          'Kubelets request certificates when they join. CoreDNS uses a ServiceAccount token, ' +
          'like other pods.',
      },
    ],
    source:
      'https://kubernetes.io/docs/' +
      'setup/production-environment/tools/kubeadm/create-cluster-kubeadm/',
  },
];
