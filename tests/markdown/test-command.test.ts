import { expect, test } from 'vitest';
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

test.each([
  ['a hidden failure', lab(fence('sh', 'ls none; true'))],
  ['a step that didn’t run', lab(fence('sh', 'true'), fence('sh skip', 'terraform apply'))],
  ['nothing but `skip` blocks', fence('sh skip', 'terraform apply')],
])('only --strict fails a file with %s', async (_, text) => {
  const files = { 'a.md': text, 'b.md': PASSES };
  expect((await runTest(files)).code).toBe(0);
  const { code, stdout } = await runTest(files, '--strict');
  expect(stdout).toMatch(/not shown to work: a\.md\n1 passed, 1 failed\n$/);
  expect(code).toBe(1);
});

test('--strict allows a page of text, but needs a lab too', async () => {
  expect((await runTest({ 'a.md': PATH, 'b.md': PASSES }, '--strict')).code).toBe(0);
  expect((await runTest({ 'a.md': PATH }, '--strict')).code).toBe(1);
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
  expect(stdout).not.toMatch(/&(?!#\d+;)|(?!\n)\p{Cc}/u);
});

test.each([
  [{ 'a.md': PASSES }, ['--output=xml'], 'Invalid --output "xml"'],
  [{ 'a.md': PASSES }, ['--stirct'], "Unknown option '--stirct'"],
  [{ 'README.md': PASSES }, [], 'There are no Markdown files in this folder'],
])('bad arguments are a usage error (%#)', async (files, flags, message) => {
  expect(await runTest(files, ...flags)).toEqual({
    code: 2,
    stdout: '',
    stderr: expect.stringContaining(message),
  });
});
