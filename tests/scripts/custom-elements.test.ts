import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { assertElementsDefined } from '../../scripts/build/plugins/custom-elements.ts';
import { parseHtml } from '../../src/ui/edit-html.ts';

const site = `${mkdtempSync(join(tmpdir(), 'quorate-elements-'))}/`;
mkdirSync(`${site}_astro`);
writeFileSync(`${site}_astro/choice.js`, 'customElements.define(`q-choice`,C);');
writeFileSync(`${site}_astro/page.js`, 'import"./choice.js";');
writeFileSync(`${site}_astro/lazy.js`, 'onclick=()=>import("./choice.js");');
afterAll(() => rmSync(site, { recursive: true }));

const linked = (name: string): string =>
  `<script type="module" src="/k8s/_astro/${name}"></script>`;
const inline = '<script type="module">customElements.define("q-quiz",e)</script>';
const build = (html: string) => () => assertElementsDefined(site, 'a/index.html', parseHtml(html));

test.each([
  ['an inline script', `<q-quiz></q-quiz>${inline}`],
  ['a linked script', `<q-choice></q-choice>${linked('choice.js')}`],
  ['a module that its script imports', `<q-choice></q-choice>${linked('page.js')}`],
  ['a team, somewhere else', '<acme-player></acme-player>'],
])('a page builds if its element is defined by %s', (_, html) => {
  expect(build(html)).not.toThrow();
});

test.each([
  ['no script', ''],
  ['only another element’s script', inline],
  ['a script that may never load it', linked('lazy.js')],
])('the build names the page and the element if it has %s', (_, script) => {
  const html = `<q-choice></q-choice>${script}`;
  expect(build(html)).toThrow('a/index.html has a <q-choice>, but no script that defines it.');
});
