// package.json is the only source of the version. Everything else that names it must agree.
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readReleased } from '../../scripts/release/released/files.ts';
import manifest from '../../package.json' with { type: 'json' };
import { readPages } from '../../scripts/build/built-site.mjs';
import { pageFiles } from '../../src/curriculum/page-files.ts';

const GROUP_BULLETS_MAX = 15;

const { version } = manifest;
const read = (path: string): string => readFileSync(path, 'utf8');

test.each(['--version', '-v'])('quorate %s prints the version', (flag) => {
  const args = ['command/quorate.mjs', flag];
  expect(execFileSync(process.execPath, args, { encoding: 'utf8' })).toBe(`${version}\n`);
});

test('every footer shows the version', () => {
  const footers = readPages().flatMap(({ html }) => /class="colophon[^<]*/.exec(html) ?? []);
  expect(footers).not.toEqual([]);
  expect(footers.filter((text) => !text.includes(`Quorate ${version} is`))).toEqual([]);
});

test('the lockfile and the first entry of the changelog have the version', () => {
  const lock: unknown = JSON.parse(read('package-lock.json'));
  expect(lock).toMatchObject({ version, packages: { '': { version } } });
  expect(/^## (\S+)/m.exec(read('CHANGELOG.md'))?.[1]).toBe(version);
});

test('the changelog names releases by version, and puts their safety corrections first', () => {
  const changelog = read('CHANGELOG.md');
  for (const entry of changelog.split(/^## /m).slice(1)) {
    expect(entry).toMatch(/^\d+\.\d+\.\d+\n/);
    const sections = entry.match(/(?<=^### ).*/gm);
    expect(sections).toEqual(['Safety corrections', 'What to do', "What's new"]);
  }
  const commitHash = /\b(?=[a-f]*\d)[\da-f]{7,40}\b/g;
  expect(changelog.match(commitHash)).toBeNull();
});

test('the changelog dates each release, and groups what’s new', () => {
  const entries = read('CHANGELOG.md').split(/^## /m).slice(1);
  for (const [at, entry] of entries.entries()) {
    const [release, , date] = entry.split('\n');
    const isUnreleased = at === 0 && date === 'Not released yet.';
    if (!isUnreleased) expect(date, release).toMatch(/^Released on \d{4}-\d\d-\d\d\.$/);
    const groups = entry.split("### What's new")[1]!.split(/^#### /m);
    const longest = Math.max(...groups.map((group) => group.split(/^- /m).length - 1));
    expect(longest, release).toBeLessThanOrEqual(GROUP_BULLETS_MAX);
  }
});

test('the manual, the site and the recipes name the current tarball', () => {
  const paths = ['docs', 'content', 'deploy'].flatMap((folder) =>
    readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((file) => `${folder}/${file}`),
  );
  const texts = ['README.md', 'CONTRIBUTING.md', ...paths]
    .filter((path) => /\.(mdx?|yml)$/.test(path))
    .map(read);
  const names = texts.flatMap((text) => text.match(/quorate-[\d.]+tgz/g) ?? []);
  expect([...new Set(names)]).toEqual([`quorate-${version}.tgz`]);
});

test('each safety correction since 0.2.0 names pages to read, never a list or a lab', () => {
  const [recent = ''] = read('CHANGELOG.md').split('\n## 0.2.0\n');
  const sections = recent.match(/^### Safety corrections$.*?(?=^### )/gms)!;
  const entries = sections.flatMap((section) => section.split(/^- /m).slice(1));
  expect(entries).not.toEqual([]);
  const slugs = [...pageFiles.keys()].map((slug) => `/${slug}/`);
  const urls = new Set([...slugs, ...readReleased('addresses.txt')]);
  const lists = ['/reference/runbooks/', '/reference/kubeadm-runbooks/', '/rehearse/'];
  const isReadable = (url: string): boolean => {
    const [path = ''] = url.split('#');
    // A chapter's lab hides each explanation until its step is done. Its article doesn't, and has
    // the same anchors.
    if (urls.has(`${path}read/`) || lists.includes(url)) return false;
    return urls.has(path) && urls.has(url.replace('/read/', '/'));
  };
  const namesPages = (entry: string): boolean =>
    (/See `.*/s.exec(entry)?.[0].match(/(?<=`)\/[^`]*(?=`)/g) ?? ['none']).every(isReadable);
  expect(entries.filter((entry) => !namesPages(entry))).toEqual([]);
});
