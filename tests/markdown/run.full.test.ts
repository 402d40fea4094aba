// These labs run on etcd-only clusters, which boot in a fraction of a second.
import { expect, test } from 'vitest';
import { compileLab } from '../../labs/host/markdown/index.ts';
import { testLab } from '../../labs/host/markdown/test-lab.ts';
import { openSession } from '../../labs/host/open-session.ts';
import { playStep } from '../../labs/host/steps/play-step.ts';
import { HOME } from '../../src/lab/files/paths.ts';
import { describeError, fence, frontmatter, read } from './lab-files.ts';

const SECOND = 1_000_000;
const quiet = { pass: () => undefined, warn: () => undefined };
const cluster = frontmatter('cluster: etcd-2');

/** Returns the failure, or '' if the file passes. Its body starts on line 4. */
function failureOf(...body: string[]): Promise<string> {
  return testLab(read(cluster, ...body), quiet, openSession).then(() => '', describeError);
}

test.each<[string, string[]]>([
  ['variables carry over', [fence('sh', 'A=1; cd /etc'), fence('sh', 'test $A$PWD = 1/etc')]],
  [
    'ssh changes host',
    [fence('sh', 'ssh etcd-2', 'hostname | grep etcd-2', 'exit', 'hostname | grep work')],
  ],
  ['`on` picks hosts', [fence('sh on=etcd', 'touch a'), fence('sh', 'ssh etcd-2 ls a', '! ls a')]],
  ['a tab stays a tab', [fence('sh', 'cat >a <<E', 'a\tb', 'E', 'test $(cut -f2 a) = b')]],
  ['a block may fail', [fence('sh fails', 'false', 'touch a'), fence('sh', 'ls a')]],
  ['a pager is closed', [fence('sh', 'seq 500 | less')]],
  ['files are written', [fence('text title="d/a.txt"', 'hi'), fence('sh', 'grep hi d/a.txt')]],
  ['a host powers itself off', [fence('sh on=etcd-1', 'lab power-off etcd-1')]],
  ['a check passes late', [fence('sh', '(sleep 99; touch a) &'), fence('sh check', 'ls a')]],
])('the test passes a file in which %s', async (_, body) => {
  expect(await failureOf(...body)).toBe('');
});

test.each<[RegExp, string[]]>([
  [/^6: `ls no` exited with code 2\.\nls: cannot access/, [fence('sh', 'true', 'ls no', 'true')]],
  [/^6: `false` exited with code 1/, [fence('sh', 'ssh etcd-1', 'false')]],
  [/^5: `helm` on etcd-1 .* isn’t installed on this host/, [fence('sh on=etcd-1', 'helm')]],
  [/Replace <node> with a value/, [fence('sh', 'echo <node>')]],
  [/^5: `echo "a` is unfinished/, [fence('sh fails', 'echo "a')]],
  [/^5: `cat` was still running/, [fence('sh', 'cat')]],
  [
    /^8: .* etcd-1 is powered off/,
    [fence('sh', 'lab power-off etcd-1'), fence('sh on=etcd-1', 'a')],
  ],
  [/^4: This check already passes/, [fence('sh check', 'true'), fence('sh', 'true')]],
  [
    /^7: This check still fails.*code 1/,
    [fence('sh', 'true'), fence('sh check', '! true', 'true')],
  ],
  [/^4: This check never passes: .*limit of 10/, [fence('sh check', 'sleep 11')]],
  [/^4: .*code 127.*\n.*kubctl: command not found/, [fence('sh check', '! kubctl | grep a')]],
  [/code 255.*```sh fails/, [fence('sh', 'ssh etcd-1 systemctl reboot')]],
  [/^1: There is nothing to test/, ['Only text.']],
  [/lab: no host named "cp-9"/, [fence('sh', 'lab power-off cp-9')]],
  [/lab: unknown fault "poweroff". Did you mean `power-off`/, [fence('sh', 'lab poweroff etcd-1')]],
  [/lab: etcd-1 has no .* named "etdc"/, [fence('sh', 'lab stop etcd-1 etdc')]],
  [/lab: PERCENT must be/, [fence('sh', 'lab lossy etcd-1 etcd-2 101')]],
])('the test fails with %s', async (message, body) => {
  expect(await failureOf(...body)).toMatch(message);
});

test('a failing setup command is reported with its line and output', async () => {
  const file = read(frontmatter('cluster: etcd-1', 'setup: |', '  true', '  ls no'));
  const failure = await testLab(file, quiet, openSession).catch(describeError);
  expect(failure).toMatch(/^5: Setup failed\. `ls no` exited with code 2\.\nls: cannot access/);
});

test.each([
  ['power-off etcd-2', 'power-on etcd-2', '! etcdctl put a b'],
  ['cut etcd-1 etcd-2', 'mend etcd-1 etcd-2', '! etcdctl put a b'],
  ['freeze etcd-2 etcd', 'resume etcd-2 etcd', '! etcdctl put a b'],
  ['lossy etcd-1 etcd-2 100', 'restore-link etcd-1 etcd-2', '! etcdctl put a b'],
  ['slow etcd-1 etcd-2 9000', 'restore-link etcd-1 etcd-2', '! etcdctl put a b'],
  ['slow-disk etcd-2 9000', 'repair-disk etcd-2', '! etcdctl put a b'],
  ['fill-disk etcd-2', 'repair-disk etcd-2', 'ssh etcd-2 df / | grep 100%'],
])('`lab %s` breaks the cluster, and `lab %s` repairs it', async (fault, repair, symptom) => {
  const repaired = [
    `lab ${repair}`,
    'sleep 60',
    'etcdctl put a b',
    '! ssh etcd-2 df / | grep 100%',
  ];
  expect(await failureOf(fence('sh', `lab ${fault}`, symptom, ...repaired))).toBe('');
});

test('steps pass in order, and solving one leaves the rest of the outage alone', async () => {
  const step = (host: string): string[] => [
    `## Start ${host}`,
    fence(`sh solution on=${host}`, 'systemctl start --no-block etcd'),
    fence('sh check', `# ${host} is down.`, `ssh ${host} pgrep -x etcd`),
  ];
  const setup = 'setup: for n in 1 2; do ssh etcd-$n systemctl stop etcd; done';
  const file = read(frontmatter('cluster: etcd-2', setup), ...step('etcd-1'), ...step('etcd-2'));
  const session = await openSession({ lesson: compileLab(file) });
  session.input({ type: 'type', terminal: 'etcd-1', text: 'half typed' });
  playStep(session, 'start-etcd-1');
  session.runTo(session.nowUs + 10 * SECOND);
  expect(session.checkSteps()).toEqual([
    { id: 'start-etcd-1', state: 'passed' },
    { id: 'start-etcd-2', state: 'current', why: 'etcd-2 is down.' },
  ]);
  // Neither the setup nor the checks count as the reader's commands.
  expect(session.commands.map(({ line }) => line)).toEqual(['systemctl start --no-block etcd']);
});

