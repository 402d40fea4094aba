// What the test reports about a runbook that has several problems.
import { expect, test } from 'vitest';
import { diagnose } from '../../labs/host/markdown/diagnose.ts';
import { testLab } from '../../labs/host/markdown/test-lab.ts';
import { VariableTracker } from '../../labs/host/markdown/unset-variables.ts';
import { openSession } from '../../labs/host/open-session.ts';
import { fence, frontmatter, read } from './lab-files.ts';

const cluster = frontmatter('cluster: etcd-1');

async function expectReport(parts: string[], expected: RegExp[]): Promise<void> {
  const lines: string[] = [];
  const { canAdapt, counts, hasPassed } = await testLab(
    read(...parts),
    {
      pass: (part) => lines.push(`✓ ${part}`),
      warn: ({ line, message }) => lines.push(`${line}: warning: ${message}`),
      note: ({ line, message }) => lines.push(`${line}: note: ${message}`),
      fail: ({ line, message }) => lines.push(`${line}: ${message}`),
    },
    openSession,
  );
  lines.push(`${hasPassed ? 'Passed' : 'Failed'}: ${counts}${canAdapt ? ' Adapt.' : ''}`);
  expect(lines).toEqual(expected.map((pattern) => expect.stringMatching(pattern)));
}

test('every failure is reported with its cause, and with the one that it may follow', async () => {
  const cases: [string, RegExp][] = [
    ['systemctl restart etcd', /^5: .*`etcd.service` is on etcd-1\. Add `on=etcd-1`/],
    ['ls /var/lib/etcd/', /^6: .*wrong host: .* is on etcd-1/],
    ['NAME  STATUS', /^7: .*sample output/],
    ['cp-1  Ready', /^8: .*sample output/],
    ['master-1# ls', /`master-1#` looks like a prompt/],
    ['mkdir $FOLDER', /No earlier command sets `\$FOLDER`/],
    ['ID=$(terraform output)', /^11: .*`terraform` isn’t installed .* any other/],
    ['test -n "$ID"', /may follow from the failure on line 11\.$/],
    ['cp /srv/a.db b.db', /^13: .*assumes that `\/srv\/a.db` exists.*`setup`\.$/],
    ['cat b.db', /may follow from the failure on line 13\.$/],
    ['ssh admin@master-1', /^15: .*no host `master-1`.*etcd-1/],
    ['systemctl stop etcd', /may follow from the failure on line 15\.$/],
    ['exit', /note: `exit` wasn’t run: the login on line 15 failed/],
  ];
  await expectReport(
    [cluster, fence('sh', ...cases.map(([text]) => text), 'true')],
    [
      ...cases.map(([, pattern]) => pattern),
      /^Failed: 1 of 14 commands passed, and 1 didn’t run. 12 errors, 0 warnings, 1 note. Adapt/,
    ],
  );
});

test('after a hang, the shell keeps its variables and its ssh session', async () => {
  const hangs = ['vi a', 'sudo nano a', 'watch date'];
  await expectReport(
    [cluster, fence('sh', 'ssh etcd-1', 'A=1', ...hangs, 'test $A$HOSTNAME = 1etcd-1', '! ls a')],
    [
      /^7: .*after 10 simulated minutes\. It opens an editor/,
      /^8: .*after 1 simulated minute\. It opens an editor/,
      /^9: .*until you press Ctrl-C/,
      /^Failed: 4 of 7/,
    ],
  );
});

test('the test stops, and says so, once failures have taken an hour', async () => {
  await expectReport(
    [cluster, fence('sh', 'lab power-off etcd-1', ...Array<string>(9).fill('cat'))],
    [...Array<RegExp>(6).fill(/still running/), /^12: note: The test stopped/, /3 didn’t run/],
  );
});

test('the test carries on after a failed setup command and a failed check', async () => {
  const step = (name: string, text: string): string =>
    [`## ${name}`, fence('sh', text), fence('sh check', `ls ${name}`)].join('\n');
  const settings = frontmatter('cluster: etcd-1', 'setup: [touch c, ls no]');
  await expectReport(
    [settings, step('a', 'false'), step('b', 'cp c b')],
    [/^3: Setup failed/, /^7: /, /^9: This check still fails.*line 7/, /^✓ b/, /^Failed.*notes\.$/],
  );
});

test('an unset variable and a `skip` block don’t fail a file', async () => {
  await expectReport(
    [cluster, fence('sh', 'A=1'), fence('sh on=etcd-1', 'echo $A'), fence('sh skip', 'top')],
    [/^10: note: .*`skip`/, /^8: warning: `\$A` is set on workstation/, /^✓/, /^Passed: 2 of 2/],
  );
});

