import { expect, test } from 'vitest';
import { openSession } from '../../labs/host/open-session.ts';
import { playStep } from '../../labs/host/steps/play-step.ts';
import { findLesson } from '../../labs/lessons/index.ts';
import { explainUnpassedStep } from './selected-lessons.ts';
import { attempt, testAttempts } from './your-turn.ts';

const PKI = '/etc/kubernetes/pki';
const MANIFESTS = '/etc/kubernetes/manifests';
const restart = (pod: string): string =>
  `ssh cp-2 'mv ${MANIFESTS}/${pod}.yaml .; sleep 20; mv ${pod}.yaml ${MANIFESTS}'; sleep 30`;

testAttempts('certificates', [
  {
    what: 'correcting the script to sign with the etcd CA',
    lines: ["sed 's| ca\\.| etcd/ca.|g' renew-by-hand.sh | ssh cp-2 bash", 'sleep 60'],
  },
  {
    what: 'restarting the API server',
    lines: [restart('kube-apiserver')],
    refusal: 'A certificate on `cp-2` is still wrong',
  },
  {
    what: 'making etcd trust the cluster CA',
    lines: [`ssh cp-2 'cat ${PKI}/ca.crt >> ${PKI}/etcd/ca.crt'`, restart('etcd')],
    refusal: 'You changed what etcd trusts',
    needsCleanup: true,
  },
]);

test('certificates: Solve renews first for a reader who jumped a year too early', async () => {
  const session = await openSession({
    lesson: findLesson('certificates')!,
    passed: ['authorities'],
  });
  session.input({ type: 'fault', fault: { kind: 'jump-calendar', days: 366 } });
  playStep(session, 'user');
  expect(explainUnpassedStep(session, 'user')).toBe('');
});

test('certificates: a year that passes after a renewal doesn’t count as an expiry', async () => {
  const session = await openSession({
    lesson: findLesson('certificates')!,
    passed: ['authorities', 'user', 'san'],
  });
  const verdict = attempt(session, 'expire', [
    { kind: 'jump-calendar', days: 30 },
    'for n in 1 2 3; do ssh cp-$n kubeadm certs renew all; done',
    'scp cp-1:/etc/kubernetes/admin.conf ~/.kube/config; sleep 2',
    { kind: 'jump-calendar', days: 340 },
    'kubectl get nodes',
    'curl http://worker-1/',
  ]);
  expect(verdict ?? 'The check passed.').toContain('haven’t expired');
});
