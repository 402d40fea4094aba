import { expect, test } from 'vitest';
import { testKeyMoment } from '../../../tests/lessons/key-moment.ts';
import { testAttempts } from '../../../tests/lessons/test-attempts.ts';
import { attempt } from '../../../tests/lessons/your-turn.ts';
import { sampled } from '../../../tests/sampling.ts';
import { openSession } from '../../host/open-session.ts';
import { playStep, playUpTo } from '../../host/steps/play-step.ts';
import { lesson } from './lesson.ts';

const issue = 'ssh etcd-1 bash issue-certs.sh etcd-3';
const id = '$(ssh etcd-1 etcdctl member list | grep 10.0.0.43 | cut -d, -f1)';
const remove = `ssh etcd-1 etcdctl member remove ${id}; sleep 5`;
const add = 'ssh etcd-1 etcdctl member add etcd-3 --peer-urls=https://10.0.0.43:2380';
const asExisting = 'ssh etcd-3 sed -i s/new$/existing/ etcd-3.yaml';
const start =
  "ssh etcd-3 'kubeadm init phase etcd local --config etcd-3.yaml; systemctl start kubelet'";
const reset = 'ssh etcd-3 kubeadm reset -f';
const learner = [issue, remove, `${add} --learner`, asExisting, start, 'sleep 10'];

testAttempts(lesson, [
  {
    what: 'adding a learner and promoting it',
    lines: [...learner, `ssh etcd-1 etcdctl member promote ${id}`],
  },
  { what: 'leaving it a learner', lines: learner, refusal: 'still a learner' },
  {
    what: 'repeating the initial setup',
    lines: [issue, start, 'sleep 20'],
    refusal: 'still has the old member',
    needsCleanup: true,
  },
  {
    what: 'keeping the data from starting as a new cluster',
    lines: [issue, remove, add, start, 'sleep 20', asExisting, start, 'sleep 20'],
    refusal: 'left data in `/var/lib/etcd`',
  },
  {
    what: 'resetting again after starting as a new cluster',
    lines: [issue, remove, add, start, 'sleep 20', reset, issue, asExisting, start, 'sleep 10'],
  },
  {
    what: 'copying the CA’s key',
    lines: [
      'ssh etcd-1 scp -r /etc/kubernetes/pki etcd-3:/etc/kubernetes/',
      issue,
      remove,
      add,
      asExisting,
      start,
    ],
    refusal: 'has a copy of `ca.key`',
  },
]);

sampled(test)(
  'a health check on the wrong host, and a copy to a missing folder, get advice',
  async () => {
    const session = await openSession({ lesson });
    playUpTo(session, 'members', () => undefined);
    const startFirst = 'ssh etcd-1 kubeadm init phase etcd local --config etcd-1.yaml';
    attempt(session, 'members', [startFirst, 'etcdctl endpoint health']);
    expect(session.checkSteps().find((step) => step.id === 'members')).toMatchObject({
      tasksDone: 1,
      why: expect.stringContaining('isn’t on your workstation'),
    });
    playStep(session, 'members');
    const lines = [
      'ssh cp-1 kubeadm init --config kubeadm-config.yaml',
      'scp cni.yaml cp-1:/etc/kubernetes/pki/etcd/',
    ];
    expect(attempt(session, 'init', lines)).toContain('mkdir -p');
  },
);

testKeyMoment(lesson, {
  step: 'members',
  cause: /etcd on etcd-\d: leader/,
  effect: /leader.*3 of 3/,
});
testKeyMoment(lesson, {
  step: 'reset',
  cause: /etcd on etcd-3: wiped, but still a member/,
  effect: /leader.*2 of 3/,
});
