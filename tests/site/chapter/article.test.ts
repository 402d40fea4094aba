import { readFileSync } from 'node:fs';
import { parse } from 'node-html-parser';
import { describe, expect, test } from 'vitest';
import { dist, readPages } from '../../../scripts/build/built-site.mjs';
import { countReadingMinutes, toArticleLink } from '../../../src/chapter/article/article-html.ts';
import { findOpeningFigure } from '../../../src/chapter/article/opening-figure.ts';
import { withoutArticle } from '../../../src/curriculum/article-path.ts';
import { INDEX_FILE, type SearchDocument } from '../../../src/search/documents.ts';
import { TOLD_PREDICTIONS } from '../../content/told-predictions.ts';

const pages = new Map(readPages().map((page) => [page.address, page]));
const chapters = [...pages.values()].filter(({ html }) => html.includes('class="q-stepper"'));
const allOf = (text: string, pattern: RegExp): string[] => text.match(pattern) ?? [];
const read = (address: string) => parse(pages.get(address)!.html.replace(/<svg.*?<\/svg>/gs, ''));

function readStyles(address: string): string {
  const { html, loads } = pages.get(address)!;
  const sheets = loads.filter((url) => url.endsWith('.css'));
  const linked = sheets.map((url) => readFileSync(dist + url, 'utf8'));
  return [...linked, ...allOf(html, /<style.*?<\/style>/gs)].join('');
}

test('every chapter is tested', () => expect(chapters.length).toBeGreaterThanOrEqual(30));

