// Tests the course levels, the sidebar and the page order in the built site.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readPages } from '../../scripts/site/built-site.mjs';
import { listIncidents } from '../../src/incidents/catalogue.ts';
import { formatLength } from '../../src/components/landing/course-length.ts';
import { findComparisons } from '../../src/tested/compared-labs.ts';

const pages = new Map(readPages().map((page) => [page.address, page.html]));

const capturesOf = (html: string, pattern: RegExp): string[] =>
  [...html.matchAll(pattern)].map(([, capture]) => capture!);

/** The sidebar's sections, apart from a team's, which chooses its own labels. */
function sectionsOf(address: string): string[] {
  const [sidebar] = /id="starlight__sidebar".*?<\/nav>/s.exec(pages.get(address)!)!;
  return capturesOf(sidebar, /(<details.*?<\/details>)/gs).filter(
    (section) => !section.includes('/team/'),
  );
}

const labelsOf = (html: string): string[] => capturesOf(html, /<span[^>]*>([^<]+)<\/span>/g);

test.each([
  ['/essentials/', 'Essentials'],
  ['/essentials/worker-nodes/', 'Essentials'],
  ['/stacked/', 'High availability'],
  ['/incidents/node-not-ready/', 'Practice'],
])('on %s, the sidebar opens only %s', (address, label) => {
  const open = sectionsOf(address).filter((section) => section.startsWith('<details open'));
  expect(open.map((section) => labelsOf(section)[0])).toEqual([label]);
});

test('no two sections or links in the sidebar have the same label', () => {
  const labels = sectionsOf('/start/').flatMap(labelsOf);
  expect(labels.length).toBeGreaterThan(60);
  expect(labels.filter((label, at) => labels.indexOf(label) !== at)).toEqual([]);
});

test('Next links lead from Essentials to an incident, and from the overview onward', () => {
  const chapters = ['control-plane', 'worker-nodes', 'high-availability', 'summary'];
  const order = [...chapters.map((name) => `/essentials/${name}/`), '/start/', '/wish/'];
  const next = order.map((address) => /href="([^"]+)" rel="next"/.exec(pages.get(address)!)?.[1]);
  const expected = order.slice(1).with(3, '/incidents/node-not-ready/\\?attempt=1first');
  expect(next.slice(0, -1)).toEqual(expected.map((to) => expect.stringMatching(`${to}$`)));
});

test('the front page and the README give the same course lengths', () => {
  const [essentials, inDepth, practice] = capturesOf(
    pages.get('/')!,
    /class="length[^>]*>([^<]+)/g,
  );
  // Many pages promise that Essentials takes an hour.
  expect(essentials).toBe('3 chapters, 1 hour');
  expect(practice).toMatch(/^\d+ incidents, \d+ causes$/);
  const incidents = listIncidents().filter(({ id }) => !id.startsWith('team/'));
  const readme = readFileSync('README.md', 'utf8');
  for (const length of [essentials, inDepth, `${incidents.length} incidents`]) {
    expect(readme).toContain(`| ${length} `);
  }
});

test.each([
  [55, '55 minutes'],
  [60, '1 hour'],
  [89, '1 hour'],
  [90, '2 hours'],
])('%i minutes are shown as %s', (minutes, text) => {
  expect(formatLength(minutes)).toBe(text);
});

test('only a chapter’s footer says whether its lab was compared with a real cluster', () => {
  const claimOf = (address: string): string[] =>
    capturesOf(pages.get(address)!, /data-compared[^>]*>\s*([^<]*?)\s*</g);
  const versions = findComparisons('stacked')[0]?.versions;
  const notCompared = 'Lab not compared with a real cluster';
  expect(claimOf('/stacked/')).toEqual([
    versions ? `Lab compared with a real ${versions['Kubernetes']} cluster` : notCompared,
  ]);
  expect(claimOf('/scheduler/')).toEqual([notCompared]);
  expect(claimOf('/playground/')).toEqual([]);
});
