import type { CheckpointQuestion } from '../../checkpoint-question.ts';

export const questions: readonly CheckpointQuestion[] = [
  {
    id: 'etcd-what-fills-quota',
    step: '/etcd/#the-storage-quota',
    topic: 'What uses up etcd’s storage quota',
    ask:
      'Each of these happens within a minute, with no compaction meanwhile. Which uses the most ' +
      'of etcd’s storage quota?',
    options: [
      {
        text: 'Relabeling a 100 kB ConfigMap 300 times',
        right: true,
        why: 'Every update stores the whole object again, so this takes about 30 MB.',
      },
      {
        text: 'Creating 300 ConfigMaps of 10 kB each',
        why: 'That’s about 3 MB. Old versions of one larger object can take far more.',
      },
      {
        text: 'Relabeling a 900 kB ConfigMap five times',
        why:
          'Five more versions take about 4.5 MB. The number of updates matters as much as the ' +
          'size.',
      },
      {
        text: 'Reading a 900 kB ConfigMap 1,000 times',
        why: 'A read creates no revision, so it takes no space.',
      },
    ],
    source: 'https://etcd.io/docs/v3.6/op-guide/maintenance/',
  },
  {
    id: 'etcd-defragment-first',
    step: '/etcd/#recover-from-nospace',
    topic: 'What compacting and defragmenting each do',
    ask:
      'Old versions have filled etcd and raised the `NOSPACE` alarm. A teammate defragments' +
      ' it, then compacts it to the current revision, and does nothing else. What state are' +
      ' the data file and the alarm in?',
    options: [
      {
        text: 'The file is now small, and the alarm has cleared',
        why:
          'Shrinking the file takes a defragmentation after the compaction, and you have to ' +
          'disarm the alarm yourself.',
      },
      {
        text: 'The file is now small, and the alarm is still active',
        why:
          'That’s the result of compacting first. When this file was defragmented, it still ' +
          'held all the old versions.',
      },
      {
        text: 'The file is still large, and the alarm has cleared',
        why:
          'Compacting frees space inside the file, but the alarm stays active until you disarm ' +
          'it.',
      },
      {
        text: 'The file is still large, and the alarm is still active',
        right: true,
        why:
          'Defragmenting can’t release the old versions’ space until they’re compacted, so it ' +
          'came too early. The alarm never clears by itself.',
      },
    ],
    source: 'https://etcd.io/docs/v3.6/op-guide/maintenance/',
  },
  {
    id: 'etcd-identity-first',
    step: '/etcd/#write-an-encryptionconfiguration',
    topic: 'Why the order of encryption providers matters',
    ask:
      'Your Secrets are all encrypted with `aescbc`. A teammate reorders the providers so that ' +
      '`identity` is first and `aescbc` second, and restarts the API server. What happens to ' +
      'Secrets now?',
    options: [
      {
        text: 'New ones are unencrypted, and old ones fail to load',
        why: '`aescbc` is still listed, so the API server can still decrypt with it.',
      },
      {
        text: 'New ones are encrypted, and old ones still load',
        why: 'Writes use the first provider, not the strongest, and `identity` doesn’t encrypt.',
      },
      {
        text: 'New ones are unencrypted, and old ones still load',
        right: true,
        why: 'The API server writes with the first provider, and can read with any of them.',
      },
      {
        text: 'New ones are encrypted, and old ones fail to load',
        why:
          'It’s the reverse: the order decides how Secrets are written, and any listed provider ' +
          'can read.',
      },
    ],
    source: 'https://kubernetes.io/docs/tasks/administer-cluster/encrypt-data/',
  },
];
