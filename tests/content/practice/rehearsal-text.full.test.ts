import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readDocument } from '../../../labs/host/markdown/read-document.ts';
import { readChangeRehearsals, readRehearsals } from '../../../src/runbooks/compose-rehearsal.ts';
import { formatSections, outlineOf, readRunbooks } from '../../../src/runbooks/runbooks.ts';
import { readPageSource } from '../../../src/curriculum/page-files.ts';

const runbooks = readRunbooks();

test('every rehearsal includes the runbook that links to it, and links back', () => {
  const rehearsed = runbooks.filter((one) => one.rehearsal && one.topology.name === 'stacked');
  expect(rehearsed).toHaveLength(readRehearsals().length);
  for (const { name, runbooks: included, text } of readRehearsals()) {
    const { index, slug, title } = rehearsed.find(({ rehearsal }) => rehearsal === name)!;
    expect(included).toEqual([slug]);
    expect(text).toContain(`[${title}](/${slug}/)`);
    expect(text).toContain('```sh check');
    expect(text).not.toMatch(/Rehearse this|<!-- include/);
    expect(readPageSource(index)).toContain(`**[Rehearse this](/rehearse/${name}/)**`);
  }
});

test.each(readRehearsals())('$name has every step of its runbook, with its folds', (rehearsal) => {
  const { sections } = runbooks.find(({ slug }) => slug === rehearsal.runbooks[0])!;
  const reply = readDocument(rehearsal);
  if ('mistake' in reply) throw new Error(reply.mistake.message);
  const shown = reply.lab.body.filter((node) => typeof node === 'object' && node.kind === 'fold');
  const steps = outlineOf(sections).flatMap((part) => part.steps);
  for (const { heading, text } of steps) {
    expect(rehearsal.text).toContain(`**Runbook step ${heading}**`);
    for (const fold of text.match(/^<summary>.*/gm) ?? []) expect(rehearsal.text).toContain(fold);
  }
  expect(shown).toHaveLength(rehearsal.text.match(/^<details>/gm)!.length);
  expect(
    JSON.stringify(reply.lab.body.filter((node) => !shown.includes(node as never))),
  ).not.toContain('refuse() {');
});

test.each(readRehearsals())('the last check of $name includes the load balancer', ({ text }) => {
  const steps = text.split(/^## /m).filter((step) => step.includes('```sh check'));
  expect(steps.at(-1)).toContain("the load balancer isn't using every API server");
});

test.each(readRehearsals())(
  '$name has an ending, and no field that it leaves empty',
  ({ text }) => {
    expect(text.match(/^## .*/gm)!.at(-1)).toBe('## After the rehearsal');
    expect(text).not.toMatch(/node.*_not entered_/);
  },
);

test('every restore links to a rehearsal that exists', () => {
  const names = readRehearsals().map(({ name }) => name);
  const linked = runbooks.filter((one) => one.similarRehearsal ?? one.tags?.includes('restores'));
  expect(linked.map(({ name }) => name)).toContain('restore');
  for (const { rehearsal, similarRehearsal, slug } of linked) {
    expect(names, slug).toContain(rehearsal ?? similarRehearsal);
  }
});

test('a warning that answers its runbook’s heading keeps one', () => {
  const { text } = readRehearsals().find(({ name }) => name === 'renew-certificates')!;
  expect(text).toMatch(/^\*\*What the runbook destroys\*\*\n+Nothing\./m);
});

test('the list links to every rehearsal', () => {
  const list = readPageSource('rehearse');
  const names = [...readRehearsals(), ...readChangeRehearsals()].map(({ name }) => name);
  expect(list.match(/(?<=href="\/rehearse\/)[\w-]+/g)!.toSorted()).toEqual(names.toSorted());
});

test.each(readChangeRehearsals())('$name has its risks, way back and sources', (rehearsal) => {
  expect(rehearsal.title).not.toBe('');
  expect(rehearsal.text).toMatch(/^## Risks$[^]*^## The way back$[^]*^## Sources$[^]*https:/m);
});

test.each(readRehearsals())('only the first card of $name points to its preparation', (source) => {
  const reply = readDocument(source);
  if ('mistake' in reply) throw new Error(reply.mistake.message);
  const [first, ...others] = reply.lab.words.steps.map(({ text }) => text);
  expect(first).toMatch(/^First run the commands under “Before you start”\./);
  expect(others.join()).not.toContain('Before you start');
});

test('the live status is hidden if the reader is asked to find the fault', () => {
  for (const { description, isStatusHidden, name } of readRehearsals()) {
    expect(isStatusHidden, name).toBe(description.startsWith('Find '));
  }
});

const procedures = [
  ...runbooks.map(({ sections, slug }) => ({ name: slug, text: formatSections(sections) })),
  ...readChangeRehearsals(),
];
const RETRY = /^retry\(\) \{$[^]*?^\}$/m;
const retry = RETRY.exec(readFileSync('content/practice/rehearsals/partials/retry.md', 'utf8'))![0];

test.each(procedures)('nothing in $name can wait forever', ({ text }) => {
  const blocks = [...text.matchAll(/^( *)```sh(?! check).*\n([^]*?)```/gm)];
  const code = blocks.map(([, indent, body]) => body!.replaceAll(RegExp(`^${indent}`, 'gm'), ''));
  const script = code.join('');
  if (/\bretry /.test(script)) {
    expect(RETRY.exec(script)?.[0]).toBe(retry);
    expect(text).toContain('#if-a-wait-gives-up)');
  }
  const lines = script.replaceAll(retry, '').split('\n');
  // The probe isn't a wait: it runs in the background until the reader stops it.
  const loops = lines.filter((line) => /\b(while|until) .*; do/.test(line));
  expect(loops.filter((line) => !line.includes('probe.stop'))).toEqual([]);
  const waits = lines.filter((line) => /kubectl .*(rollout status|drain) /.test(line));
  expect(waits.filter((line) => !line.includes('--timeout'))).toEqual([]);
});