test('an incident’s files are there for its setup, and gone for the reader', async () => {
  const file = read(
    frontmatter('type: incident', 'cluster: etcd-1', 'setup: cp a.txt b.txt'),
    fence('text title=a.txt', 'the cause'),
    fence('sh check', 'false'),
  );
  const { files } = (await openSession({ lesson: compileLab(file) })).cluster.machine(
    'workstation',
  );
  expect([files.read(`${HOME}/a.txt`), files.read(`${HOME}/b.txt`)]).toEqual([
    undefined,
    'the cause\n',
  ]);
});

test('a check that times out leaves no process behind', async () => {
  const file = read(cluster, fence('sh check', 'sleep 999 | cat'));
  const session = await openSession({ lesson: compileLab(file) });
  session.runTo(session.nowUs + 100 * SECOND);
  const processes = [...session.cluster.machine('workstation').processes.values()];
  expect(processes.filter(({ argv }) => argv[0] === 'sleep').length).toBeLessThanOrEqual(1);
});

test('an unknown program is named where its exit code is hidden or allowed', async () => {
  const warnings: string[] = [];
  const file = read(cluster, fence('sh', 'aa | cat'), fence('sh fails', 'bb', 'false'));
  await testLab(
    file,
    {
      ...quiet,
      warn: ({ line, message }) => warnings.push(`${line}: ${message}`),
      fail: ({ line }) => warnings.push(`${line}: error`),
    },
    openSession,
  );
  expect(warnings).toEqual([
    '5: error',
    '5: There is no `aa` on this host.',
    '8: There is no `bb` on this host.',
  ]);
});

test.each([
  ['ssh etcd-2\r', 'true', 'workstation'],
  ['ssh etcd-2\r', 'ssh etcd-1', 'etcd-1'],
  ['ssh etcd-2 sleep 999\r', 'true', 'workstation'],
  ['vi a\r', 'true', 'workstation'],
  ['seq 500 | less\r', 'true', 'workstation'],
])(
  'after the reader types %j and a step ends with `%s`, solve runs on %s',
  async (keys, last, host) => {
    const check = fence('sh check', 'false');
    const file = read(cluster, '## A', fence('sh', last), check, '## B', fence('sh', 'id'), check);
    const session = await openSession({ lesson: compileLab(file) });
    session.input({ type: 'type', terminal: 'workstation', text: keys });
    session.runTo(session.nowUs + 2 * SECOND);
    playStep(session, 'b');
    expect(session.commands.at(-1)).toMatchObject({ line: 'id', machine: host, code: 0 });
  },
);
