import { readFileSync } from 'node:fs';
import { runInNewContext } from 'node:vm';
import { parse } from 'node-html-parser';
import { afterEach, expect, test, vi } from 'vitest';
import { bundleInline } from '../../../../scripts/build/plugins/inline-scripts.ts';
import { chooseOpening } from '../../../../src/lab/session/opening/choose-opening.ts';
import { chooseRun } from '../../../../src/lab/session/opening/choose-run.ts';
import { readOutline } from '../../../../src/lab/session/opening/outline.ts';
import { RecordStore } from '../../../../src/lab/session/records/record-store.ts';
import { useStorage } from '../../progress/samples.ts';

const section = (lab: string, step: string, more = ''): string =>
  `<section class="q-page" id="step-${step}" data-page-step="${step}" data-lab-choice="${lab}"
     data-profile="etcd"><h2 id="${step}"></h2>${more}</section>`;
const designs = JSON.stringify({ question: 'q', answers: { five: 'Five', 'five/four': 'Four' } });
const chapter = readOutline(
  parse(`<a class="q-frame-read" data-article="/k8s/ha/read/"></a><div class="q-stepper">
    ${section('small', 'a')}
    ${section('main', 'b', '<p class="q-repeat" data-original-lab="e" data-original-step="b"></p>')}
    ${section('main', 'c')}
    <section class="q-page"><h2 id="step-by-step"></h2></section>
    ${section('five', 'd', `<b data-designs='${designs}'></b>`)}
  </div><div data-lesson="main" data-profile="etcd"></div>`),
);
const playground = readOutline(
  parse(`<a data-topology="usual" data-profile="kubernetes"></a>
    <a data-topology="etcd-5" data-profile="etcd"></a>
    <a data-reproduces="p" data-needs="etcd-5"></a>
    <div data-lesson="playground" data-profile="kubernetes"></div>`),
);
const urlOf = (rest: string): URL => new URL(`https://example.com/ha/${rest}`);
const first = { 'quorate:progress:1:small': ['a'] };
const repeat = { ...first, 'quorate:progress:1:e': ['b'] };
const answered = { 'quorate:answers:1:/ha': { q: ['Four'] } };

afterEach(() => void vi.unstubAllGlobals());

test.each([
  ['', {}, 'small', 'a'],
  ['', first, 'main', 'b'],
  ['', { ...first, 'quorate:reopened-steps:1:small': ['a'] }, 'small', 'a'],
  ['', repeat, 'main', 'c'],
  ['?embed=chapter', repeat, 'main', 'b'],
  ['?embed=lab', { 'quorate:progress:1:main': ['c'] }, 'five', 'd'],
  ['?lab', {}, 'small', 'a'],
  ['?lab=constructor', {}, 'main', 'b'],
  ['?lab=small#c', {}, 'main', 'c'],
  ['?lab=small#step-by-step', {}, 'small', undefined],
  ['#step-a', {}, 'small#step-a', 'a'],
  ['#lab=xyz', {}, 'main#lab-xyz', 'b'],
  ['#d', answered, 'five/four', 'd'],
  ['#d', { ...answered, 'quorate:progress:1:five': ['d'] }, 'five', 'd'],
  ['?lab=five', answered, 'five', 'd'],
  ['?lab=five/four', {}, 'five/four', 'd'],
])('a chapter at “%s” with %j opens %s', (rest, stored, name, step) => {
  useStorage(stored);
  const opening = chooseOpening(chapter, urlOf(rest));
  expect([opening.name, opening.page!.step, opening.profile]).toEqual([name, step, 'etcd']);
});

const shared = { 'quorate:record:main#lab-xyz': { passed: ['b'] } };

test.each([
  [shared, undefined, 'c'],
  [{ 'quorate:progress:1:main': ['b'] }, undefined, 'b'],
  [shared, 'step-b', 'b'],
  [shared, 'step-by-step', undefined],
  [shared, 'step-a', 'c'],
])('a shared lab with %j, reloaded at %s, opens the step %s', (stored, leftAt, step) => {
  useStorage(stored);
  const opening = chooseOpening(chapter, urlOf('#lab=xyz'), '', leftAt);
  expect([opening.name, opening.page!.step]).toEqual(['main#lab-xyz', step]);
});

const ARTICLE = '/k8s/ha/read/';
const sample = JSON.parse(readFileSync('tests/host/stored/reading-mode-1.json', 'utf8'));
const onePage = Object.fromEntries(
  Object.entries<string>(sample).map(([key, text]) => [key, JSON.parse(text)]),
);

