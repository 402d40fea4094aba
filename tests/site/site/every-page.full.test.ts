// What can be checked without a browser, on every built page. The build itself checks that each
// custom element is defined, and `npm run check` follows the links.
import { existsSync } from 'node:fs';
import type { HTMLElement } from 'node-html-parser';
import { expect, test } from 'vitest';
import { dist, readPages } from '../../../scripts/build/built-site.mjs';
import { parseHtml } from '../../../src/ui/edit-html.ts';

const REFERENCES = ['aria-controls', 'aria-describedby', 'aria-labelledby', 'for', 'popovertarget'];

const pages = readPages().filter(({ address }) => !address.startsWith('/team/'));

test.each(pages)('the markup of $address is complete', ({ html }) => {
  // Drawings are half of the markup, and have no controls.
  const page = parseHtml(html.replace(/(<svg[^>]*>).*?<\/svg>/gs, '$1</svg>'));
  const ids = Array.from(html.matchAll(/ id="([^"]+)"/g), ([, id]) => id!);
  expect(
    ids.filter((id, at) => ids.indexOf(id) !== at),
    'Repeated ids',
  ).toEqual([]);
  expect(
    findReferences(page).filter((id) => !ids.includes(id)),
    'Missing ids',
  ).toEqual([]);
  expect(checkQuestions(page)).toEqual([]);
  expect(checkDemos(page)).toEqual([]);
});

function findReferences(page: HTMLElement): string[] {
  return page
    .querySelectorAll(REFERENCES.map((name) => `[${name}]`).join(', '))
    .flatMap(({ attrs }) => REFERENCES.flatMap((name) => attrs[name]?.split(' ') ?? []));
}

function checkQuestions(page: HTMLElement): string[] {
  return page.querySelectorAll('q-choice').flatMap((question) => {
    const right = question.querySelector(`input[value="${question.getAttribute('data-right')}"]`);
    const isWhole = right !== null && question.querySelector('button[type="submit"]') !== null;
    return isWhole ? [] : `Can’t be answered: ${question.querySelector('legend')?.text}`;
  });
}

function checkDemos(page: HTMLElement): string[] {
  const hasPlayer = page.querySelector('script[src*="/Figure.astro"]') !== null;
  return page.querySelectorAll('[data-demo]').flatMap(({ attrs }) => {
    const recording = /figure-recordings\/.+/.exec(attrs['data-recording'] ?? '')?.[0];
    if (!hasPlayer) return `No script plays ${attrs['data-demo']}.`;
    return recording && existsSync(dist + recording) ? [] : `${attrs['data-demo']} isn’t recorded.`;
  });
}
