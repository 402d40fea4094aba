import { expect, test } from 'vitest';
import { run } from '../../../tests/host/records/terminal.ts';
import { MANIFESTS } from '../../../tests/lessons/commands.ts';
import { testKeyMoment } from '../../../tests/lessons/key-moment.ts';
import { explainUnpassedStep } from '../../../tests/lessons/selected-lessons.ts';
import { openAt, openLab } from '../../../tests/lessons/step-cases.ts';
import { testAttempts } from '../../../tests/lessons/test-attempts.ts';
import { attempt } from '../../../tests/lessons/your-turn.ts';
import { sampled } from '../../../tests/sampling.ts';
import { openSession } from '../../host/open-session.ts';
import { playStep } from '../../host/steps/play-step.ts';
import { lesson } from './lesson.ts';
import { readPageSource } from '../../../src/curriculum/page-files.ts';

const solutionOf = (...ids: string[]): string[] =>
  lesson.words.steps.flatMap(({ id, solution }) => (ids.includes(id) ? solution.map(String) : []));

sampled(test)('the user step passes only if the group is given read-only access', async () => {
  const { run } = await openLab(lesson);
  const solution = solutionOf('request', 'user');
  const bind = (name: string, flags: string): string =>
    `kubectl create rolebinding ${name} ${flags}; kubectl --context kim get pods`;
  const decode = "kubectl get csr kim -o jsonpath='{.spec.request}' | base64 -d";
  const inspect = `${decode} | openssl req -noout -subject`;
  expect(run('request', ...solution.slice(0, 3), inspect)).toBe('Approve it.');
  const toKim = bind('a', '--clusterrole=admin --user=kim');
  expect(run('user', ...solution.slice(0, -2), toKim)).toContain('her group `dev` doesn’t');
  expect(run('user', bind('b', '--clusterrole=edit --group=dev'))).toContain('`dev` write');
  expect(run('user', bind('c', '--clusterrole=view --group=dev'))).toBe('passed');
});

const PKI = '/etc/kubernetes/pki';
const restart = (pod: string): string =>
  `ssh cp-2 'mv ${MANIFESTS}/${pod}.yaml .; sleep 20; mv ${pod}.yaml ${MANIFESTS}'; sleep 30`;

testAttempts(lesson, [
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

sampled(test)(
  'Solve renews the certificates first if the reader let them expire too early',
  async () => {
    const session = await openSession({
      lesson,
      passed: ['authorities'],
    });
    session.input({ type: 'fault', fault: { kind: 'jump-calendar', days: 366 } });
    playStep(session, 'user');
    expect(explainUnpassedStep(session, 'user')).toBe('');
  },
);

sampled(test)('the expiry step doesn’t pass if the certificates were renewed in time', async () => {
  const session = await openSession({
    lesson,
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

test('the restart commands wait for each node to recover, and pass the step', async () => {
  const session = await openSession({ lesson });
  playStep(session, 'renew');
  const [, block = ''] = /```sh\n(.*?)\n```/s.exec(readPageSource('certificates'))!;
  // Records what still runs when the manifests go back.
  const probed = block.replace('\nmv off/', '\npgrep "^(etcd|kube-api)" > left\nmv off/');
  const lines = [1, 2, 3].map((n) => `ssh cp-${n} '${probed}'`);
  const expectRecovery = (line: string): void => {
    run(session, line);
    const health = run(session, 'ssh cp-1 etcdctl endpoint health --cluster');
    expect(health.match(/is healthy/g)).toHaveLength(3);
    for (const n of [1, 2, 3]) {
      expect(run(session, `kubectl --server https://cp-${n}:6443 get --raw /readyz; echo`)).toMatch(
        /^ok/,
      );
    }
  };
  lines.slice(0, 2).forEach(expectRecovery);
  expect(attempt(session, 'restart', [])).not.toBeUndefined();
  expectRecovery(lines[2]!);
  expect(run(session, 'for n in 1 2 3; do ssh cp-$n cat left; done')).toBe('');
  expect(attempt(session, 'restart', [])).toBeUndefined();
  const loop = solutionOf('restart').find((line) => line.startsWith('for n in 1 2 3;'))!;
  expectRecovery(loop.replace('1 2 3', '3'));
});

test('the new certificate has the advertise address it was given', async () => {
  const session = await openAt(lesson, 'san');
  const procedure = solutionOf('san-config', 'san').slice(1, -1);
  // As if each API server were on a second interface, which kubeadm wouldn't choose by itself.
  for (const line of procedure) run(session, line.replace('10.0.0.2$n', '192.168.7.2$n'));
  const certificate = '/etc/kubernetes/pki/apiserver.crt';
  const sans = run(session, `ssh cp-2 openssl x509 -in ${certificate} -noout -ext subjectAltName`);
  for (const name of ['DNS:cp-2', 'DNS:lb', '10.96.0.1', '10.0.0.10', '192.168.7.22']) {
    expect(sans).toContain(name);
  }
});

test('kubeadm reset leaves the etcd member if it can’t load the configuration', async () => {
  const session = await openAt(lesson, 'authorities');
  run(session, 'ssh cp-3 rm /etc/kubernetes/admin.conf');
  expect(run(session, 'ssh cp-3 kubeadm reset -f')).toContain('No kubeadm config');
  expect(run(session, 'ssh cp-3 ls /var/lib/etcd')).toBe('');
  expect(run(session, 'sleep 10; ssh cp-1 etcdctl member list')).toContain('cp-3');
});

testKeyMoment(lesson, {
  step: 'expire',
  cause: /kube-apiserver on cp-1: certificate expired/,
  effect: /web-1: Running/,
});
