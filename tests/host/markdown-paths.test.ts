/* Which links of a Markdown file are a path's items, and where they lead. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { explainWrongLink } from '../../labs/host/markdown/check-links.ts';
import { readDocument } from '../../labs/host/markdown/read-document.ts';
import type { LabDocument, ReadRequest } from '../../labs/host/protocol/lab-file.ts';
import { findSiteUrl, listPathEntries, textOfItem } from '../../labs/host/protocol/page-links.ts';
import { findStatedMinutes } from '../../labs/host/protocol/stated-time.ts';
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
  ['(1h30)', 90],
  ['(10 Min.)', 10],
  ['( ca. 10  min )', 10],
  ['(1 hour and 15 minutes)', 75],
  ['(1 hr. 15 min.)', 75],
  ['(1:30 h)', 90],
  ['(1,25 h)', 75],
  ['(10 to 15 mins)', 15],
  ['(45 min – 1 h)', 60],
  ['(1:30)', undefined],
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

test.each([
  ['an indented number', '1. [a](/a/)\n   2. [b](/b/)\n3. [c](/c/)'],
  ['a number after a tab', '1. [a](/a/)\n\n\t2. [b](/b/)\n\n3. [c](/c/)'],
  ['an indented list', 'Do these:\n\n    - [a](/a/)\n    - [b](/b/)\n\n## Then\n\t- [c](/c/)'],
  ['an indented first item', '    1. [a](/a/)\n2. [b](/b/)\n3. [c](/c/)'],
  ['bullets from Word', 'Do these:\n•\t[a](/a/)\n• Ask for access\n\uf0b7 [b](/b/)\n– [c](/c/)'],
  ['numbers without a space', '1.[a](/a/)\n2)[b](/b/)\n3.Read [c](/c/)'],
  ['bullets without a space', '-[a](/a/)\n*[b](/b/)\n•[c](/c/)'],
  ['escaped markers', '1\\. [a](/a/)\n\n\\- [b](/b/)\n\n(3) [c](/c/)'],
  ['a space inside a link', '- [a] (/a/)\n- [b](/b/)\n- [c](/c/)'],
  ['an example in a block', `• [a](/a/)\n• [b](/b/)\n• [c](/c/)\n\n${fence('md', '• [d](/d/)')}`],
  ['notes below an item', '1. [a](/a/)\n   1. One\n   2. Two\n2. [b](/b/)\n3. [c](/c/)'],
  ['links in sentences', '- [a](/a/), or\n  [d](/d/)\n- [b](/b/)\n- [c](/c/)\n\nSee [e](/e/).'],
  ['a time before a link', '- Read (5 min)\n  [a](/a/)\n- [b](/b/)\n- [c](/c/)'],
  ['timed headings', '- Day 1 (2 h)\n  - [a](/a/)\n  - [b](/b/)\n\nThen:\n\n- [c](/c/)'],
  ['timed notes', '- [a](/a/)\n  - Ask (5m)\n- [b](/b/)\n- [c](/c/)\n## Optional\n- Tea (5 min)'],
  ['durations in sentences', '- [a](/a/) waits 5 minutes\n- [b (in 5 min)](/b/)\n- [c](/c/)'],
  ['further reading', '- [a](/a/)\n- [b](/b/)\n- [c](/c/)\n\n## 📚 See also\n\n- [d](/d/)'],
])('a path with %s has all its items, and no warning', (_, text) => {
  const page = read({ name: 'path', text });
  expect(urlsOf(page)).toEqual(['/a/', '/b/', '/c/']);
  expect(page.file.warnings).toEqual([]);
  expect(page.source.text).toBe(text);
});

test.each([
  ['  - [b](/b/)', 2, 'indented below the one on line 1'],
  ['\nDay 2\n2. [b](/b/)', 4, 'blank line above'],
  ['- Laptop\n- Badge\n- VPN\n- [b](/b/)', 5, 'at least half'],
  ['b) [b](/b/)', 2, 'isn’t in a list'],
  ['\t[b](/b/) (10 min)', 2, 'part of the item above'],
  ['1. [b](/b/)\n   [c](/c/)', 3, 'part of the item above'],
  ['\n  [b](/b/)', 3, 'part of the item above'],
  ['•\t[b](/b/) (5 min) first\n\t[c](/c/), our wiki (10 min)', 3, 'part of the item above'],
  ['- Read the etcd chapter (20 min)\n- [b](/b/)', 2, 'has a time but no link'],
  ['\n1. [b](/b/)\n2. Read the chapter\n   on etcd (20 min)', 4, 'has a time but no link'],
  ['→ [b](/b/)', 2, '`1. ` to make it one.'],
  ['→ [b](/b/)', 2, 'isn’t in a list'],
  ['[b](/b/)', 2, 'isn’t in a list'],
  ['\n| Day | Read |\n| - | - |\n| 2 | [b](/b/) |', 5, 'isn’t in a list'],
  ['\n### [b](/b/)', 3, 'isn’t in a list'],
  ['\n> - [b](/b/)', 3, 'in a quote'],
  ['- [b](/b/) 3. [c](/c/)', 2, 'its own line'],
  ['- [b](our lab.md)', 2, 'has no link'],
  ['- (b)[/b/]', 2, 'has no link'],
  ['- /b/', 2, 'has no link'],
  ['- [b](/b/) (1:30)', 2, 'time isn’t understood'],
  ['- [b](/b/) (half an hour)', 2, 'time isn’t understood'],
  ['- [b](/b/) (2 days)', 2, 'time isn’t understood'],
  ['- [b](/b/) – 20 min', 2, 'time isn’t understood'],
  ['\n**See also**\n\n- [b](/b/)', 3, 'isn’t a heading'],
  ['\n##See also\n\n- [b](/b/)', 3, 'Put a space'],
  [`\n${fence('sh', 'brew install kubectl')}`, 1, 'the commands on line 3'],
])('after an item, %j gets a warning for line %i', (rest, line, words) => {
  expect(read({ name: 'path', text: `- [a](/a/)\n${rest}` }).file.warnings).toContainEqual({
    line,
    message: expect.stringContaining(words),
  });
});

test('an item doesn’t take the time of one below it', () => {
  const [entry] = listPathEntries(read({ name: 'path', text: '- [a](/a/)\n  - Ask (5 min)' }));
  expect(findStatedMinutes(textOfItem(entry!.item))).toBeUndefined();
});

test('a path of other sites’ pages is told that a command made it a lab', () => {
  const items = '• [a](https://wiki.example/a)\n• [b](https://wiki.example/b)';
  const { file, isLab } = read({ name: 'path', text: `${items}\n\n${fence('sh', 'true')}` });
  expect(isLab).toBe(true);
  expect(file.warnings).toEqual([{ line: 1, message: expect.stringContaining('on line 4') }]);
});
