import { expect, test } from 'vitest';
import { compileLab } from '../../labs/host/markdown/index.ts';
import { testLab } from '../../labs/host/markdown/test-lab.ts';
import { openSession } from '../../labs/host/open-session.ts';
import { playStep } from '../../labs/host/steps/play-step.ts';
import type { MarkdownLab } from '../../labs/markdown/index.ts';
import { readPageText } from '../../labs/markdown/page-text.ts';
import { HOME } from '../../src/lab/files/paths.ts';
import { describeError, fence, frontmatter, read } from './lab-files.ts';

function labWith(values: object, ...body: string[]): MarkdownLab {
  return read(frontmatter('cluster: etcd-1', `quorate: ${JSON.stringify({ values })}`), ...body);
}

async function listProblems(file: MarkdownLab): Promise<string[]> {
  const problems: string[] = [];
  await testLab(
    file,
    {
      pass: () => {},
      warn: ({ message }) => problems.push(message),
      fail: (error) => problems.push(describeError(error)),
    },
    openSession,
  );
  return problems;
}

test('the test looks up a generated pod’s name', async () => {
  const file = read(
    frontmatter(
      'cluster: { controlPlanes: 1, workers: 1 }',
      'setup: [kubectl create deployment shop --image=nginx]',
      'quorate:',
      '  values:',
      '    <pod>:',
      "      lookup: kubectl get pods -l app=shop -o jsonpath='{.items[0].metadata.name}'",
    ),
    '## Label it',
    fence('sh', 'kubectl label pod <pod> seen=yes'),
    fence('sh on=worker-1', 'crictl pods | grep <pod>'),
    fence('sh check', 'kubectl get pod <pod> --show-labels | grep seen=yes'),
  );
  expect(await listProblems(file)).toEqual([]);
});

test('Solve looks a value up on the workstation, in any quoting, each time', async () => {
  const commands = [
    'echo <v> >>out',
    "echo '<v>' >>out",
    'echo "<v>" >>out',
    "echo $'<v>' >>out",
    'echo `echo <v>` >>out',
    'cat >>out <<E\n<v>\nE',
    "ssh etcd-1 'echo <v>' >>out",
  ];
  const file = labWith(
    { '<v>': { lookup: 'echo warning >&2; cat value' } },
    '## Print',
    fence('sh', 'echo first >value', ...commands, 'echo second >value'),
    fence('sh on=etcd-1', 'touch <v>'),
    fence('sh check on=etcd-1', 'ls second'),
  );
  const session = await openSession({ lesson: compileLab(file) });
  playStep(session, 'print');
  expect(session.markdown!.checks.findProblem('print')).toBeUndefined();
  const { files } = session.cluster.machine('workstation');
  expect(files.read(`${HOME}/out`)).toBe('first\n'.repeat(commands.length));
});

test('the page shows the lookup, and runs the command that Solve types', () => {
  const values = { '<pod>': { lookup: 'cat a' }, $POD: { lookup: 'cat b' } };
  const { body } = readPageText(labWith(values, fence('sh', 'echo <pod> $POD')));
  expect(body).toMatchObject([
    { values: [{ lookup: { command: 'cat a' } }, { lookup: { command: 'cat b' } }] },
    { parts: [{ text: 'echo "$(lab lookup pod)" "$(lab lookup pod-2)"' }] },
  ]);
});

test('a lookup without one plain word fails the test, although its command exits with 0', async () => {
  const lookups = ['cat none', 'true', 'echo a b', 'echo "a;b"', 'sleep 600'];
  const values = Object.fromEntries(lookups.map((lookup, at) => [`<v${at}>`, { lookup }]));
  const commands = Object.keys(values).map((placeholder) => `echo ${placeholder}`);
  expect(await listProblems(labWith(values, fence('sh', ...commands)))).toEqual([
    expect.stringMatching(/^6: The lookup of `<v0>` failed[^]*cat: none: No such file/),
    expect.stringContaining('7: The lookup of `<v1>` printed nothing.'),
    expect.stringContaining('8: The lookup of `<v2>` printed 2 words'),
    expect.stringContaining('9: The lookup of `<v3>` printed special characters'),
    expect.stringContaining('10: The lookup of `<v4>` failed, or took over 30 seconds.'),
  ]);
});

test('a check doesn’t pass because its lookup failed', async () => {
  const body = ['## A', fence('sh', 'echo none >value'), fence('sh check', 'test <v> != broken')];
  expect(await listProblems(labWith({ '<v>': { lookup: 'cat value' } }, ...body))).toEqual([]);
});

test.each([
  [{ lookup: '' }, 'echo <v>', '`lookup` needs a command'],
  [{ lookup: 'echo "a' }, 'echo <v>', 'isn’t a whole shell command'],
  [{ lookpu: 'date' }, 'echo <v>', 'or `lookup:` and a command'],
  [{ lookup: 'date', on: 'etcd-1' }, 'echo <v>', 'has no setting `on`'],
  [{ lookup: 'date' }, "cat <<'E'\n<v>\nE", 'can’t be looked up inside a here-document'],
])('%j is a mistake for %j', (value, command, message) => {
  expect(() => labWith({ '<v>': value }, fence('sh', command))).toThrow(message);
});
