import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { dist, listFiles, readPages } from '../../scripts/build/built-site.mjs';
import { teamFolder } from '../../src/curriculum/team-folder.ts';
import { slugOf } from '../../src/curriculum/page-slug.ts';
import { parseHtmlQuestions } from '../../src/progress/questions/from-html.ts';

/*
 * A team's folder is added to the site automatically. `npm run check` builds with a copy of
 * tests/team/kept, after the changelog's upgrade steps.
 */
const files = listFiles(`${teamFolder}/`);

test('each team page is built, and linked from the sidebar and the landing page', () => {
  const pages = new Map(readPages().map((page) => [page.address, page]));
  const written = files
    .filter((file) => /^pages\/(.*\/)?[^_/][^/]*\.mdx?$/.test(file))
    .map((file) => `/${slugOf(`${teamFolder}/${file}`)}/`);
  expect(written.filter((address) => !pages.has(address))).toEqual([]);
  for (const from of ['/', '/learn/', '/quorum/']) {
    const links = pages.get(from)!.links.map((link) => link.replace(/^.*(?=\/team\/)/, ''));
    expect(written.filter((address) => !links.includes(address))).toEqual([]);
  }
});

test('each team incident has a page, which the list and the progress page link to', () => {
  const pages = new Map(readPages().map((page) => [page.address, page]));
  for (const file of files.filter((path) => /^incidents\/[^._/][^/]*\.ts$/.test(path))) {
    const address = file.replace(/^incidents\/(.*)\.ts$/, '/incidents/team/$1/');
    expect(pages.has(address), address).toBe(true);
    // An on-call check can use the incidents in this outline.
    expect(readFileSync(`${dist}course.json`, 'utf8')).toContain(`"${address.slice(11, -1)}"`);
    for (const from of ['/incidents/', '/progress/']) {
      expect(pages.get(from)!.links).toContainEqual(expect.stringContaining(address));
    }
  }
});

test('each team quiz is in review, with its options in their written order', () => {
  const pages = readPages();
  const review = pages.find(({ address }) => address === '/review/')!.html;
  const bank = [...review.matchAll(/ data-questions>(.*?)<\/script>/gs)].flatMap(([, json]) =>
    JSON.parse(json!),
  );
  for (const { address, html } of pages.filter((page) => page.address.startsWith('/team/'))) {
    for (const { stored } of parseHtmlQuestions(html)) {
      const { name, options, right } = stored;
      const question = { key: encodeURI(address) + name, right, order: [...options.keys()] };
      expect(bank).toContainEqual(expect.objectContaining(question));
    }
  }
});

test('each team lab’s steps and checks are in the built scripts', () => {
  const scripts = listFiles(dist)
    .filter((file) => file.endsWith('.js'))
    .map((file) => readFileSync(dist + file, 'utf8'));
  const isIn = (text: string): boolean => scripts.some((script) => script.includes(text));
  for (const file of files.filter((path) => /^labs\/[^/]+\/(steps|lesson)\.ts$/.test(path))) {
    const text = readFileSync(`${teamFolder}/${file}`, 'utf8');
    // Search for the file's longest plain string, which any minifier leaves intact.
    const code = text.replaceAll(/^\s*(\/\/|\/?\*).*$/gm, '');
    const texts = [...code.matchAll(/'(\w[\w ,.`-]{11,})'/g)].map(([, inside = '']) => inside);
    const [longest = ''] = texts.sort((a, b) => b.length - a.length);
    expect(isIn(longest), `${file}: ${longest}`).toBe(true);
  }
});
