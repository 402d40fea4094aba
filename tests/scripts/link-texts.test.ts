import { expect, test } from 'vitest';
import { addLinkTexts } from '../../scripts/build/search/link-texts.ts';
import { Corpus } from '../../src/search/corpus.ts';
import type { SearchDocument } from '../../src/search/documents.ts';
import { search } from '../../src/search/search.ts';

const documents = ['/backup/', '/runbooks/', '/runbooks/#restore'].map((url): SearchDocument => ({
  url,
  kind: 'Reference',
  title: 'etcd',
  description: '',
  keywords: [],
  sections: [],
}));

const page = `
  <nav><p><a href="/k8s/backup/">Next</a></p></nav>
  <div class="sl-markdown-content">
    <p><a href="/k8s/backup/read/#save">Keep a <code>copy</code></a></p>
    <p class="q-byline"><a href="/k8s/backup/?lab">Open the lab</a></p>
    <ul><li><a href="/k8s/runbooks/#restore">return to yesterday</a></li></ul>
    <p><a href="https://etcd.example/k8s/runbooks/">Elsewhere</a></p>
  </div>`;

const linked = addLinkTexts(documents, [page], '/k8s/');

test('a link in a sentence names the page or the entry that it leads to', () => {
  expect(linked.map(({ linkTexts }) => linkTexts)).toEqual([
    ['keep a copy'],
    undefined,
    ['return to yesterday'],
  ]);
});

test('search finds a page by words that only a link to it has', () => {
  const { results } = search('yesterday', new Corpus(linked));
  expect(results.map(({ url }) => url)).toEqual(['/runbooks/#restore']);
});
