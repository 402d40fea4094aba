import { expect, test, vi } from 'vitest';
import { fence, frontmatter } from './lab-files.ts';
import { runTest } from './run-test.ts';

const lab = (...body: string[]): string => [frontmatter('cluster: etcd-1'), ...body].join('\n');
const PASSES = lab('# Works', fence('sh', 'true'));
const PATH = '# First week\n\n1. [Start](/start/)\n2. [Our wiki](https://wiki.example)';

test('a folder’s labs are tested in order, and its pages of text are skipped', async () => {
  const { code, stdout } = await runTest({
    '10.md': PATH,
    '2/a.md': PASSES,
    'README.md': fence('sh', 'npm install'),
    '.drafts/b.md': lab(fence('sh', 'false')),
    'notes.txt': '',
  });
  expect(stdout.match(/(?<=^Testing ).*/gm)).toEqual(['2/a.md', '10.md']);
  expect(stdout).toMatch(/Skipped: it’s a page of text.*\n\n1 passed, 0 failed, 1 skipped\n$/);
  expect(code).toBe(0);
});

const SKIPPED = fence('sh skip', 'terraform apply');
const ON_PURPOSE = '\n<!-- skip: It needs our cloud. -->\n';

test.each([
  ['a hidden failure', lab(fence('sh', 'ls none; true')), /a\.md:5: `ls none` exited with code 2/],
  ['a step that didn’t run', lab(fence('sh', 'true'), SKIPPED), /a\.md:7: .*<!-- skip: REASON -->/],
  ['nothing but `skip` blocks', SKIPPED, /a\.md:1: .*<!-- skip: REASON -->/],
  [
    'a check that got no answer',
    // `false` shortens the wait for the check, and the pin saves trying other generations.
    lab(
      fence('sh', 'lab stop etcd-1 etcd; touch b; false'),
      fence('sh check', 'ls b', '! curl -s http://etcd-1:2379/version | grep a'),
    ).replace('cluster:', 'clusterGeneration: 9\ncluster:'),
    /a\.md:8: .*`curl -s http:\S+` got no answer.*sh check unreachable/,
  ],
])('a file fails with %s', async (_, text, message) => {
  const { code, stdout } = await runTest({ 'a.md': text, 'b.md': PASSES });
  expect(stdout).toMatch(message);
  expect(stdout).toMatch(/\n1 passed, 1 failed\n$/);
  expect(code).toBe(1);
});

test('a step can say that it’s skipped on purpose', async () => {
  const { code, stdout } = await runTest({
    'a.md': lab(fence('sh', 'true'), SKIPPED, ON_PURPOSE),
    'b.md': SKIPPED + ON_PURPOSE,
  });
  expect(stdout).toMatch(/a\.md:7: note: .*Skipped on purpose: It needs our cloud\./);
  expect(stdout).toMatch(/\n1 passed, 0 failed, 1 skipped\n$/);
  expect(code).toBe(0);
});

test('a report has a folder that --labs would refuse, unless it repeats a failure', async () => {
  const run = (files: Record<string, string>, message: string): ReturnType<typeof runTest> => {
    vi.stubEnv('QUORATE_REFUSED_FOLDERS', JSON.stringify([{ path: '.', message }]));
    return runTest(files, '--output', 'junit');
  };
  const { code, stdout } = await run({ 'a.md': PASSES, 'b.md': PATH }, 'b.md:4: No such page.');
  expect(stdout).toMatch(/failures="1".*--labs would refuse this folder:\nb\.md:4: No such/s);
  expect(code).toBe(1);
  const repeated = await run({ 'a.md': lab(fence('sh', 'false')) }, 'a.md:1: A mistake.');
  expect(repeated.stdout).toContain('tests="1" failures="1"');
});

test('at least one file must be a lab', async () => {
  const { code, stdout } = await runTest({ 'a.md': PATH });
  expect([code, stdout]).toEqual([1, expect.stringContaining('Nothing was tested')]);
});

const MIXED = {
  'a.md': PASSES,
  'b&.md': lab('# Tom & "Jerry"', fence('sh', String.raw`printf '</failure>\a'; false`)),
  'c.md': PATH,
};

test('JSON has each file’s result, and the text goes to standard error', async () => {
  const { code, stderr, stdout } = await runTest(MIXED, '--output', 'json');
  expect(JSON.parse(stdout)).toMatchObject({
    version: 1,
    passed: 1,
    failed: 1,
    skipped: 1,
    files: [
      { path: 'a.md', title: 'Works', status: 'passed', commands: { total: 1, passed: 1 } },
      { status: 'failed', findings: [{ severity: 'error', line: 6, output: ['</failure>'] }] },
      { title: 'First week', status: 'skipped' },
    ],
  });
  expect(stderr).toContain('1 passed, 1 failed, 1 skipped');
  expect(code).toBe(1);
});

test('JUnit has a case for each file, whose text stays text', async () => {
  const { stdout } = await runTest(MIXED, '--output=junit');
  expect(stdout).toContain('tests="3" failures="1" errors="0" skipped="1"');
  expect(stdout).toContain('classname="b&#38;.md" name="Tom &#38; &#34;Jerry&#34;"');
  expect(stdout.match(/(?<=<)\/?\w+/g)!.join(' ')).toBe(
    'testsuites testsuite testcase /testcase testcase failure /failure /testcase testcase skipped /testcase /testsuite /testsuites',
  );
  const [all, suite, ...cases] = [...stdout.matchAll(/<test\w+ [^>]*\btime="([\d.]+)"/g)].map(
    ([, seconds]) => Number(seconds),
  );
  expect([suite, cases.length]).toEqual([all, 3]);
  expect(cases[0]).toBeGreaterThan(0);
  expect(cases.reduce((sum, seconds) => sum + seconds)).toBeCloseTo(all!);
  expect(stdout).not.toMatch(/&(?!#\d+;)|(?!\n)\p{Cc}/u);
});

test.each([
  [{ 'a.md': PASSES }, ['--output=xml'], 'Invalid --output "xml"'],
  [{ 'a.md': PASSES }, ['--stirct'], "Unknown option '--stirct'"],
  [{ 'a.md': PASSES }, ['--strict'], 'Remove --strict: the test is always strict.'],
  [{ 'README.md': PASSES }, [], 'There are no Markdown files in this folder'],
])('bad arguments are a usage error (%#)', async (files, flags, message) => {
  expect(await runTest(files, ...flags)).toEqual({
    code: 2,
    stdout: '',
    stderr: expect.stringContaining(message),
  });
});

test('a path’s misread lines are named', async () => {
  const { stdout } = await runTest({
    'a.md': `${PATH} (1:30)\n   - [etcd](/etcd/)`,
  });
  expect(stdout).toMatch(/a\.md:4: warning: This item’s time isn’t understood/);
  expect(stdout).toMatch(/a\.md:5: warning: This link isn’t an item of the path/);
});
