import { expect, test } from 'vitest';
import { describeLab } from '../../labs/host/markdown/lab-text.ts';
import { fence, frontmatter, read } from './lab-files.ts';

const block = (info: string): string => fence(info, 'true');

test.each([
  'sh check focus=etcd,Deployment/shop',
  'sh focus="etcd, Deployment/shop" check on=cp-1',
  'sh {.check focus=etcd,Deployment/shop}',
])('`%s` gives only its own step a focus', (info) => {
  const lab = read('## A', block(info), block('sh check'), '## B', block('sh check'));
  const [first, second] = describeLab(lab).steps;
  expect(first!.focus).toEqual(['etcd', 'Deployment/shop']);
  expect(second).not.toHaveProperty('focus');
  expect(lab.warnings).toEqual([]);
});

test.each([
  ['apiserver', 'A focus can’t name “apiserver”. Use etcd, kube-apiserver'],
  ['etcd, kubelet', 'commas and no spaces'],
  ['', 'commas and no spaces'],
  ['kubelet', 'already has a focus'],
])('`focus=%s` is a mistake in a step that focuses on etcd', (value, message) => {
  expect(() => read(block('sh check focus=etcd'), block(`sh check focus=${value}`))).toThrow(
    expect.objectContaining({ line: 4, message: expect.stringContaining(message) }),
  );
});

test.each([
  ['title: A', 'sh focus=etcd', [/Move it/]],
  ['type: incident', 'sh check focus=etcd', [/in an incident/]],
  ['cluster: etcd-3', 'sh check focus=etcd', [/only etcd/]],
  // These are for other tools.
  ['title: A', 'sh check focus=1:3', []],
  ['title: A', 'sh check focus={1,3}', []],
  ['title: A', 'sh check focus', []],
  ['title: A', 'yaml focus=spec', []],
])('with `%s`, `%s` sets no focus', (setting, info, warnings) => {
  const lab = read(frontmatter(setting), block(info), block('sh check'));
  expect(lab.steps[0]).not.toHaveProperty('focus');
  expect(lab.warnings).toEqual(
    warnings.map((one) => ({ line: 4, message: expect.stringMatching(one) })),
  );
});
