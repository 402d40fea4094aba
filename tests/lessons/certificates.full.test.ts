import { expect, test } from 'vitest';
import { openSession } from '../../labs/host/open-session.ts';
import { playStep } from '../../labs/host/steps/play-step.ts';
import { findLesson } from '../../labs/lessons/index.ts';
import { findLack } from './chosen.ts';
import { testAttempts } from './your-turn.ts';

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
  expect(findLack(session, 'user')).toBe('');
});
