import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import {
  sortPages,
  parts,
  sidebarOf,
  excludedFromPrint,
  withTeamSection,
} from '../../src/chapters.ts';

/** Pages that don't belong in the chapter list. */
const outside = ['index', '404'];

test('every page is listed exactly once in src/chapters.ts', () => {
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
  expect(excludedFromPrint).toEqual(expect.arrayContaining(reference));
});

test('a team’s pages come after the course’s chapters', () => {
  const labels = withTeamSection(parts, { label: 'Ours', pages: [] }).map(({ label }) => label);
  expect(labels.slice(-5)).toEqual([
    'Write your own',
    'Ours',
    'Practice',
    'Components',
    'Reference',
  ]);
});

test('a folder’s pages stay together, at the position of the first one', () => {
  const pages = Object.entries({
    'team/on-call': undefined,
    'team/b': 2,
    'team/on-call/first': 1,
    'team/on-call/late': undefined,
    'team/a': undefined,
    'team/week': 1.5,
  });
  const sorted = sortPages(
    pages.map(([id, order]) => ({ id, order })),
    ({ order }) => order,
  );
  const names = ['on-call', 'on-call/first', 'on-call/late', 'week', 'b', 'a'];
  expect(sorted.map(({ id }) => id)).toEqual(names.map((name) => `team/${name}`));
});

test('the sidebar lists only existing pages, and omits empty sections', () => {
  expect(sidebarOf((slug) => ['start', 'leases', 'quorum'].includes(slug))).toEqual([
    { label: 'Going deeper', items: ['start'], collapsed: true },
    { label: 'High availability', items: ['quorum', 'leases'], collapsed: true },
  ]);
});
