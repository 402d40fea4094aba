// The manual isn't part of the built site, so the site's link check doesn't cover it.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { expect, test } from 'vitest';

const inDocs = readdirSync('docs').filter((file) => file.endsWith('.md'));
const pages = ['README.md', 'CONTRIBUTING.md', ...inDocs.map((file) => `docs/${file}`)];

/** The first group of each match in a page, outside its fenced code. */
function findAll(page: string, pattern: RegExp): string[] {
  const text = readFileSync(page, 'utf8').replaceAll(/^```.*?^```/gms, '');
  return [...text.matchAll(pattern)].flatMap(([, found]) => found ?? []);
}

/** A page's heading anchors, as GitHub generates them. */
function anchorsOf(page: string): string[] {
  return findAll(page, /^#+ (.*)/gm).map((heading) =>
    heading
      .toLowerCase()
      .replaceAll(/[^\w -]/g, '')
      .replaceAll(' ', '-'),
  );
}

function resolves(page: string, link: string): boolean {
  const [path, anchor] = link.split('#');
  const target = path ? posix.join(posix.dirname(page), path) : page;
  return existsSync(target) && (anchor === undefined || anchorsOf(target).includes(anchor));
}

test.each(pages)('the links and source paths in %s exist', (page) => {
  // The first alternative skips inline code, which may show an example of a link.
  const links = findAll(page, /`[^`\n]*`|\]\((?!https?:)([^)\s]+)\)/g);
  expect(links.filter((link) => !resolves(page, link))).toEqual([]);

  const paths = findAll(page, /`((?:content|labs|scripts|src|tests)\/[\w./-]*)`/g);
  const hasPlaceholder = /(?<![A-Za-z])(?!README)[A-Z]{4,}/;
  expect(paths.filter((path) => !hasPlaceholder.test(path) && !existsSync(path))).toEqual([]);
});