describe.each(chapters)('the article of $address', (chapter) => {
  const address = `${chapter.address}read/`;
  const { html, ids, links } = pages.get(address)!;
  const text = /<div class="q-article".*<footer/s.exec(html)![0];
  const steps = allOf(chapter.html, /(?<=<section [^>]*id=")step-[^"]+/g);

  test('has the chapter’s anchors and questions, and leads back to each step', () => {
    const anchors = [...chapter.headings, ...steps, ...allOf(chapter.html, /(?<=<a id=")[^"]+/g)];
    expect(anchors.filter((id) => !ids.has(id))).toEqual([]);
    const questions = /<q-choice[^>]*>|<input type="radio" name="choice[^>]*>/g;
    const asked = Object.keys(TOLD_PREDICTIONS[chapter.address] ?? {}).reduce(
      (lab, step) =>
        lab.replace(new RegExp(`(?<=id="step-${step}")(.*?)<q-choice.*?</q-choice>`, 's'), '$1'),
      chapter.html,
    );
    expect(allOf(html, questions)).toEqual(allOf(asked, questions));
    const toLabs = allOf(text, /(?<= href=")[^"]+/g).filter((href) =>
      chapters.some((one) => one.address === href.split('#')[0]),
    );
    expect(toLabs).toEqual(steps.map((id) => `${chapter.address}#${id}`));
  });

  test('has nothing of the lab', () => {
    const controls =
      /q-checklist|q-repeat|data-open-file|<q-container|demo-same-failures|"checkbox"/g;
    expect(allOf(text, controls)).toEqual([]);
    expect(allOf(html, /data-worker=|data-lesson=|Stepper\.astro/g)).toEqual([]);
    expect(links.filter((href) => href.startsWith('#diagram:'))).toEqual([]);
  });

  test('has the styles of its components, but not the stepper’s', () => {
    const styles = readStyles(address);
    const scopes = [...new Set(allOf(text, /\bastro-[a-z\d]{8}(?=[ "])/g))];
    expect(scopes.filter((scope) => !styles.includes(scope))).toEqual([]);
    expect(styles.includes('.q-checklist-title')).toBe(false);
  });
});

describe('/stacked/read/', () => {
  const page = read('/stacked/read/');
  const attribute = (selector: string, name = 'href') =>
    page.querySelector(selector)?.getAttribute(name);

  test('a section goes from its prediction through its output and picture to its point', () => {
    const section = page.querySelector('#step-member')!.innerHTML;
    const order = ['<h2', '<q-choice', 'q-experiment', '<mark', '<figure', 'q-point', 'Try this'];
    expect([...new Set(allOf(section, new RegExp(order.join('|'), 'g')))]).toEqual(order);
    expect(section).toContain('data-icon=');
    expect(section).toContain('role="tooltip"');
  });

  test('Your turn folds its solution', () => {
    expect(page.querySelector('#step-your-turn > details:not([open])')?.text).toContain('existing');
  });

  test('it has its chapter’s place in the site', () => {
    expect(attribute('.sidebar a[aria-current=page]')).toBe('/stacked/read/');
    expect(attribute('a[rel=prev]')).toBe('/balancer/read/');
    expect(attribute('a[rel=next]')).toBe('/external/read/');
    expect(attribute('[property="og:image"]', 'content')).toContain('high-availability');
    expect(page.querySelector('mobile-starlight-toc')?.text).toContain('Your turn');
  });

  test('search finds a point once, in the chapter', () => {
    const point = page.querySelector('#step-member .q-point')!.text.trim();
    const documents = JSON.parse(readFileSync(dist + INDEX_FILE, 'utf8')) as SearchDocument[];
    const found = documents.filter((one) => one.sections.some(({ text }) => text.includes(point)));
    expect(found.map(({ url }) => url)).toEqual(['/stacked/']);
  });
});

test('a lab doesn’t load the styles of its article’s figures', () => {
  const hasThem = (address: string) => readStyles(address).includes('.q-key-figure');
  expect(['/stacked/', '/stacked/read/', '/print/'].map(hasThem)).toEqual([false, true, true]);
});

test('an opening’s demo is live in the article, a still in /print/, and not in the lab', () => {
  const demosOf = (address: string) =>
    allOf(pages.get(address)!.html, /<\w+ id="(?:kubelet-)?demo-kubelet-off" class="[^"]*"/g);
  expect(demosOf('/kubelet/read/')).toEqual([expect.stringMatching(/^<section /)]);
  expect(demosOf('/print/')).toEqual([expect.stringContaining('is-printed')]);
  expect(demosOf('/kubelet/')).toEqual([]);
  expect(readStyles('/kubelet/')).not.toContain('.q-opening');
});

test.each([
  [{ demo: 'kubelet-of' }, "there is no demo 'kubelet-of' in labs/demos/"],
  [{ lab: 'kubelet', step: 'your-turn' }, 'the guided steps of kubelet are: pods, crash'],
  [{ step: 'pods' }, 'needs either'],
  [{ demo: 'kubelet-off', lab: 'kubelet', step: 'pods' }, 'needs either'],
])('an Opening with %j fails the build', async (props, message) => {
  await expect(findOpeningFigure('kubelet', props)).rejects.toThrow(message);
});

test('a programming chapter lists its code, and marks what each step changes', () => {
  const page = read('/write-scheduler/read/');
  const listing = page.querySelector('#step-filter .q-listing[open]')!.innerHTML;
  expect(listing).toContain('<mark>function isFeasible');
  expect(listing).toContain('\n</span><span class="q-listing-line">const NAME');
  expect(page.querySelector('.q-solution .q-listing')!.text).toContain('allocatable');
});

test('a program is listed once, and then only its changes', () => {
  const page = read('/write-operator/read/');
  const listings = (step: string) =>
    page.querySelectorAll(`#step-${step} .q-listing pre`).map(({ innerHTML }) => parse(innerHTML));
  expect(listings('create')[0]!.text).toContain('import { createQueue }');
  expect(listings('own')[0]!.text).toContain('controller: true,\n    },\n  ];\n…');
  expect(listings('own')[0]!.text).not.toContain('import');
  const [write, fix] = listings('status').map(({ text }) => text);
  expect(write).toContain('patchStatus');
  expect(write, 'it would give the prediction away').not.toContain('watch');
  expect(fix).toContain('kube.watch(Deployment');
  expect(fix).not.toContain('patchStatus');
  expect(listings('your-turn')[0]!.text).toMatch(/import.*kube\.watch\(Service/s);
});

test('a listing has its program’s name, and no instructions for the lab', () => {
  for (const name of ['operator', 'scheduler']) {
    const page = read(`/write-${name}/read/`);
    expect(page.querySelector('.q-solution .q-listing summary')!.text).toMatch(`${name}.ts,`);
    for (const { text } of page.querySelectorAll('.q-listing'))
      expect(text).not.toMatch(/solutions\/|Part \d|What else|need to change/);
  }
});

test('/print/ has the articles, with their folds open', () => {
  const text = /<main.*<\/main>/s.exec(pages.get('/print/')!.html)![0];
  expect(allOf(text, /<details(?![^>]* open)[^>]*>|q-checklist|Try this in the lab/g)).toEqual([]);
  expect(allOf(text, /q-solution/g)).toHaveLength(chapters.length);
});

test('a link that asks for the lab keeps leading to it', () => {
  expect(toArticleLink('/etcd/#labels', ['etcd'])).toBe('/etcd/read/#labels');
  for (const href of ['/etcd/?lab', '/etcd/#lab', '/etcd/#lab=abc', '/reference/etcd/'])
    expect(toArticleLink(href, ['etcd'])).toBe(href);
});

test('a team’s page named “read” isn’t an article', () => {
  expect(withoutArticle('/essentials/worker-nodes/read/')).toBe('/essentials/worker-nodes/');
  for (const page of ['team/read', '/team/etcd/read/', '/labs/read/'])
    expect(withoutArticle(page)).toBe(page);
});

test('the reading time leaves out folds, tooltips and labels', () => {
  const words = 'word '.repeat(400);
  const unseen = `<details>${words}</details><span hidden>${words}</span><svg>${words}</svg>`;
  expect(countReadingMinutes(parse(`<p>${words}</p>${unseen}`))).toBe(2);
});
