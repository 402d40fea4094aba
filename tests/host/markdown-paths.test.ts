/* Which links of a Markdown file are a path's items, and where they lead. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { explainWrongLink } from '../../labs/host/markdown/check-links.ts';
import { readDocument } from '../../labs/host/markdown/read-document.ts';
import type { LabDocument, ReadRequest } from '../../labs/host/protocol/lab-file.ts';
import {
  findSiteUrl,
  findStatedMinutes,
  listPathEntries,
} from '../../labs/host/protocol/page-links.ts';
import { fence, frontmatter } from '../markdown/lab-files.ts';

const sitePages = ['/', '/start/', '/stacked/', '/stacked/read/', '/incidents/node-not-ready/'];

function read(request: ReadRequest): LabDocument {
  const reply = readDocument(request);
  if ('mistake' in reply) throw new Error(reply.mistake.message);
  return reply.lab;
}

const urlsOf = (page: LabDocument): string[] => listPathEntries(page).map(({ link }) => link.url);

test.each([
  ['numbers and bullets', '1. [a](/a/)\n\nThen:\n\n- [b](b.md)', ['/a/', 'b.md']],
  ['words around a link', '- Read [a](/a/), or [b](/b/).\n- Ask for access.', ['/a/']],
  [
    'a task list',
    '- [ ] [a](/a/)\n- [x] <https://wiki.example/>',
    ['/a/', 'https://wiki.example/'],
  ],
  ['lists below headings', '- Day 1\n  - [a](/a/)\n- Day 2\n  - [b](/b/)', ['/a/', '/b/']],
  ['an item’s own further reading', '- [a](/a/)\n  - [b](/b/)', ['/a/']],
  ['reference links', '- [a][x]\n\n[x]: /a/', ['/a/']],
  ['a list of mostly words', '- one\n- two\n- [a](/a/)', []],
  ['contents and contacts', '- [a](#a)\n- [b](mailto:b@team.example)', []],
  ['further reading', '## See also\n\n- [a](/a/)\n\n## Day 2\n\n- [b](/b/)', ['/b/']],
  ['a link in a paragraph', 'Read [a](/a/).', []],
  ['a lab', `- [a](/a/)\n\n${fence('sh', 'true')}`, []],
  ['a lab without commands', `${frontmatter('cluster: stacked-1-2')}\n- [a](/a/)`, []],
])('the items of %s', (_, text, urls) => {
  expect(urlsOf(read({ name: 'path', text }))).toEqual(urls);
});

test('a path is the same however it was saved', () => {
  const text = readFileSync('command/templates/path.md', 'utf8');
  const clean = read({ name: 'path', text });
  expect(urlsOf(clean)).toHaveLength(6);
  const windows = `\ufeff${text.replaceAll('\n', '\r\n').replaceAll('1. [', '1.\u00a0[')}`;
  for (const bytes of [Buffer.from(windows), Buffer.from(windows, 'utf16le')]) {
    expect(read({ name: 'path', bytes }).body).toEqual(clean.body);
  }
});

test.each([
  ['/start', '/start/'],
  ['/start/index.html', '/start/'],
  ['/stacked#step-look', '/stacked/#step-look'],
  ['https://learn.example/k8s/start/?embed=chapter', '/start/?embed=chapter'],
  ['https://learn.example/start/', undefined],
  ['//start/', undefined],
  ['start/', undefined],
])('%s means the page %s', (url, page) => {
  expect(findSiteUrl(url, sitePages, 'https://learn.example/k8s/')).toBe(page);
});

test.each([
  ['/strat/', '/start/'],
  ['/k8s/start/', '/start/'],
  ['/Stacked/', '/stacked/'],
  ['/node-not-ready/', '/incidents/node-not-ready/'],
  ['drian.md', 'drain.md'],
])('for %s, it suggests %s', (url, nearest) => {
  expect(explainWrongLink(url, ['drain.md', ...sitePages])).toContain(`mean \`${nearest}\`?`);
});

test('a host name without a scheme isn’t taken for a page', () => {
  expect(explainWrongLink('wiki.example/start', sitePages)).toContain('Put `https://` in front');
});

test.each([
  ['Read (20 min).', 20],
  ['(1.5 hours)', 90],
  ['(1h 30m)', 90],
  ['(10-15 minutes)', 15],
  ['(2 members) (about 1 hour)', 60],
  ['(2 members)', undefined],
])('%s takes %s minutes', (text, minutes) => {
  expect(findStatedMinutes(text)).toBe(minutes);
});

test('a path that travels by itself must link to pages that exist', () => {
  const text = '- [a](/start/)\n- [b](/sta/)\n- [c](/nope/)';
  expect(readDocument({ name: 'path', text, sitePages })).toMatchObject({
    mistake: { line: 2, others: [{ line: 3 }] },
  });
  const withCommand = `- [a](/start/)\n\n${fence('sh', 'true')}`;
  expect(read({ name: 'path', text: withCommand, sitePages }).file.warnings).toEqual([
    { line: 1, message: expect.stringContaining("isn't a path") },
  ]);
  const { warnings } = read({ name: 'path', text: '- [a](drain.md)', sitePages }).file;
  expect(warnings).toEqual([{ line: 1, message: expect.stringContaining('`--labs`') }]);
});
