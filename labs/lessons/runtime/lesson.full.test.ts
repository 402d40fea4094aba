import { expect, test } from 'vitest';
import { MANIFESTS } from '../../../tests/lessons/commands.ts';
import { testKeyMoment } from '../../../tests/lessons/key-moment.ts';
import {
  on,
  openLab,
  testSolveAfter,
  testValidSolutions,
  testWrongSolutions,
  type,
} from '../../../tests/lessons/step-cases.ts';
import { testAttempts } from '../../../tests/lessons/test-attempts.ts';
import { sampled } from '../../../tests/sampling.ts';
import { lesson } from './lesson.ts';

testValidSolutions(lesson, [
  {
    what: 'a request by IP address',
    step: 'no-runtime',
    runs: [
      ...on('worker-1', 'systemctl stop containerd'),
      ...type('curl 10.0.0.31', 'sleep 45; kubectl get no'),
      ...on('worker-1', 'systemctl restart containerd'),
    ],
  },
]);

testWrongSolutions(lesson, [
  {
    what: 'a request after containerd has restarted',
    step: 'no-runtime',
    runs: type(
      'ssh worker-1 systemctl stop containerd; sleep 45; kubectl get nodes',
      'ssh worker-1 systemctl start containerd',
      'curl http://worker-1/',
    ),
  },
]);

testSolveAfter(lesson, [
  {
    what: 'restarting the kubelet during the outage',
    step: 'mended',
    runs: type(
      `ssh cp-1 sed -i s/--etcd-servers=/--etcd-server=/ ${MANIFESTS}/kube-apiserver.yaml`,
      'sleep 50',
      'ssh cp-1 systemctl restart kubelet; sleep 10',
    ),
  },
  {
    what: 'deleting the website’s pods',
    step: 'restarted',
    runs: type('kubectl delete pod web-1 web-2; sleep 5'),
  },
  {
    what: 'deleting the website’s pods',
    step: 'no-runtime',
    runs: type('kubectl delete pod web-1 web-2; sleep 5'),
  },
]);

sampled(test)('a request counts only if it goes to the node whose runtime is stopped', async () => {
  const { run } = await openLab(lesson);
  const stop = 'ssh worker-1 systemctl stop containerd';
  expect(run('no-runtime', stop, 'curl worker-2')).toContain('not port 80 on `worker-1`');
});

const editEtcd = (script: string): string =>
  `ssh cp-1 "sed -i '${script}' ${MANIFESTS}/etcd.yaml"; sleep 40`;
const indent = editEtcd('s/^ *- --quota/    - --quota/');

testAttempts(lesson, [
  { what: 'one mistake at a time, in GiB', lines: [indent, editEtcd('s/4GB/4294967296/')] },
  { what: 'fixing only the indentation', lines: [indent], refusal: 'can read the manifest now' },
  {
    what: 'fixing only the unit',
    lines: [editEtcd('s/4GB/4000000000/')],
    refusal: 'can’t read its manifest',
  },
  {
    what: 'reverting the edit',
    lines: [editEtcd('/4GB/d')],
    refusal: 'default quota',
    needsCleanup: true,
  },
  {
    what: 'a quota with too few zeros',
    lines: [editEtcd('s/.*4GB/    - --quota-backend-bytes=400000000/')],
    refusal: '`400000000` bytes',
  },
]);

testKeyMoment(lesson, {
  step: 'no-runtime',
  isRepaired: true,
  cause: /containerd on worker-1: stopped/,
  effect: /no runtime/,
});

sampled(test)(
  'the card explains kubectl on a worker, and ignores an edit that failed',
  async () => {
    const { run } = await openLab(lesson);

    const stop = "ssh worker-1 'crictl stop $(crictl ps --name nginx -q)'";
    expect(run('restarted', stop, 'ssh worker-1 kubectl get pods')).toContain(
      'isn’t set up on `worker-1`',
    );
    expect(run('restarted', 'kubectl get pods -w &')).toContain('Ctrl+C');
    const edit = lesson.words.steps.at(-1)!.tasks![0]!.command!;
    expect(run('your-turn', edit.replace('.yaml', '.yml'))).toContain('Make their edit');
  },
);
