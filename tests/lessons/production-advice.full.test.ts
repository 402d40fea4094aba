/** Checks advice that the chapters give for real clusters, where no chapter command shows it. */
import { expect, test } from 'vitest';
import { openSession } from '../../labs/host/open-session.ts';
import type { Session } from '../../labs/host/session.ts';
import { playStep } from '../../labs/host/steps/play-step.ts';
import { findLesson } from '../../labs/lessons/index.ts';
import { run } from '../host/records/terminal.ts';
import { readChapters } from './chapter-text.ts';
import { explainUnpassedStep } from './selected-lessons.ts';

/** Opens a lab with the steps before `step` marked as done, but not performed. */
function openAt(lab: string, step: string): Promise<Session> {
  const lesson = findLesson(lab)!;
  const ids = lesson.words.steps.map(({ id }) => id);
  return openSession({ lesson, passed: ids.slice(0, ids.indexOf(step)) });
}

test('backup: the last task’s solution keeps what was written after the backup', async () => {
  const session = await openAt('backup', 'your-turn');
  run(session, 'kubectl create configmap customers');
  run(session, 'ssh cp-1 etcdctl snapshot save backup.db');
  run(session, 'kubectl create secret generic newer');
  playStep(session, 'your-turn');
  expect(explainUnpassedStep(session, 'your-turn')).toBe('');
  expect(run(session, 'kubectl get secret newer -o name')).toBe('secret/newer');
});

test('certificates: the new certificate has the advertise address it was given', async () => {
  const session = await openAt('certificates', 'san');
  const { solution } = session.lesson.words.steps.find(({ id }) => id === 'san')!;
  const commands = readChapters()
    .find(({ lab }) => lab === 'certificates')!
    .actions.flatMap((action) => ('run' in action ? action.run.command : []));
  const procedure = solution.slice(0, -1) as readonly string[];
  expect(commands).toEqual(expect.arrayContaining([...procedure]));
  // As if each API server were on a second interface, which kubeadm wouldn't choose by itself.
  for (const line of procedure) run(session, line.replace('10.0.0.2$n', '192.168.7.2$n'));
  const certificate = '/etc/kubernetes/pki/apiserver.crt';
  const sans = run(session, `ssh cp-2 openssl x509 -in ${certificate} -noout -ext subjectAltName`);
  for (const name of ['DNS:cp-2', 'DNS:lb', '10.96.0.1', '10.0.0.10', '192.168.7.22']) {
    expect(sans).toContain(name);
  }
});

test('etcd: under NOSPACE, only deletes that need no update succeed', async () => {
  const session = await openAt('etcd', 'make-room');
  run(session, 'kubectl create configmap plain; kubectl create configmap held');
  run(session, `kubectl patch configmap held -p '{"metadata":{"finalizers":["a.io/hold"]}}'`);
  run(session, 'kubectl run web --image nginx; kubectl wait --for=condition=Ready pod/web');
  const setQuota = 's/- etcd$/&\\n    - --quota-backend-bytes=8192/';
  run(session, `ssh cp-1 "sed -i '${setQuota}' /etc/kubernetes/manifests/etcd.yaml"; sleep 45`);
  expect(run(session, 'kubectl delete pod web')).toContain('database space exceeded');
  expect(run(session, 'kubectl delete configmap held')).toContain('database space exceeded');
  expect(run(session, 'kubectl delete configmap plain')).toContain('deleted');
});

test('kubeadm reset leaves the etcd member if it can’t load the configuration', async () => {
  const session = await openAt('certificates', 'authorities');
  run(session, 'ssh cp-3 rm /etc/kubernetes/admin.conf');
  expect(run(session, 'ssh cp-3 kubeadm reset -f')).toContain('No kubeadm config');
  expect(run(session, 'ssh cp-3 ls /var/lib/etcd')).toBe('');
  expect(run(session, 'sleep 10; ssh cp-1 etcdctl member list')).toContain('cp-3');
});
