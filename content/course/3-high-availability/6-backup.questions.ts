import type { CheckpointQuestion } from '../../checkpoint-question.ts';

export const questions: readonly CheckpointQuestion[] = [
  {
    id: 'backup-one-dead-disk',
    step: '/backup/#in-production',
    topic: 'When to replace a member instead of restoring',
    ask:
      'One of three etcd members loses its disk at noon. The other two are healthy, and you ' +
      'have last night’s snapshot. How do you get back to three members without losing any ' +
      'changes?',
    options: [
      {
        text: 'Restore the snapshot on that member alone',
        why:
          'A restore creates a new etcd cluster, so that member wouldn’t catch up from the ' +
          'other two.',
      },
      {
        text: 'Restore the snapshot on all three members',
        why: 'That gives you three members, but discards every change since last night.',
      },
      {
        text: 'Restart that member empty, with its old ID',
        why:
          'A member that has lost its log can’t resume its old identity. It has to join as a ' +
          'new member.',
      },
      {
        text: 'Remove that member, and add it back empty',
        right: true,
        why:
          'The other two have a quorum and all the data, so a new member catches up from the ' +
          'leader.',
      },
    ],
    source: 'https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/',
  },
  {
    id: 'backup-bumped-restore',
    step: '/backup/#restore-with-a-revision-bump',
    topic: 'What nodes do after a restore with a revision bump',
    ask:
      'After a snapshot, you delete the Deployment `old` and create the Deployment `new`. You ' +
      'then restore every member from that snapshot, with `--bump-revision` and ' +
      '`--mark-compacted`. Once things settle, whose containers are running?',
    options: [
      {
        text: 'Only those of `new`',
        why:
          'That can happen without the flags, when kubelets keep their stale state. With them, ' +
          'each kubelet lists its pods again.',
      },
      {
        text: 'Only those of `old`',
        right: true,
        why:
          'The flags make every watcher list its objects again, so the kubelets bring their ' +
          'nodes in line with the snapshot.',
      },
      {
        text: 'Those of both Deployments',
        why:
          'A restore replaces the data instead of merging it. The kubelets stop any pods that ' +
          'the API no longer lists.',
      },
      {
        text: 'Those of neither Deployment',
        why:
          '`old` is in the snapshot, and its deletion isn’t, so it runs again without being ' +
          'reapplied.',
      },
    ],
    source: 'https://etcd.io/docs/v3.6/op-guide/recovery/',
  },
  {
    id: 'backup-snapshot-without-pki',
    step: '/backup/#what-a-complete-backup-includes',
    topic: 'What a backup needs besides the snapshot',
    ask:
      'All your control-plane hosts are destroyed, and your only backup is an etcd snapshot. ' +
      'You build new hosts at the same addresses and restore it. The cluster never used ' +
      'encryption at rest. What goes wrong?',
    options: [
      {
        text: 'The surviving workers can’t authenticate',
        right: true,
        why:
          'The CA keys were in `/etc/kubernetes/pki`, not in etcd. The new control plane and ' +
          'the old kubelets don’t trust each other’s certificates.',
      },
      {
        text: 'The restored Secrets can’t be read',
        why:
          'That happens if you use encryption at rest and lose its keys. These Secrets were ' +
          'stored unencrypted.',
      },
      {
        text: 'The workers’ Node objects are missing',
        why: 'Nodes are API objects, so they’re in the snapshot.',
      },
      {
        text: 'The users’ RBAC permissions are lost',
        why: 'Roles and their bindings are API objects, so the snapshot restores them.',
      },
    ],
    source: 'https://kubernetes.io/docs/setup/best-practices/certificates/',
  },
];