test.each([
  ['', {}, undefined],
  ['?read', {}, ARTICLE],
  ['?read#step-b', { 'quorate:record:main': {} }, `${ARTICLE}#step-b`],
  ['?embed=chapter&read=1&tell=a#c', {}, `${ARTICLE}?embed=chapter&tell=a#c`],
  ['?reader', {}, undefined],
  ['', onePage, ARTICLE],
  ['?from=wiki#c', { ...onePage, ...first }, `${ARTICLE}?from=wiki#c`],
  ['', { ...onePage, 'quorate:record:elsewhere': {} }, ARTICLE],
  ['', { ...onePage, 'quorate:record:small': {} }, undefined],
  ['', { ...onePage, 'quorate:record:main': {} }, undefined],
  ['', { ...onePage, 'quorate:record:five/four': {} }, undefined],
  ['#step-a', onePage, undefined],
  ['#lab=xyz', onePage, undefined],
  ['?lab', onePage, undefined],
  ['?embed=lab', onePage, undefined],
  ['?embed=chapter', onePage, undefined],
  ['?present', onePage, undefined],
  ['', { 'quorate:reading-mode:1': 'other' }, undefined],
])('at “%s” with %j, the article to open is %s', (rest, stored, article) => {
  useStorage(stored);
  expect(chooseOpening(chapter, urlOf(rest)).article).toBe(article);
  expect(chooseOpening({ ...chapter, article: undefined }, urlOf(rest)).article).toBeUndefined();
});

test.each([
  ['#c', ARTICLE, true, undefined],
  ['?lab=main#c', '', true, undefined],
  ['', '/k8s/other/read/', undefined, ARTICLE],
  ['#step-a', '', true, undefined],
  ['?lab=main&embed=chapter', ARTICLE, undefined, undefined],
  ['?lab=main&present', '', undefined, undefined],
])('“%s” from “%s” ends the stored one-page mode: %s', (rest, from, ends, article) => {
  useStorage(onePage);
  const opening = chooseOpening(chapter, urlOf(rest), from && `https://example.com${from}`);
  expect([opening.endsReadingMode, opening.article]).toEqual([ends, article]);
});

test.each([
  [ARTICLE, [], 'main#step-c'],
  [ARTICLE, ['main'], 'main'],
  [ARTICLE, ['small'], 'main#step-c'],
  [ARTICLE, ['main', 'main#step-c'], 'main#step-c'],
  ['/wiki/', ['main'], 'main#step-c'],
])('a step link in %s, with the saved runs %j, opens %s', (from, runs, name) => {
  useStorage(Object.fromEntries(runs.map((run) => [`quorate:record:${run}`, {}])));
  const opening = chooseOpening(chapter, urlOf('#step-c'), `https://example.com${from}`);
  expect(opening).toMatchObject({ name, page: { step: 'c' } });
  expect(opening.isResumed ?? false).toBe(name === 'main');
});

test.each([
  ['?topology=none&problem=none', 'usual', 'kubernetes'],
  ['?topology=etcd-5', 'etcd-5', 'etcd'],
  ['?topology=stacked-3-2-vip', 'stacked-3-2-vip', 'kubernetes-vip'],
  ['?topology=usual&problem=p', 'etcd-5#problem-p', 'etcd'],
])('the playground at %s opens %s', (rest, name, profile) => {
  useStorage();
  expect(chooseOpening(playground, urlOf(rest))).toMatchObject({
    name: `playground/${name}`,
    profile,
  });
});

test('only a new run of the reader’s own has a request, with its ticks', () => {
  useStorage({ ...first, 'quorate:record:main': {} });
  expect(chooseRun('small', '').request).toEqual({ type: 'open', lesson: 'small', passed: ['a'] });
  expect(chooseRun('small', '#step-a').request).toBeUndefined();
  expect(chooseRun('main', '').request).toBeUndefined();
});

test('a run has the name that the store gives its record', () => {
  const link = 'abcdefghijklmnopqrstuvwxyz';
  for (const [hash, addressed] of [
    ['#a-heading', {}],
    ['#md=file&step-%C3%A9', { step: 'é' }],
    [`#lab=${link}`, { link }],
  ] as const) {
    const { name } = new RecordStore('one', 'b', addressed);
    expect(chooseRun('one', hash, { steps: ['é'] }).name).toBe(name);
  }
});

async function runHeadScript(rest: string) {
  const { code } = await bundleInline('src/lab/first-frame/start-worker.ts');
  const labs = JSON.stringify({ main: { worker: 'w.js', lesson: [], setup: [] } });
  const dataset = { labs, outline: JSON.stringify(chapter), worker: '/_astro/other.js' };
  const [Worker, replace, stop] = [vi.fn(), vi.fn(), vi.fn()];
  runInNewContext(`window = top = this; ${code}`, {
    document: { currentScript: { dataset } },
    localStorage: useStorage({ 'quorate:progress:1:main': ['b'] }),
    location: Object.assign(urlOf(rest), { replace }),
    stop,
    matchMedia: () => ({ matches: true }),
    navigator: { vendor: 'Apple' },
    URLSearchParams,
    Worker,
  });
  return { replace, stop, Worker };
}

test('the bundled script leaves for the article without starting a worker', async () => {
  const { replace, stop, Worker } = await runHeadScript('?read#c');
  expect(replace.mock.calls).toEqual([[`${ARTICLE}#c`]]);
  expect(stop).toHaveBeenCalledBefore(replace);
  expect(Worker).not.toHaveBeenCalled();
});

test('the bundled script starts the worker that the page will ask for', async () => {
  const { Worker } = await runHeadScript('');
  const name = JSON.stringify(chooseRun('main', '').request);
  expect(Worker.mock.calls).toEqual([['/_astro/w.js', { type: 'module', name }]]);
});
