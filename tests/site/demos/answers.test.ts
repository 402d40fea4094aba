// Tests the quick answers, and the other pages with demos, in the built site.
import { existsSync, globSync, readFileSync } from 'node:fs';
import { parse, type HTMLElement } from 'node-html-parser';
import { expect, test } from 'vitest';
import { demos, figures } from '../../../labs/demos/index.ts';
import { ruleCatalogue, withReturn } from '../../../labs/rules/catalogue.ts';
import { RULE_NAMES } from '../../../labs/rules/index.ts';
import { dist, readPages } from '../../../scripts/build/built-site.mjs';
import { answers } from '../../../src/curriculum/chapters.ts';
import { distributions } from '../../../src/diagram/distributions/distribution-table.ts';

const html = new Map(readPages().map((page) => [page.address, page.html]));
/** As a browser without JavaScript would, so that `noscript` has elements. */
const parsePage = (text: string): HTMLElement =>
  parse(text, { blockTextElements: { script: true, style: true } });
const pages = answers.map((slug) => [slug, parsePage(html.get(`/${slug}/`)!)] as const);
const withDemos = pages.filter(([slug]) => !slug.endsWith('where-is-my-control-plane'));
const otherPages = [...html]
  .filter(
    ([address, text]) =>
      /^\/(start\/|rules\/|reference\/|write-operator\/read\/|external\/$|$)/.test(address) &&
      text.includes('data-demo='),
  )
  .map(([address, text]) => [address, parsePage(text)] as const);

test.each(pages)('%s asks a question, answers it and leads to one chapter', (slug, page) => {
  expect(page.querySelector('h1')!.text).toMatch(/\?$/);
  expect(page.querySelector('.sl-markdown-content > p')!.innerHTML).toMatch(/^<strong>/);
  expect(page.querySelector('.effort')!.text).toMatch(/[345] minutes/);
  const [article, ...others] = page
    .querySelectorAll('.sl-markdown-content > nav:last-of-type a')
    .map((link) => link.getAttribute('href')!);
  expect(article).toMatch(/\/read\/$/);
  expect(others).toEqual([article!.replace(/read\/$/, '?lab')]);
  expect(page.querySelectorAll('.pagination-links a')).toEqual([]);
  expect(page.querySelector('[property="og:image"]')!.getAttribute('content')).toContain(
    `/previews/${slug.replace('/', '-')}.png`,
  );
  for (const list of ['/answers/', '/learn/']) expect(html.get(list)).toContain(`href="/${slug}/"`);
});

const idsOn = (page: HTMLElement): string[] =>
  page.querySelectorAll('[data-demo]').map((demo) => demo.getAttribute('data-demo')!);

test('each quick answer has two to five demos, which no other answer has', () => {
  const ids = withDemos.map(([, page]) => idsOn(page));
  expect(ids.filter(({ length }) => length < 2 || length > 5)).toEqual([]);
  expect([...new Set(ids.flat())]).toEqual(ids.flat());
});

test('each demo has a page and a test of its claims', () => {
  const ids = demos.map(({ id }) => id);
  const shown = [...withDemos, ...otherPages].flatMap(([, page]) => idsOn(page));
  const panelsOf = (id: string): string[] =>
    figures.find((figure) => figure.id === id)?.panels.map(({ demo }) => demo.id) ?? [id];
  expect(new Set(shown.flatMap(panelsOf))).toEqual(new Set(ids));
  const claims = globSync('tests/demos/claims/*.test.ts')
    .map((file) => readFileSync(file, 'utf8'))
    .join('');
  expect(ids.filter((id) => !claims.includes(`open('${id}')`))).toEqual([]);
});

test('every figure in the site has its recording', () => {
  const urls = [...html.values()].flatMap(
    (text) => text.match(/(?<=data-recording=")[^"]+/g) ?? [],
  );
  expect(urls).toContain('/figure-recordings/operator.json');
  expect(urls.filter((url) => !existsSync(dist + url))).toEqual([]);
});

test('the essay’s picture gains one component with each figure', () => {
  const names = ['kubelet', 'API server', 'etcd', 'scheduler', 'controller manager'];
  const drawn = parse(html.get('/start/')!)
    .querySelectorAll('.q-demo-live .is-wide')
    .slice(0, names.length)
    .map(({ text }) => names.filter((name) => text.toLowerCase().includes(name.toLowerCase())));
  expect(drawn).toEqual(names.map((_, at) => names.slice(0, at + 1)));
});

test.each([...withDemos, ...otherPages])(
  '%s has each demo’s first frame and its outcome in the HTML',
  (_, page) => {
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
  },
);

const rulesPage = otherPages.find(([address]) => address === '/rules/')![1];

test('/rules/ has the rules in order, and a component’s page has each of them', () => {
  const ids = RULE_NAMES.map((name) => `rule-${name}`);
  expect(idsOn(rulesPage)).toEqual(ids);
  expect(RULE_NAMES.filter((name) => !rulesPage.getElementById(name))).toEqual([]);
  const components = otherPages.filter(([address]) => address.startsWith('/reference/'));
  expect(components.flatMap(([, component]) => idsOn(component))).toEqual(
    expect.arrayContaining(ids),
  );
});

test.each(RULE_NAMES)('the code of %s is the engine’s file, and print has its change', (name) => {
  const file = readFileSync(`labs/rules/${name}.ts`, 'utf8');
  const { change, exported, source } = ruleCatalogue[name];
  expect(readFileSync('labs/rules/index.ts', 'utf8')).toContain(
    `import { ${exported} } from './${name}.ts';`,
  );
  const figure = rulesPage.getElementById(`demo-rule-${name}`)!;
  const printed = parsePage(
    html
      .get('/print/')!
      .match(new RegExp(`<div id="rules-demo-rule-${name}".*?With the change:`, 's'))![0],
  );
  const codeIn = (part: HTMLElement, lines: string): string =>
    part
      .querySelectorAll(lines)
      .map(({ text }) => text)
      .join('');
  expect(codeIn(figure, '.q-demo-live .q-rule-text')).toBe(file);
  expect(figure.querySelector('[data-original]')!.getAttribute('data-original')).toBe(file);
  for (const outcome of [figure.querySelector('.q-demo-outcome')!, printed]) {
    expect(codeIn(outcome, '.q-rule-text:not(ins)')).toBe(file);
    expect(codeIn(outcome, '.q-rule-text:not(del)')).toBe(withReturn(file, change.returns));
    expect(outcome.querySelector('.q-rule a')!.getAttribute('href')).toBe(source);
    expect(outcome.text).toMatch(/With the original rule:.*With the change:/s);
  }
});

test('the printed course has the outcome of each of the essay’s figures, and no controls', () => {
  const essay = /<section[^>]+aria-labelledby="start".*?<section class="chapter/s;
  const printed = parsePage(essay.exec(html.get('/print/')!)![0]).querySelectorAll('.q-demo');
  expect(printed).toHaveLength(idsOn(parsePage(html.get('/start/')!)).length);
  for (const demo of printed) {
    const figure = figures.find(({ id }) => demo.id.endsWith(`demo-${id}`));
    expect(demo.querySelectorAll('svg.q-diagram')).toHaveLength(figure?.panels.length ?? 1);
    expect(demo.querySelectorAll('button, noscript')).toEqual([]);
    expect(demo.text).toContain('The result:');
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
