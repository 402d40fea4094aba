// A test fails if part of the procedure didn't run, or failed along the way.
import { expect, test } from 'vitest';
import { testLab } from '../../labs/host/markdown/test-lab.ts';
import { openSession } from '../../labs/host/open-session.ts';
import { adaptRunbook } from '../../labs/adapt/index.ts';
import { fence, frontmatter, read } from './lab-files.ts';

const cluster = frontmatter('cluster: etcd-1');
const sh = (...lines: string[]): string => fence('sh', ...lines);

async function run(...parts: string[]) {
  const passed: string[] = [];
  const problems: string[] = [];
  const add = ({ line, message }: { line: number; message: string }): void =>
    void problems.push(`${line}: ${message}`);
  const reporter = { pass: (part: string) => passed.push(part), warn: add, fail: add };
  return { ...(await testLab(read(...parts), reporter, openSession)), passed, problems };
}

test('a restore that became manual is counted, and wasn’t tested', async () => {
  const runbook = sh('date', 'docker stop etcd', 'etcdctl snapshot restore a.db', 'watch date');
  expect(await run(adaptRunbook(`${cluster}\n${runbook}`).text)).toMatchObject({
    hasPassed: false,
    counts: '1 of 4 commands passed, and 3 are manual. 2 errors, 0 warnings, 1 note.',
    commands: { total: 4, passed: 1, failed: 0, manual: 3, unreached: 0 },
    caveat: expect.stringMatching(/^The procedure wasn’t tested: .* lines \d+ and \d+ didn’t run/),
  });
});

test('a hidden failure isn’t a pass, unless the author expects it', async () => {
  const hidden = [
    'ls no; rm -f a',
    'ls no && echo ok; rm -f a',
    'ls no | cat',
    'ls no | cat || exit',
    'scp no etcd-1:copy; true',
    'ls no 2>&1 | tee log',
    'echo $(ls no)',
    'export A=$(ls no)',
    'for name in no /; do ls $name; done',
    '{ ls no; true; } && true',
    "ssh etcd-1 'ls no; rm -f a'",
    "sudo sh -c 'ls no; true'",
    'f',
    'true || true; ls no; false || true',
    'test -f no; echo checked',
    'diff no /etc/hosts | head -3',
    'ls no & wait',
    'ls no | cat & wait',
    'ls no; echo done || true',
  ];
  const expected = [
    'f() { ls no; rm -f a; }',
    'ls no || true',
    'ls no && echo ok || echo missing',
    'if ls no; then echo ok; fi',
    '! ls no',
    'until ls b; do touch b; done',
    'for name in no /; do ls $name && break; done',
    'ls no; echo $?',
    '[ -f no ] && rm no; true',
    'ls / | grep -q nothing && echo found; true',
    'ls / | grep nothing | wc -l',
    'ls no 2>&1 | grep "No such"',
    'yes | head -1',
    'scp /etc/hosts etcd-1:copy',
    '[ "$(ls no | wc -l)" = 0 ] || echo found',
    'ssh etcd-1 ls no || true',
    'A=$(ls no) || true',
    'g() { return 1; }; g || true',
    'ls no | head -1 || true',
    'diff /etc/hostname /etc/hosts | head -3',
    'diff <(echo a) <(echo b) | head -3',
    'ls no || true & wait',
    'ls no & wait $! || true; wait',
    'sleep 99 & kill $!; wait',
    'for i in 1 2 3; do sleep 1; echo $(ls no); done &',
    'sleep 20',
    'ssh etcd-1',
    'reboot',
    'sleep 30',
  ];
  const result = await run(
    cluster,
    sh(...expected, ...hidden),
    fence('sh fails', 'ls no; true'),
    sh('touch done'),
    // It fails in the background for as long as the commands run.
    fence('sh check', 'ssh etcd-1 ls no; ls done'),
  );
  const lines = hidden.map((_, at) => 5 + expected.length + at);
  expect(result.problems.map((problem) => parseInt(problem, 10))).toEqual(lines);
  expect(result.problems[0]).toContain('`ls no` exited with code 2, but');
  expect(result).toMatchObject({
    hasPassed: false,
    passed: [],
    commands: { passed: expected.length + 2, failed: hidden.length, unreached: 0 },
    caveat: expect.stringContaining('failed'),
  });
});

test('`wait` reports a job from an earlier line, and says where `|| true` goes', async () => {
  const { problems } = await run(cluster, sh('ls no &', 'sleep 1', 'wait', 'wait', 'ls no | cat'));
  expect(problems).toEqual([
    expect.stringMatching(/^7: `ls no` exited with code 2.* before its `&`/),
    expect.stringMatching(/^9: .* at the end of its pipeline/),
  ]);
});

test('a command that only looks doesn’t have to run', async () => {
  const { caveat, commands } = await run(
    adaptRunbook(`${cluster}\n${sh('date', 'watch date')}`).text,
  );
  expect([caveat, commands.manual]).toEqual([undefined, 1]);
});

test('kubeadm’s question is answered, and a function finds its variables', async () => {
  const runbook = sh(
    'TARGET=v1.36.3',
    'upgrade() { kubeadm upgrade apply $TARGET; }',
    'apt-get install -y kubeadm=1.36.3-1.1',
    'kubeadm upgrade apply v1.30.2',
    'upgrade',
    'kubeadm reset',
  );
  const lab = `${frontmatter("cluster: { controlPlanes: 1, workers: 0, version: '1.35' }")}\n`;
  expect(await run(adaptRunbook(lab + runbook).text)).toMatchObject({
    problems: [],
    counts: expect.stringMatching(/^6 of 6 commands passed\./),
  });
});
