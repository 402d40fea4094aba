import { expect, test } from 'vitest';
import { toPrintHtml } from '../../../src/site/print/print-html.ts';

const slugs = ['quorum', 'glossary'];
const paper = (html: string): string => toPrintHtml(html, 'quorum', slugs);

test('links to pages in the printed document become internal anchors', () => {
  const links = ['#stop-one', '/glossary/#member', '/learn/k8s/glossary/', '/quorum/#step-write'];
  expect(links.map((href) => paper(`<a href="${href}">`))).toEqual([
    '<a href="#quorum-stop-one">',
    '<a href="#glossary-member">',
    '<a href="#glossary">',
    '<a href="#quorum">',
  ]);
  const others = ['/playground/?topology=etcd-5', 'https://etcd.io/docs/quorum/'];
  for (const href of others) expect(paper(`<a href="${href}">`)).toBe(`<a href="${href}">`);
});

test('a heading is demoted one level, and its anchor gets the chapter’s prefix', () => {
  expect(paper('<h2 id="stop-one">Stop one</h2>')).toBe(
    '<span id="quorum-stop-one"></span><h3>Stop one</h3>',
  );
});

test('quiz answers are expanded, and inputs and scripts are removed', () => {
  const question =
    '<q-choice class="choice"><label><input type="radio" name="a" required><span>Yes.</span>' +
    '</label><details><summary>What happens</summary></details></q-choice>' +
    '<script type="module" src="/_astro/choice.js"></script>';
  expect(paper(question)).toBe(
    '<div class="choice"><label><span aria-hidden="true">○</span><span>Yes.</span>' +
      '</label><details open><summary>What happens</summary></details></div>',
  );
});

test.each([
  'reference/kubelet/#files',
  'reference/kubeadm-runbooks/upgrade/',
  'reference/runbooks/restore/stacked/#set-up',
])('a link to %s isn’t taken for the chapter of the same name', (path) => {
  const link = `<a href="/course/${path}">more</a>`;
  expect(toPrintHtml(link, 'stacked', ['stacked', 'kubelet', 'upgrade'])).toBe(link);
});

test('a key figure has one layout, which shows at any width', () => {
  const layouts = ['wide', 'narrow'].map((one) => `<svg class="q-diagram is-${one}">${one}</svg>`);
  expect(paper(layouts.join(''))).toBe('<svg class="q-diagram">wide</svg>');
});
