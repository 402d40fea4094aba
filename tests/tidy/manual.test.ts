// The manual isn't part of the built site, so the site's link check doesn't cover it.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { expect, test } from 'vitest';
import { siteLayers } from '../../dependency-cruiser.config.ts';
import { readSources } from './source.ts';

const inDocs = readdirSync('docs').filter((file) => file.endsWith('.md'));
const pages = ['README.md', 'CONTRIBUTING.md', ...inDocs.map((file) => `docs/${file}`)];
const sources = readSources();
const sourcePaths = sources.map(({ path }) => path);
const readmes = sourcePaths.filter((path) => path.endsWith('/README.md'));

/** The first group of each match in a page, outside its fenced code. */
function findAll(page: string, pattern: RegExp): string[] {
  const text = readFileSync(page, 'utf8').replaceAll(/^```.*?^```/gms, '');
  return [...text.matchAll(pattern)].flatMap(([, found]) => found ?? []);
}

/** A page's heading anchors, as GitHub generates them. It numbers a heading that's repeated. */
function anchorsOf(page: string): string[] {
  const slugs = findAll(page, /^#+ (.*)/gm).map((heading) =>
    heading
      .toLowerCase()
      .replaceAll(/[^\w -]/g, '')
      .replaceAll(' ', '-'),
  );
  return slugs.map((slug, at) => {
    const repeats = slugs.slice(0, at).filter((earlier) => earlier === slug).length;
    return repeats === 0 ? slug : `${slug}-${repeats}`;
  });
}

function resolves(page: string, link: string): boolean {
  const [path, anchor] = link.split('#');
  const target = path ? posix.join(posix.dirname(page), path) : page;
  return existsSync(target) && (anchor === undefined || anchorsOf(target).includes(anchor));
}

function findBrokenLinks(page: string): string[] {
  // The first alternative skips inline code, which may show an example of a link.
  const links = findAll(page, /`[^`\n]*`|\]\((?!https?:)([^)\s]+)\)/g);
  return links.filter((link) => !resolves(page, link)).map((link) => `${page}: ${link}`);
}

const FROM_ROOT = /^(?:command|content|deploy|labs|public|scripts|src|tests)\//;

/** The paths that a page shows as code, apart from those with a placeholder such as NAME. */
function findPaths(page: string): string[] {
  const hasPlaceholder = /(?<![A-Za-z])(?!README)[A-Z]{4,}/;
  return findAll(page, /`([\w./-]+)`|`[^`\n]*`/g).filter((path) => !hasPlaceholder.test(path));
}

function findMissingPaths(page: string): string[] {
  const missing = findPaths(page).filter((path) => FROM_ROOT.test(path) && !existsSync(path));
  return missing.map((path) => `${page}: ${path}`);
}

/** A README's other folders and source files are relative to it, or to a folder below it. */
function findMissingNeighbors(readme: string): string[] {
  const folder = posix.dirname(readme);
  const below = sourcePaths.filter((path) => path.startsWith(`${folder}/`));
  return findPaths(readme)
    .filter((path) => /^[\w.].*(?:\/|\.(?:tsx?|astro|mjs|css))$/.test(path))
    .filter((path) => !FROM_ROOT.test(path) && path !== 'dist/' && !sourcePaths.includes(path))
    .filter((path) => !existsSync(posix.join(folder, path)))
    .filter((path) => !below.some((one) => one.includes(`/${path}`)))
    .map((path) => `${readme}: ${path}`);
}

const changelogs = ['CHANGELOG.md', 'CHANGELOG-0.1.md'];

test.each([...pages, ...changelogs])('the links and source paths in %s exist', (page) => {
  expect(findBrokenLinks(page)).toEqual([]);
  expect(findMissingPaths(page)).toEqual([]);
});

test('the links and source paths in the folders’ READMEs exist', () => {
  expect(readmes).toContain('labs/cluster/README.md');
  expect(readmes.flatMap(findBrokenLinks)).toEqual([]);
  expect(readmes.flatMap(findMissingPaths)).toEqual([]);
  expect(readmes.flatMap(findMissingNeighbors)).toEqual([]);
});

test('src/README.md lists the site’s layers in order', () => {
  const listed = findAll('src/README.md', /^\| \[?`([\w.-]+)/gm);
  expect(listed).toEqual(siteLayers.filter((name) => name !== 'env.d.ts'));
});

test('the pages that comments, messages and templates name exist', () => {
  // The lookbehind skips other projects' docs, which follow a URL's slash or a repository's name.
  const mention = /(?<![\w/]|kubernetes\/\w+ )docs\/[\w-]+\.md(#[\w-]+)?/g;
  const mentions = sources.flatMap(({ path, text }) =>
    [...text.matchAll(mention)].map(([link]) => ({ path, link })),
  );
  expect(mentions).toContainEqual({
    path: 'scripts/generate/new/incident.ts',
    link: 'docs/incidents.md',
  });
  expect(mentions.filter(({ link }) => !resolves('README.md', link))).toEqual([]);
});
