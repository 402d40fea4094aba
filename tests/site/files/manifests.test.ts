import { beforeAll, expect, it } from 'vitest';
import { openSession } from '../../../labs/host/open-session.ts';
import { handleFileRequest } from '../../../labs/host/server/file-access.ts';
import type { Session } from '../../../labs/host/session.ts';
import { findLesson } from '../../../labs/lessons/index.ts';
import { reportApply } from '../../../src/lab/manifests/apply-report.ts';
import { findTypos } from '../../../src/lab/manifests/find-typos.ts';
import { FILES_MAX, saveManifests } from '../../../src/lab/manifests/save-manifests.ts';
import { run } from '../../host/records/terminal.ts';

let session: Session;

beforeAll(async () => {
  session = await openSession({ lesson: findLesson('playground/stacked-1-2')! });
});

function configMap(name: string, namespace = 'default'): string {
  return `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: ${name}\n  namespace: ${namespace}\n`;
}

async function drop(files: Record<string, BlobPart>, overwrite = false) {
  const chosen = Object.entries(files).map(([path, text]) => ({
    path,
    file: new File([text], path),
  }));
  const saved = await saveManifests(
    async (request) => handleFileRequest(session, request),
    chosen,
    overwrite,
  );
  return { ...saved, ...(saved.command && reportApply(run(session, saved.command))) };
}

it('applies a folder, its namespace first, and says what it skipped', async () => {
  const result = await drop({
    'shop/a.yaml': `\ufeff${configMap('a', 'shop').replaceAll('\n', '\r\n')}`,
    'shop/db/b.YML': configMap('b', 'shop'),
    'shop/z.yaml': 'apiVersion: v1\nkind: Namespace\nmetadata:\n  name: shop\n',
    'shop/README.md': '# Shop',
    'shop/.github/ci.yaml': 'on: push',
  });
  expect(result).toEqual({
    command:
      'kubectl apply -f ~/manifests/shop/z.yaml -f ~/manifests/shop/ -f ~/manifests/shop/db/b.YML',
    summary: 'Applied 3 objects.',
    messages: [],
    problems: ['Skipped `README.md`: only .yaml, .yml and .json files are applied.'],
  });
});

it('never interprets shell characters in file names', async () => {
  const names = ["it's $(touch x) `touch x`; !!", '-n', 'a,b', 'a_b', 'tab\t\r\u0003', '日本 *'];
  const other = await drop({ 'other.yaml': configMap('other') });
  expect(other.command).toBe('kubectl apply -f ~/manifests/other.yaml');
  const files = names.map((name, at) => [`${name}.yaml`, configMap(`odd-${at}`)]);
  expect(await drop(Object.fromEntries(files))).toMatchObject({
    summary: `Applied ${names.length} objects.`,
    messages: [],
  });
  expect(run(session, 'ls x')).toContain('No such file');
});

it('asks before it replaces a file that differs', async () => {
  await drop({ 'edited.yaml': configMap('first') });
  const second = { 'edited.yaml': configMap('second') };
  expect(await drop(second)).toEqual({
    hasConflict: true,
    problems: ['`edited.yaml` already exists on workstation.'],
  });
  expect(run(session, 'cat manifests/edited.yaml')).toContain('first');
  expect((await drop(second, true)).summary).toBe('Applied 1 object.');
});

it('applies the good files, and lists errors before warnings', async () => {
  const { messages, problems, summary } = await drop({
    'mixed/binary.yaml': new Uint8Array([1, 2, 3]),
    'mixed/good.yaml': configMap('good'),
    'mixed/tabs.yaml': configMap('tabs').replaceAll('  ', '\t'),
  });
  expect(problems).toEqual([
    expect.stringContaining('`binary.yaml` is a binary file'),
    'Line 4 of `tabs.yaml` is indented with a tab. YAML needs spaces.',
  ]);
  expect(summary).toMatch(/^Applied 1 object, with errors/);
  expect(messages![0]).toMatch(/tabs\.yaml.*line 4/);
  expect(reportApply('Warning: w\na/b created\nerror: e\nWarning: w')).toEqual({
    summary: 'Applied 1 object, with errors and 1 warning.',
    messages: ['error: e', 'Warning: w'],
  });
});

it('applies the manifests next to a Helm chart, and lists a missing CRD once', async () => {
  const result = await drop({
    'repo/chart/Chart.yaml': 'name: c',
    'repo/chart/values-prod.yaml': 'replicas: 3',
    'repo/chart/templates/a.yaml': '{{ x }}',
    'repo/chart/rendered.yaml': configMap('rendered'),
    'repo/monitor.yaml': 'apiVersion: example.com/v1\nkind: Monitor\nmetadata:\n  name: m\n',
  });
  expect(result).toMatchObject({
    summary: 'Applied 1 object, with errors.',
    problems: [expect.stringContaining('helm template')],
    messages: [expect.stringMatching(/no matches for kind "Monitor".*ensure CRDs/)],
  });
});

it('refuses a Helm chart, and too many files', async () => {
  const chart = await drop({ 'c/Chart.yaml': 'name: c', 'c/templates/a.yaml': '{{ x }}' });
  expect(chart).toEqual({ problems: [expect.stringContaining('helm template')] });
  const many = Array.from({ length: FILES_MAX + 1 }, (_, at) => [`${at}.yaml`, '']);
  expect(await drop(Object.fromEntries(many))).toEqual({
    problems: [expect.stringContaining(`up to ${FILES_MAX}`)],
  });
});

it('keeps the last newline of a block scalar at the end of each document', async () => {
  const file = (name: string): string => `${configMap(name)}data:\n  f: |\n    one`;
  await drop({ 'blocks.yaml': `${file('first')}\n---\n${file('last')}` });
  const output = run(session, 'kubectl get configmap first last -o jsonpath={..data}; echo');
  expect(output).toContain('{"f":"one\\n"} {"f":"one\\n"}');
});

it.each([
  ['```yaml\na: 1', /Line 1 .* code fence/],
  ['a:\n  b:\u00a01', /Line 2 .* non-breaking space/],
  ['- image: “nginx”', /Line 1 .* smart quotes/],
  ['a: it’s “fine”\u00a0here\nb: |\n  \tmake all\n  ```', /^$/],
])('looks for paste mistakes in %j', (text, said) => {
  expect(findTypos('a.yaml', text).join()).toMatch(said);
});
