// What keeps the built site from holding the same bytes many times, and the check of its size.
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { dist } from '../../scripts/build/built-site.mjs';
import { linkStyles } from '../../scripts/build/plugins/shared-styles.ts';
import { HtmlEditor } from '../../src/ui/edit-html.ts';
import { checkSite } from '../../scripts/check/sizes.ts';

test('a site’s size includes its compressed copies', () => {
  const site = mkdtempSync(join(tmpdir(), 'quorate-size-')) + '/';
  onTestFinished(() => rmSync(site, { recursive: true }));
  mkdirSync(`${site}_astro`);
  writeFileSync(`${site}index.html`, Buffer.alloc(2 ** 19));
  writeFileSync(`${site}_astro/app.js.gz`, Buffer.alloc(2 ** 20));
  expect(checkSite(site, 1.5).isOver).toBe(false);
  expect(checkSite(site, 1.4)).toEqual({
    isOver: true,
    text: [
      'The whole site: 1.5 MiB is over the limit of 1.4 MiB. The largest file types:',
      '     1.0 MiB  *.gz',
      '     0.5 MiB  *.html',
    ].join('\n'),
  });
});

test('pages share a file for a long style in their head, linked in its place', () => {
  const css = 'a{color:red}'.repeat(400);
  const pageWith = (sheet: string): string =>
    `<head><style>b{}</style>${sheet}<style>i{}</style></head><style>${css}</style>`;
  const editors = [1, 2].map(() => new HtmlEditor(pageWith(`<style>${css}</style>`)));
  const files = new Map(editors.flatMap((page) => [...linkStyles(page, '/k8s/')]));
  const pages = editors.map(String);
  expect([...files.values()]).toEqual([css]);
  const linked = pageWith(`<link rel="stylesheet" href="/k8s/${[...files.keys()][0]}">`);
  expect(pages).toEqual([linked, linked]);
});

// Both depend on markup that an upgrade of Starlight may change.
test.each([
  ['a heading’s link', /class="sl-anchor-icon"><\/span>/, /class="sl-anchor-icon"[^>]*><svg/],
  ['plain code', /<span style="--0:#9ECBFF">/, /<span style="--0:#E1E4E8">/],
])('%s has no markup that the styles can replace', (_, kept, replaced) => {
  const html = readFileSync(`${dist}reference/runbooks/restore/stacked/index.html`, 'utf8');
  expect([kept.test(html), replaced.test(html)]).toEqual([true, false]);
});
