import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readDocument } from '../../../labs/host/markdown/read-document.ts';
import {
  composeLab,
  readChangeRehearsals,
  readRehearsals,
} from '../../../src/curriculum/compose-rehearsal.ts';
import { fence } from '../../markdown/lab-files.ts';
import { readPageSource } from '../../../src/curriculum/page-files.ts';

test('every runbook starts with a link to a rehearsal that includes it and links back', () => {
  const texts = new Map(readRehearsals().map(({ name, text }) => [name, text]));
  for (const page of ['runbooks', 'kubeadm-runbooks']) {
    const source = readPageSource(`reference/${page}`);
    for (const [, heading, line] of source.matchAll(
      /^## (?!Before|If a wait|What this|Further)(.*)\n\n(.*)/gm,
    )) {
      const name = /\(\/rehearse\/(.*?)\/\)/.exec(line!)?.[1] ?? '';
      expect(texts.get(name), heading).toContain(`[${heading}](/reference/${page}/#`);
      expect(texts.get(name)).toContain('```sh check');
      expect(texts.get(name)).not.toMatch(/Rehearse this|<!-- include/);
      texts.delete(name);
    }
  }
  expect([...texts.keys()]).toEqual([]);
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
  ...['runbooks', 'kubeadm-runbooks'].map((name) => ({
    name,
    text: readPageSource(`reference/${name}`),
  })),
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
  const lines = script.replace(RETRY, '').split('\n');
  // The probe isn't a wait: it runs in the background until the reader stops it.
  const loops = lines.filter((line) => /\b(while|until) .*; do/.test(line));
  expect(loops.filter((line) => !line.includes('probe.stop'))).toEqual([]);
  const waits = lines.filter((line) => /kubectl .*(rollout status|drain) /.test(line));
  expect(waits.filter((line) => !line.includes('--timeout'))).toEqual([]);
});

const block = (info: string, value: string): string => fence(`sh ${info}`, `NODE=${value}`);
const second = `2. [Two](#a)\n${block('title="The node"', ' # name')}`;
const page = ['## Do it', 'Intro', '1. One', second, '3. Three', 'Afterword'].join('\n\n');
const compose = (include: string): string => composeLab(`<!-- include ${include} -->`, () => page);

test('an included step gets its host, its node’s name and links that lead to its page', () => {
  expect(compose('p#do-it steps=2 node=cp-2')).toBe(
    `2. [Two](/reference/p/#a)\n${block('title="The node" on=cp-2', 'cp-2')}`,
  );
});

test('a step keeps its number when the one before it is left out', () => {
  expect(compose('p#do-it steps=1,3')).toBe('1. One\n\n3) Three');
});

test.each([
  ['p#renamed', 'the page has no such heading'],
  ['p#do-it steps=3-4', 'there is no step 4'],
  ['p#do-it steps=2', 'it needs a `node`'],
])('including `%s` is an error', (include, message) => {
  expect(() => compose(include)).toThrow(message);
});
