// Tests the quick answers in the built site.
import { readFileSync } from 'node:fs';
import { parse } from 'node-html-parser';
import { expect, test } from 'vitest';
import { demos } from '../../../labs/demos/index.ts';
import { readPages } from '../../../scripts/site/built-site.mjs';
import { answers } from '../../../src/curriculum/chapters.ts';
import { distributions } from '../../../src/diagram/distributions/distribution-table.ts';

const html = new Map(readPages().map((page) => [page.address, page.html]));
const pages = answers.map((slug) => [slug, parse(html.get(`/${slug}/`)!)] as const);
const withDemos = pages.filter(([slug]) => !slug.endsWith('where-is-my-control-plane'));

test.each(pages)('%s asks a question, answers it and leads to one chapter', (slug, page) => {
  expect(page.querySelector('h1')!.text).toMatch(/\?$/);
  expect(page.querySelector('.sl-markdown-content > p')!.innerHTML).toMatch(/^<strong>/);
  expect(page.querySelector('.effort')!.text).toMatch(/[345] minutes/);
  expect(page.querySelectorAll('.sl-markdown-content > nav:last-of-type a')).toHaveLength(1);
  expect(page.querySelectorAll('.pagination-links a')).toEqual([]);
  expect(page.querySelector('[property="og:image"]')!.getAttribute('content')).toContain(
    `/previews/${slug.replace('/', '-')}.png`,
  );
  for (const list of ['/answers/', '/learn/']) expect(html.get(list)).toContain(`href="/${slug}/"`);
});

test('each page has two to five demos, and each demo has one page and a test of its claims', () => {
  const ids = withDemos.map(([, page]) =>
    page.querySelectorAll('[data-demo]').map((demo) => demo.getAttribute('data-demo')),
  );
  expect(ids.filter(({ length }) => length < 2 || length > 5)).toEqual([]);
  expect(ids.flat()).toEqual(demos.map(({ id }) => id));
  const claims = ['control-plane', 'components']
    .map((name) => readFileSync(`tests/demos/claims/${name}.full.test.ts`, 'utf8'))
    .join('');
  expect(ids.flat().filter((id) => !claims.includes(`open('${id}')`))).toEqual([]);
});

test.each(withDemos)('%s has each demo’s first frame and its outcome in the HTML', (_, page) => {
  for (const demo of page.querySelectorAll('[data-demo]')) {
    const [first, outcome] = ['.q-demo-live', '.q-demo-outcome'].map((part) => ({
      drawing: demo.querySelector(`${part} :is(.q-diagram, .q-inside-diagram)`)!.text,
      text: demo.querySelector(`${part} .q-demo-text`)!.text.replace('The result:', '').trim(),
    }));
    expect(demo.querySelector('[data-playground]')!.getAttribute('href')).toMatch(
      /topology=.*#lab=/,
    );
    expect(first!.drawing.length).toBeGreaterThan(20);
    expect(outcome!.drawing.length).toBeGreaterThan(20);
    expect(outcome!.text.length).toBeGreaterThan(20);
    expect(outcome!.text).not.toBe(first!.text);
  }
});

test('every distribution has a source, and a drawing that fits and says it isn’t simulated', () => {
  const sections = pages.at(-1)![1].querySelectorAll('[data-distribution]');
  expect(sections.map((one) => one.querySelector('h2')!.id)).toEqual(Object.keys(distributions));
  for (const section of sections) {
    expect(section.querySelectorAll('a[href^="https:"]').length).toBeGreaterThan(1);
    expect(section.querySelector('figcaption')!.text).toContain('not simulated');
    expect(section.querySelector('figure')!.text).not.toContain('…');
    expect(section.querySelectorAll('li')).toHaveLength(3);
  }
  expect(html.get('/essentials/')).toContain('href="/answers/where-is-my-control-plane/"');
});
