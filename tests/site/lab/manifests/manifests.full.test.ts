import { beforeAll, expect, it } from 'vitest';
import { openSession } from '../../../../labs/host/open-session.ts';
import { DROP_SIZE_MAX } from '../../../../labs/host/protocol/files.ts';
import { handleFileRequest } from '../../../../labs/host/server/file-access.ts';
import type { Session } from '../../../../labs/host/session.ts';
import { findLesson } from '../../../../labs/lessons/index.ts';
import { reportApply } from '../../../../src/lab/manifests/apply-report.ts';
import { findTypos } from '../../../../src/lab/manifests/find-typos.ts';
import { FILES_MAX, saveManifests } from '../../../../src/lab/manifests/save-manifests.ts';
import { run } from '../../../host/records/terminal.ts';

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
  const missing = `Warning: this lab doesn't have the image "a:1", so pulling it will fail.`;
  expect(reportApply(`${missing}\na/b created`).summary).toBe('Applied 1 object.');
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

it('refuses a drop that’s too large without reading it', async () => {
  const half = new Uint8Array(DROP_SIZE_MAX / 2 + 1);
  expect(await drop({ 'a.yaml': half, 'b.yaml': half })).toEqual({
    problems: ['That’s 10.1 MiB of manifests. Add up to 10 MiB at a time.'],
  });
});

it('applies one file of 9 MiB server-side, and records it only once', async () => {
  const comment = `# ${'x'.repeat(1024 * 1024)}\n`;
  const documents = [...'abcdefghi'].map((name) => configMap(`large-${name}`) + comment);
  const files = { 'large.yaml': documents.join('---\n') };
  expect(await drop(files)).toMatchObject({
    command: 'kubectl apply --server-side --force-conflicts -f ~/manifests/large.yaml',
    summary: 'Applied 9 objects.',
  });
  const { length } = session.record;
  const chosen = [{ path: 'large.yaml', file: new File([files['large.yaml']], '') }];
  await saveManifests(async (request) => handleFileRequest(session, request), chosen, false);
  expect(session.record).toHaveLength(length);
});

it('applies a CRD and its objects, from two files or from one', async () => {
  const crd = (kind: string, plural: string): string => `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: ${plural}.pantry.io }
spec:
  group: pantry.io
  scope: Namespaced
  names: { plural: ${plural}, kind: ${kind} }
  versions:
  - { name: v1, served: true, storage: true, schema: { openAPIV3Schema: { type: object } } }
`;
  const object = (kind: string): string =>
    `{"apiVersion":"pantry.io/v1","kind":"${kind}","metadata":{"name":"one"}}\n`;
  const apart = await drop({ 'crd/a.json': object('Jar'), 'crd/z.yaml': crd('Jar', 'jars') });
  expect(apart).toMatchObject({ summary: 'Applied 2 objects.', messages: [] });
  expect(apart.command).toContain('z.yaml; kubectl wait --for=condition=Established');
  const together = await drop({ 'tin.yaml': `${crd('Tin', 'tins')}---\n${object('Tin')}` });
  expect(together).toMatchObject({ summary: 'Applied 2 objects.', messages: [] });
});

it('points out an object that two files define', async () => {
  const { problems } = await drop({
    'env/prod/a.yaml': configMap('twice'),
    'env/test/a.yaml': `${configMap('twice').replace('  namespace: default\n', '')}data: {a: test}`,
    'env/z.yaml': configMap('twice', 'kube-public'),
  });
  expect(problems).toEqual([
    '`ConfigMap/twice` is defined in both `~/manifests/env/prod/a.yaml` and' +
      ' `~/manifests/env/test/a.yaml`. The last one wins.',
  ]);
  expect(run(session, 'kubectl get configmap twice -o jsonpath={.data.a}; echo')).toBe('test');
});

it('creates the namespaces that are missing, if their names are valid', async () => {
  const missing = await drop({ 'ns.yaml': configMap('a', 'missing') });
  expect(missing).toMatchObject({ summary: 'Applied 2 objects.', messages: [] });
  expect(missing.problems).toEqual([expect.stringContaining('created if missing: `missing`')]);
  const again = await drop({ 'ns-2.yaml': configMap('b', 'missing') });
  expect(again).toMatchObject({ summary: 'Applied 1 object.', messages: [] });
  const odd = await drop({ 'ns-3.yaml': configMap('c', '$(touch x)') });
  expect(odd.command).toBe('kubectl apply -f ~/manifests/ns-3.yaml');
});

it('takes the namespace from the RBAC bindings if no object names one', async () => {
  const install = `apiVersion: v1
kind: ServiceAccount
metadata:
  name: server
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: server
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view }
subjects:
- kind: ServiceAccount
  name: server
  namespace: gitops
`;
  expect((await drop({ 'install.yaml': install })).summary).toBe('Applied 3 objects.');
  expect(run(session, 'kubectl get sa server -n gitops -o name')).toBe('serviceaccount/server');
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
