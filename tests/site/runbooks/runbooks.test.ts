import { expect, test } from 'vitest';
import { composeLab } from '../../../src/runbooks/compose-rehearsal.ts';
import {
  formatSections,
  outlineOf,
  readRunbook,
  selectSections,
} from '../../../src/runbooks/runbooks.ts';
import { selectLines } from '../../../src/runbooks/select-lines.ts';
import { insertFunctions } from '../../../src/runbooks/shell-functions.ts';
import { externalSystemd } from '../../../src/runbooks/topologies.ts';

const source = ['if a', 'A', 'if !b', 'not B', 'else', 'B', 'end', 'else', 'not A', 'end', 'all']
  .map((line) => (/^(?:if |else|end)/.test(line) ? `<!-- ${line} -->` : line))
  .join('\n');

test.each([
  [['a'], 'A\nnot B\nall'],
  [['a', 'b'], 'A\nB\nall'],
  [['b'], 'not A\nall'],
])('the tags %j select their lines', (tags, expected) => {
  expect(selectLines(source, tags)).toBe(expected);
});

test('conditions that don’t pair up are an error', () => {
  expect(() => selectLines('<!-- if a -->', [])).toThrow('an `if` has no `end`');
  expect(() => selectLines('<!-- end -->', [])).toThrow('has no `if`');
});

test('a topology gets its own hosts and links', () => {
  const stacked = formatSections(readRunbook('replace-member').sections);
  expect(stacked).toContain('title="One healthy control-plane node"\nFAILED=\n');
  expect(stacked).toContain('](/reference/runbooks/replace-host/stacked/)');
  expect(stacked).toContain('](/reference/kubeadm-runbooks/renew-expired-certificates/)');

  const external = formatSections(readRunbook('replace-member', externalSystemd).sections);
  expect(external).toContain('title="One healthy etcd host"\nFAILED=\n');
  expect(composeLab('<!-- include replace-member#set-up external -->').text).toContain(
    '\nPEERS=etcd-1=https://10.0.0.41:2380,',
  );
  expect(external).toContain('](/reference/runbooks/replace-host/external-systemd/)');
});

test('steps are numbered in order, and the way back has numbers and anchors of its own', () => {
  const { sections } = readRunbook('roll-back');
  const numbers = (range: string): string[] =>
    selectSections(sections, range).flatMap(({ heading }) => /^B?\d+/.exec(heading) ?? []);
  expect(numbers('set-up')).toEqual(['1', '2', '3']);
  expect(numbers('stop-the-control-plane..stop-etcd')).toEqual(['8', '9']);
  expect(numbers('back-stop-the-control-plane..back-stop-etcd')).toEqual(['B1', 'B2']);
});

test('the outline has every step above the way back', () => {
  const outline = outlineOf(readRunbook('replace-member').sections);
  expect(outline.map(({ part, steps }) => [part.heading, steps.length])).toEqual([
    ['Set up', 3],
    ['Take the member out', 7],
    ['Add the member back', 6],
  ]);
});

test('a replaced step’s anchor selects the step that replaced it', () => {
  const [step] = selectSections(readRunbook('restore').sections, 'define-stop_pods');
  expect(step!.anchor).toBe('paste-the-set-up-block');
});

const block = (title: string, code: string): string =>
  `\`\`\`sh title="${title}"\n${code}\n\`\`\`\n`;

test.each([
  ['', 'a() { b; }\n\nb() { :; }\n\nc() { :; }'],
  [' on worker', 'c() { :; }'],
  [' not on worker', 'a() { b; }\n\nb() { :; }'],
])('`functions%s` inserts what those hosts call', (filter, expected) => {
  const bodies = { a: 'b', b: ':', c: ':', unused: ':' };
  const functions = new Map(
    Object.entries(bodies).map(([name, body]) => [name, `${name}() { ${body}; }`]),
  );
  const steps = block('One node', 'a # unused') + block('The worker', 'c');
  expect(
    insertFunctions(block('Every host', `<!-- functions${filter} -->`) + steps, functions),
  ).toBe(block('Every host', expected) + steps);
});

const compose = (include: string): string => composeLab(`<!-- include ${include} -->`).text;

test('an included step keeps its number, and gets its host and the reader’s values', () => {
  const text = compose('remove-dead-worker#delete-the-dead-node node=worker-2 POWERED_OFF=yes');
  expect(text).toMatch(/^\*\*Runbook step 4\. Delete the dead Node\*\*\n/);
  expect(text).toContain('node" on=cp-1\nNODE=worker-2\nPOWERED_OFF=yes\n');
});

test('an included step’s links lead to its page', () => {
  expect(compose('upgrade#set-up')).toContain(
    '](/reference/kubeadm-runbooks/upgrade/#if-a-wait-gives-up)',
  );
});

test.each([
  ['renamed#set-up', "there is no runbook 'renamed'"],
  ['upgrade#set-up..renamed', "there is no heading 'renamed'"],
  ['upgrade#finish..set-up', 'is in the wrong order'],
  ['upgrade#read-the-plan', 'it needs a `node`'],
  ['upgrade#set-up VERSION=1.36', 'VERSION: A version has three numbers'],
])('including `%s` is an error', (include, message) => {
  expect(() => compose(include)).toThrow(message);
});
