// Tests that no link surprises a reader: in the built site, and then the rules' edge cases.
import { parse, type HTMLElement } from 'node-html-parser';
import { expect, test } from 'vitest';
import { readPages } from '../../../scripts/build/built-site.mjs';
import { keepReading, markExternalLinks } from '../../../src/site/links/link-rules.ts';
import { editHtml } from '../../../src/ui/edit-html.ts';

const pages = readPages();
const addressesWith = (text: string): string[] =>
  pages.filter(({ html }) => html.includes(text)).map(({ address }) => address);
const labs = new Set(addressesWith('<section id="lab"'));
const articles = addressesWith('class="q-article"');
const readers = [
  '/start/',
  '/rules/',
  '/reference/etcd/',
  ...articles,
  ...addressesWith('"Next chapter"'),
];

function readMain(address: string): HTMLElement {
  const { html } = pages.find((page) => page.address === address)!;
  return parse(/<main.*<\/main>/s.exec(html)![0].replace(/<(?:path|rect)\b.*?>/g, ''));
}

const pathOf = (link: HTMLElement): string => link.getAttribute('href')!.replace(/[?#].*/, '');

test('a page for reading leads into a lab only by a link that says so', () => {
  expect(readers.length).toBeGreaterThan(40);
  const toLabs = readers.flatMap((address) =>
    readMain(address)
      .querySelectorAll('a[href]')
      .filter((link) => labs.has(pathOf(link)))
      .map((link) => ({ address, link })),
  );
  expect(toLabs.length).toBeGreaterThan(200);
  const unsaid = toLabs.filter(
    ({ link }) => !link.hasAttribute('data-to-lab') && !/\b(lab|playground)\b/i.test(link.text),
  );
  expect(unsaid.map(({ address, link }) => `${address}: ${link.text}`)).toEqual([]);
});

test('Next leads from each article to another, through all of them', () => {
  const visited: string[] = [];
  let address: string | undefined = '/essentials/control-plane/read/';
  while (address !== undefined && visited.length <= articles.length) {
    visited.push(address);
    address = readMain(address).querySelector('a[rel=next]')?.getAttribute('href');
  }
  expect(visited.toSorted()).toEqual(articles.toSorted());
});

test('the essay ends on three control-plane nodes, and leads on to pages for reading', () => {
  const essay = readMain('/start/');
  const map = essay.querySelector('figure.has-diagram .wide')!;
  expect(map.text).toMatch(/cp-1.*cp-2.*cp-3/s);
  const targets = map.querySelectorAll('a').map(pathOf);
  expect(targets).toContain('/reference/load-balancer/');
  expect(targets.filter((path) => !path.startsWith('/reference/'))).toEqual([]);
  expect(pathOf(essay.querySelector('a[rel=next]')!)).toBe('/rules/');
  expect(essay.querySelectorAll('a[rel=external] strong')).toEqual([]);
});

test('every link that leaves the site is marked, and no other', () => {
  const tags = pages.flatMap(({ html }) => html.match(/<a\s[^>]*>/g) ?? []);
  const external = tags.filter((tag) => tag.includes(' href="http'));
  expect(external.length).toBeGreaterThan(500);
  expect(tags.filter((tag) => tag.includes(' rel="external'))).toEqual(external);
});

test.each([
  ['<a href="https://a.example/" rel="me">', '<a href="https://a.example/" rel="external me">'],
  ['<a title="a > b" href="//a.example">', '<a title="a > b" href="//a.example" rel="external">'],
  ['<a href="/?from=https://a.example">', '<a href="/?from=https://a.example">'],
])('%s becomes %s', (before, after) => {
  expect(editHtml(`${before}text</a>`, markExternalLinks)).toBe(`${after}text</a>`);
});

test('a link in a script is left alone', () => {
  const script = `<script>show('<a href="https://a.example/">text</a>')</script>`;
  expect(editHtml(script, markExternalLinks)).toBe(script);
});

test.each([
  ['/etcd/#watch', 'watches', 'href="/etcd/read/#watch"'],
  ['/etcd/', 'labels', 'href="/etcd/read/"'],
  ['/etcd/', 'the <b>lab</b>', 'href="/etcd/"'],
  ['/etcd/?lab', 'try it', 'href="/etcd/?lab" data-to-lab'],
  ['/playground/?topology=etcd-3', 'try it', 'href="/playground/?topology=etcd-3" data-to-lab'],
  ['/rehearse/add-node/', 'try it', 'href="/rehearse/add-node/" data-to-lab'],
  ['/rehearse/#changes', 'a list', 'href="/rehearse/#changes"'],
  ['/reference/etcd/', 'etcd', 'href="/reference/etcd/"'],
])('for a reader, a link to %s that says “%s” gets %s', (href, text, attributes) => {
  const known = { all: ['etcd', 'playground'], withArticle: ['etcd'] };
  const html = `<main><a href="${href}">${text}</a></main>`;
  expect(editHtml(html, (page) => keepReading(page, known))).toBe(
    `<main><a ${attributes}>${text}</a></main>`,
  );
});