test('a manual step is an error, and `wait` lets time pass', async () => {
  const rules = '[{ match: rsync, manual: No rsync. }, { match: ls, wait: 9 }]';
  await expectReport(
    [
      frontmatter('cluster: etcd-1', `quorate: { commands: ${rules} }`),
      fence('sh', 'rsync backup:b.db .', '(sleep 5; touch a) &', 'ls a', 'cat b.db'),
    ],
    [
      /^6: `rsync.* manual step\. No rsync\. To skip it on purpose/,
      /^9: .*the manual step on line 6/,
      /2 of 4 commands passed, and 1 is manual\. 2 errors.* notes\.$/,
    ],
  );
});

test('a step in inline code is a note', async () => {
  await expectReport(
    ['- Memory: `free -m`'],
    [/^1: note: `free -m` is inline/, /nothing/, /0 warn/],
  );
});

test('a file with only manual steps fails, since nothing was tested', async () => {
  const settings = frontmatter('quorate: { commands: [{ match: top, manual: No top. }] }');
  await expectReport(
    [settings, fence('sh', 'top')],
    [/note/, /^1: There is nothing to/, /^Failed/],
  );
});

test.each(['su', 'sudo su', 'sudo su -', 'sudo -i', 'sudo -s'])(
  '`%s` opens a shell that survives Ctrl-C, until `exit`',
  async (text) => {
    const inside = ['A=2', 'false', 'journalctl -f', 'test $A = 2', 'exit'];
    await expectReport(
      [cluster, fence('sh', 'A=1', text, ...inside, 'test $A = 1')],
      [/^8: `false`/, /^9: `journalctl/, /6 of 8/],
    );
  },
);

test.each([
  [
    'not-ready',
    'kubectl logs a',
    'container "a" in pod "a" is waiting to start: ContainerCreating',
  ],
  ['image', 'kubectl logs a', 'is waiting to start: trying and failing to pull image'],
  ['assumed', 'kubectl get deploy a', 'deployments.apps "a" not found'],
  ['assumed', 'kubectl get backups', 'the server doesn\'t have a resource type "backups"'],
  ['assumed', 'kubectl logs $POD', 'POD or TYPE/NAME is a required argument'],
  ['usage', 'kubectl drain a', 'DaemonSet-managed Pods (use --ignore-daemonsets to ignore)'],
  ['usage', 'kubectl logs a | grep ready', ''],
  ['unknown-host', 'kubectl drain node1', 'nodes "node1" not found'],
  ['placeholder', 'kubectl drain NODE_NAME', 'nodes "NODE_NAME" not found'],
  ['placeholder', 'kubectl drain {{ node }}', 'nodes "{{" not found'],
  ['wrong-host', 'kubectl get pods', 'The connection to the server localhost:8080 was refused'],
  ['wrong-host', 'etcdctl defrag', 'Failed to defragment etcd member[127.0.0.1:2379].'],
  ['wrong-host', 'crictl ps', 'FATA[0000] validate service connection'],
  ['placeholder', 'kubectl get pod [POD_NAME]', ''],
  ['usage', 'kubectl rsh a', 'unknown command "rsh" for "kubectl"'],
  ['unsupported', 'node_load1 > 4', 'bash: syntax error'],
  ['unsupported', 'ss -x', 'ss: -x is not simulated in this lab'],
  ['usage', "kubectl get pods -o go-template='{{range .items}}{{end}}' | grep a", ''],
])('the cause is %s for `%s`', (cause, text, output) => {
  const hosts = [{ name: 'cp-1', has: () => true }];
  const rest = { host: 'worker-1', hosts, unset: [], followsOutput: false };
  expect(diagnose({ text, output, outcome: 1, ...rest })?.cause).toBe(cause);
});

test('an adapted file’s host is corrected in its rule', () => {
  const hosts = [{ name: 'cp-1', has: () => true }];
  const rest = { host: 'lb', hosts, unset: [], followsOutput: false, isAdapted: true };
  const failure = { text: 'systemctl stop a', output: 'Unit a.service not found', outcome: 5 };
  expect(diagnose({ ...failure, ...rest })?.advice).toContain('`quorate.commands`');
});

test.each([
  ["echo \"it's $A\" ${B} '$C' \\$D $HOME ${E:-1} # $F", 'A B'],
  ['kubectl get pods -l app=$app', 'app'],
  ['for a in 1; do read -r b c; d=1; echo $a$b$c$d; done', ''],
  ['echo "$(awk \'{ print $NF }\' $A)"', 'A'],
  ["cat <<'E'\n$A\nE", ''],
  ['source env.sh; echo $A', ''],
])('%j lacks the variables %j', (text, names) => {
  const unset = new VariableTracker().enter('workstation', text);
  expect(unset.map(({ name }) => name).join(' ')).toBe(names);
});
