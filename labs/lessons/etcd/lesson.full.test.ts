import { expect, test } from 'vitest';
import { run } from '../../../tests/host/records/terminal.ts';
import { testKeyMoment } from '../../../tests/lessons/key-moment.ts';
import { explainUnpassedStep } from '../../../tests/lessons/selected-lessons.ts';
import {
  openAt,
  openLab,
  testNearMisses,
  testSolveAfter,
  type,
} from '../../../tests/lessons/step-cases.ts';
import { testAttempts } from '../../../tests/lessons/test-attempts.ts';
import { shell } from '../../../tests/observers/observed-lab.ts';
import { sampled } from '../../../tests/sampling.ts';
import { openSession } from '../../host/open-session.ts';
import { playStep } from '../../host/steps/play-step.ts';
import { CREATE_SHOP } from './commands.ts';
import { lesson } from './lesson.ts';

const solutionOf = (step: string): string[] =>
  lesson.words.steps.find(({ id }) => id === step)!.solution as string[];
const FILL_ETCD = solutionOf('fill');

testSolveAfter(lesson, [
  {
    what: 'disarming the NOSPACE alarm too early',
    step: 'delete-object',
    runs: type(
      ...FILL_ETCD,
      'ssh cp-1 etcdctl alarm disarm',
      // This raises the alarm again, unless the database is just under its quota.
      'kubectl create configmap after || true',
      'kubectl delete configmap diary',
    ),
  },
  {
    what: 'breaking etcd’s manifest while adding the quota',
    step: 'delete-object',
    runs: type(FILL_ETCD[0]!.replace('--quota', '---quota'), 'sleep 30'),
  },
  {
    what: 'creating the step’s ConfigMap in advance',
    step: 'make-room',
    runs: type('kubectl create configmap after'),
  },
  { what: 'leaving etcd full', step: 'encrypt', runs: type(...FILL_ETCD.slice(2)) },
]);

testNearMisses(lesson, [
  {
    step: 'delete-key',
    command: 'ssh cp-1 etcdctl del /registry/configmap/default/shop; kubectl get configmap shop',
    advice: 'no key was deleted',
  },
]);

test('Solve recovers from the alarm once, without refilling etcd first', async () => {
  const session = await openSession({ lesson });
  playStep(session, 'delete-object');
  const before = session.commands.length;
  playStep(session, 'make-room');
  expect(session.isDone('make-room')).toBe(true);
  const lines = session.commands.slice(before).map(({ line }) => line);
  expect(lines.filter((line) => /disarm|diary/.test(line))).toEqual([
    solutionOf('make-room').at(-1),
  ]);
});

sampled(test)('reading or deleting a misspelled key doesn’t pass the step', async () => {
  const { run } = await openLab(lesson);
  const etcdctl = (verb: string, name: string): string =>
    `ssh cp-1 etcdctl ${verb} /registry/configmaps/default/${name}`;
  expect(run('find', CREATE_SHOP, etcdctl('get', 'shpo'))).toContain('No key has that name');
  expect(run('delete-key', etcdctl('del', 'shpo'), 'kubectl get cm')).toContain(
    'no key was deleted',
  );
  expect(run('delete-key', etcdctl('del', 'shop'), 'kubectl get cm')).toBe('passed');
});

test('solving a step deletes a Secret that the restored API server can’t decrypt', async () => {
  const session = await openSession({ lesson });
  shell(session, 'ssh cp-1 etcdctl put /registry/secrets/default/a k8s:enc:aescbc:v1:lost:AAAA');
  shell(session, 'ssh cp-1 pkill -KILL kube-apiserver; sleep 30');
  expect(shell(session, 'kubectl get secret a 2>&1').join()).toContain(
    'tried to read encrypted data',
  );
  playStep(session, 'find');
  expect(explainUnpassedStep(session, 'find')).toBe('');
  expect(shell(session, 'kubectl get secret a 2>&1').join()).toContain('not found');
});

const copyToSecret = 'kubectl create secret generic smtp --from-literal=password=tr0ub4dor';
const copyToMap = 'kubectl create configmap smtp --from-literal=password=tr0ub4dor';
const removePassword = `kubectl patch configmap mailer -p '{"data":{"password":null}}'`;
const compact =
  "ssh cp-1 etcdctl compact $(ssh cp-1 etcdctl get x -w json | jq '.header.revision')";

testAttempts(lesson, [
  {
    what: 'moving the password to another ConfigMap',
    lines: [copyToMap, removePassword, compact],
    refusal: '`smtp` has the password too',
    needsCleanup: true,
  },
  {
    what: 'deleting that ConfigMap after compacting',
    lines: [copyToMap, removePassword, compact, 'kubectl delete configmap smtp'],
    refusal: 'an old revision of',
  },
  { what: 'moving it to an encrypted Secret', lines: [copyToSecret, removePassword, compact] },
  { what: 'patching and compacting', lines: [removePassword, compact] },
  { what: 'compacting too early', lines: [compact, removePassword], refusal: 'etcd still has it' },
  {
    what: 'deleting the ConfigMap',
    lines: ['kubectl delete configmap mailer', compact],
    refusal: 'still needs `mailer`',
    needsCleanup: true,
  },
]);

test('under NOSPACE, only deletes that need no update succeed', async () => {
  const session = await openAt(lesson, 'make-room');
  run(session, 'kubectl create configmap plain; kubectl create configmap held');
  run(session, `kubectl patch configmap held -p '{"metadata":{"finalizers":["a.io/hold"]}}'`);
  run(session, 'kubectl run web --image nginx; kubectl wait --for=condition=Ready pod/web');
  const setQuota = 's/- etcd$/&\\n    - --quota-backend-bytes=8192/';
  run(session, `ssh cp-1 "sed -i '${setQuota}' /etc/kubernetes/manifests/etcd.yaml"; sleep 45`);
  expect(run(session, 'kubectl delete pod web')).toContain('database space exceeded');
  expect(run(session, 'kubectl delete configmap held')).toContain('database space exceeded');
  expect(run(session, 'kubectl delete configmap plain')).toContain('deleted');
});

testKeyMoment(lesson, {
  step: 'fill',
  cause: /etcd on cp-1: NOSPACE/,
  effect: /kubectl on workstation: no new data/,
});

sampled(test)('the card explains the wrong host, a misplaced line and an early read', async () => {
  const { run } = await openLab(lesson);

  expect(run('make-room', 'etcdctl defrag')).toContain('starts with a full database');
  expect(run('find', CREATE_SHOP, 'etcdctl get /')).toContain('isn’t on your workstation');
  const [key = '', write = '', copy = ''] = solutionOf('encryption-key');
  const flat = write.replace('aescbc: {keys:', 'aescbc: null, {keys:');
  expect(run('encryption-key', key, 'ssh cp-1 etcdctl version', flat)).toContain(
    'doesn’t match the example',
  );
  const [flag = '', , read = ''] = solutionOf('encrypt');
  expect(run('encrypt', write, copy, solutionOf('secret')[0]!, flag, read)).not.toMatch(
    /Write every|passed/,
  );
  const misplaced = FILL_ETCD[0]!.replace('    -', ' -');
  expect(run('fill', misplaced)).toContain('Check its indentation');
});
