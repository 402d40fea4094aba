import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { dist, readPages } from '../../scripts/build/built-site.mjs';
import { extractDiagrams } from '../../scripts/build/plugins/diagram-files.ts';
import { HtmlEditor } from '../../src/ui/edit-html.ts';

function labelsOf(markup: string): string[] {
  const [svg = ''] = markup.split('</svg>');
  return [...svg.matchAll(/<text\b[^>]*>(.+?)<\/text>/g)].map(([, label]) => label!);
}

test('every figure links to a self-contained file with the same labels', () => {
  const figures = readPages()
    .filter(({ address }) => address !== '/print/')
    .flatMap(({ html }) => html.match(/<figure class="figure\b.*?<\/figure>/gs) ?? []);
  // An article's file has the whole cluster, so its labels aren't those of the focused figure.
  const links = readPages()
    .filter(({ address }) => address.endsWith('/read/'))
    .flatMap(({ html }) => html.match(/<a class="q-key-download.*?<\/a>/gs) ?? []);
  expect(figures.length).toBeGreaterThan(10);
  expect(links.length).toBeGreaterThan(20);
  for (const figure of [...figures, ...links]) {
    const [, path] = /href="\/(diagrams\/[^"]+)" download/.exec(figure) ?? [];
    const file = readFileSync(dist + path, 'utf8');
    expect(file, path).toMatch(/^<svg xmlns="http:\/\/www.w3.org\/2000\/svg"[^>]*><title>[^<]/);
    expect(file, path).not.toMatch(/var\(|color-mix|currentcolor|class=|href=|NaN|undefined|=""/);
    if (figure.includes('q-box-text')) expect(file, path).toMatch(/<text [^>]*textLength="\d/);
    if (figures.includes(figure)) expect(labelsOf(file), path).toEqual(labelsOf(figure));
    else expect(labelsOf(file).join(), path).toMatch(/(?:cp|etcd|worker)-1/);
  }
});

test('links include the base path, and figures with one name get separate files', () => {
  const link = (svg: string): string =>
    `<a href="data:image/svg+xml;base64,${btoa(svg)}" download="ring.svg"></a>`;
  const page = new HtmlEditor(link('a') + link('b'));
  const files = extractDiagrams(page, 'team/x/index.html', '/k8s/');
  const html = page.toString();
  expect(html).toContain('href="/k8s/diagrams/team/x/ring.svg"');
  expect(html).toContain('href="/k8s/diagrams/team/x/ring-2.svg"');
  expect(String(files.get('diagrams/team/x/ring-2.svg'))).toBe('b');
});
