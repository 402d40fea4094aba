import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { inOrder, parts, sidebarOf, unprinted, withOwn } from '../../src/chapters.ts';

/** Pages that don't belong in the chapter list. */
const outside = ['index', '404'];

test('every page has a line in src/chapters.ts, and no slug has two', () => {
  const listed = parts.flatMap(({ pages }) => pages);
  const written = readdirSync('content', { recursive: true })
    .map((file) => String(file).replaceAll('\\', '/'))
    .filter((file) => /\.mdx?$/.test(file))
    .map((file) => file.replace(/(\/index)?\.mdx?$/, ''));
  expect(written.filter((slug) => !listed.includes(slug) && !outside.includes(slug))).toEqual([]);
  expect(new Set(listed).size).toBe(listed.length);
});

test('reference pages are left out of the printable course', () => {
  const reference = parts
    .flatMap(({ pages }) => pages)
    .filter((slug) => slug.startsWith('reference/'));
  expect(unprinted).toEqual(expect.arrayContaining(reference));
});

test('the pages of a team come after the chapters of the course', () => {
  const labels = withOwn(parts, { label: 'Ours', pages: [] }).map(({ label }) => label);
  expect(labels.slice(-5)).toEqual([
    'Write your own',
    'Ours',
    'Practice',
    'Components',
    'Reference',
  ]);
});

test('the pages of a folder stay together, where the first of them belongs', () => {
  const pages = Object.entries({
    'team/on-call': undefined,
    'team/b': 2,
    'team/on-call/first': 1,
    'team/on-call/late': undefined,
    'team/a': undefined,
    'team/week': 1.5,
  });
  const sorted = inOrder(
    pages.map(([id, order]) => ({ id, order })),
    ({ order }) => order,
  );
  const names = ['on-call', 'on-call/first', 'on-call/late', 'week', 'b', 'a'];
  expect(sorted.map(({ id }) => id)).toEqual(names.map((name) => `team/${name}`));
});

test('the sidebar has what is written, and no part without a page', () => {
  expect(sidebarOf((slug) => ['start', 'leases', 'quorum'].includes(slug))).toEqual([
    { label: 'Going deeper', items: ['start'], collapsed: true },
    { label: 'High availability', items: ['quorum', 'leases'], collapsed: true },
  ]);
});
