import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { areas } from '../../src/areas.ts';
import {
  areaOf,
  sortPages,
  parts,
  sidebarOf,
  excludedFromPrint,
  withTeamSection,
} from '../../src/chapters.ts';

/** Pages that don't belong in the chapter list. */
const outside = ['index', '404', ...areas.map(({ slug }) => slug)];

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
  const sections = withTeamSection(parts, { area: 'learn', label: 'Ours', pages: [] });
  const labels = sections.map(({ label }) => label);
  const at = labels.indexOf('Ours');
  expect(labels.slice(at - 1, at + 3)).toEqual(['Write your own', 'Ours', 'Paths', 'Practice']);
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
  const group = (label: string, ...items: unknown[]) => ({ label, items, collapsed: true });
  expect(sidebarOf((slug) => ['start', 'leases', 'quorum', 'create'].includes(slug))).toEqual([
    group('learn', 'start', group('High availability', 'quorum', 'leases')),
    group('tools', 'create'),
  ]);
});

test.each([
  ['stacked', 'learn'],
  ['team/on-call', 'learn'],
  ['lab', 'learn'],
  ['incidents/team/outage', 'practice'],
  ['rehearse/rotate-ca', 'practice'],
  ['tools', 'tools'],
  ['glossary', 'reference'],
  ['hosting', 'about'],
])('/%s/ is in the area %s', (slug, area) => {
  expect(areaOf(slug)).toBe(area);
});
