// The rules of src/chapter/article/README.md that a machine can check, on the built articles.
import { globSync, readFileSync } from 'node:fs';
import { parse, type HTMLElement } from 'node-html-parser';
import { describe, expect, test } from 'vitest';
import { dist, readPages } from '../../scripts/build/built-site.mjs';
import { TOLD_PREDICTIONS } from './told-predictions.ts';

/** What fits in the terminal block of a phone that's 390 px wide. */
const LINE_CHARACTERS_MAX = 46;
/** Only the hash in a generated name may be left out: `shop…7xb6t`, `ReplicaSet …6b6f9`. */
const SHORTENED_HASH = /^(?:[\w-]+|ReplicaSet )…[a-z\d]{3,5}$/;
/** `lab-cni` and `lab.example.com` are the names of things in the cluster. */
const ABOUT_LAB = /.{0,30}\blabs?\b(?![-.]\w).{0,30}/gi;
const VERBS =
  'add|apply|ask|check|create|delete|find|list|power|run|scale|send|start|stop|try|use|wait';
const ORDER = new RegExp(`(?:^|\\. )(?:(?:Then|Now|First|Next),? )?(?:${VERBS}) `, 'i');
const READER_DID =
  /\b(?:your `?curl|you(?: just)? (?:saw|ran|typed)|you’ll (?:try|see)|you’ve (?:seen|just))\b/gi;

const pages = readPages();
const chapters = globSync('content/{course,essentials}/**/*.mdx')
  .map((file) => ({ file, source: readFileSync(file, 'utf8') }))
  .filter(({ source }) => source.includes('<StepperPage'));

function readMain(html: string): HTMLElement {
  return parse(/<main\b.*<\/main>/s.exec(html)![0], { blockTextElements: { script: false } });
}

function readArticle(file: string): HTMLElement {
  const name = /(?:\d+-)?([a-z][\w-]*)\.mdx$/.exec(file)![1];
  const address = `${file.startsWith('content/essentials') ? '/essentials' : ''}/${name}/read/`;
  const page = pages.find((built) => built.address === address);
  if (!page) throw new Error(`${file} has no article at ${address}. Build the site again.`);
  return readMain(page.html).querySelector('.q-article')!;
}

/** The author's own sentences. A question's wording is released, and a link may name the lab. */
function proseOf(part: HTMLElement): string {
  const copy = parse(part.innerHTML);
  const others = 'figure, .q-demo, pre, q-choice, a, [role=tooltip], .q-key-output';
  for (const other of copy.querySelectorAll(others)) other.remove();
  return copy.text.replace(/\s+/g, ' ');
}

/** A heading such as "Who are you?", and the label `you` on a client, claim nothing. */
function findAddresses(figure: HTMLElement): string[] {
  const text = figure.innerHTML.replace(/<svg.*?<\/svg>/gs, '').replace(/<[^>]*>/g, '\n');
  return text.split('\n').filter((line) => /\byou(?:rs?)?\b/i.test(line) && !line.endsWith('?'));
}

describe.each(chapters)('the article of $file', ({ file }) => {
  const article = readArticle(file);
  const parts = article.querySelectorAll('.q-opening, .q-section');
  const steps = parts.filter(({ id }) => id.startsWith('step-'));
  const placeOf = (part: HTMLElement): string =>
    `${file}, ${part.id.replace('-', ' ') || (part.querySelector('h2')?.text ?? 'the opening')}`;

  test('opens with its answer and a figure', () => {
    const opening = article.querySelector('*');
    const advice = `${file}: put an Opening before the Stepper, and start it with the answer`;
    expect(opening?.getAttribute('class'), advice).toBe('q-opening');
    expect(opening!.innerHTML.trim(), advice).toMatch(/^<p>/);
    expect(opening!.querySelectorAll('.q-demo, .q-key-figure'), file).toHaveLength(1);
    const labels = article
      .querySelectorAll('.q-key-figure')
      .map((figure) => figure.getAttribute('aria-label'));
    expect(labels, `${file}: a figure is drawn twice`).toEqual([...new Set(labels)]);
  });

  test('says nothing about the lab, or about what its reader did', () => {
    for (const part of parts) {
      const prose = proseOf(part);
      const aboutLab = prose.match(/.{0,30}\blabs?\b.{0,30}/gi);
      expect.soft(aboutLab, `${placeOf(part)}: reword this, or put it in LabOnly`).toBeNull();
      expect.soft(prose.match(READER_DID), `${placeOf(part)}: the reader ran nothing`).toBeNull();
    }
  });

  test('has no note about the lab in its output or its captions', () => {
    for (const part of parts) {
      const shown = part.querySelectorAll('.q-key-output pre, .q-key-figure figcaption');
      const notes = shown.flatMap(({ text }) => text.match(ABOUT_LAB) ?? []);
      expect.soft(notes, placeOf(part)).toEqual([]);
    }
  });

  test('narrates each experiment, and states its point after the evidence', () => {
    for (const step of steps) {
      const point = step.querySelector('.q-point');
      if (!point) continue;
      const experiment = step.querySelector('.q-experiment')!;
      const advice = `${placeOf(step)}: tell in \`experiment\` what “we” did`;
      expect.soft(experiment.text, advice).toMatch(/\bwe\b/i);
      expect.soft(experiment.text.trim(), `${advice}, and give no orders`).not.toMatch(ORDER);
      const evidence = step.querySelectorAll('.q-key-output, .q-key-figure');
      const late = [experiment, ...evidence].filter(({ range }) => range[0] > point.range[0]);
      expect.soft(late.length, `${placeOf(step)}: the point comes too early`).toBe(0);
    }
  });

  test('cuts off no label and no output on a phone', () => {
    for (const part of parts) {
      const labels = part.querySelectorAll('.q-key-figure > svg:not(.is-wide) text');
      const cut = labels
        .map(({ text }) => text)
        .filter((text) => text.includes('…') && !SHORTENED_HASH.test(text));
      expect.soft(cut, `${placeOf(part)}: the figure has no room for these labels`).toEqual([]);
      const rows = part
        .querySelectorAll('div:not(.is-wide) > pre.is-table')
        .flatMap(({ text }) => text.split('\n'));
      const long = rows.filter((row) => row.length > LINE_CHARACTERS_MAX);
      expect.soft(long, `${placeOf(part)}: these rows need scrolling`).toEqual([]);
    }
  });
});

describe.each(Object.entries(TOLD_PREDICTIONS))('the predictions of %s', (chapter, told) => {
  const read = (address: string) => readMain(pages.find((one) => one.address === address)!.html);

  test.each(Object.entries(told))('only the lab asks that of the step %s', (step, words) => {
    const [lab, article] = [read(chapter), read(`${chapter}read/`)];
    const parts = article.querySelectorAll('.q-opening, .q-section');
    const at = parts.findIndex(({ id }) => id === `step-${step}`);
    const demo = article.querySelector('[data-recording]')?.getAttribute('data-recording');
    const earlier = parts.slice(0, at).map(({ text }) => text.replace(/\s+/g, ' '));
    const seen = [...earlier, demo ? readFileSync(dist + demo, 'utf8') : ''].join(' ');
    const advice = `Nothing says “${words}” now. Update told-predictions.ts, or ask it again`;
    expect(seen.includes(words), advice).toBe(true);
    expect(parts[at]!.querySelectorAll('.predict').length, 'Put it in LabOnly').toBe(0);
    expect(lab.querySelectorAll(`#step-${step} .predict`).length).toBe(1);
  });
});

test('no still addresses a reader who did nothing', () => {
  const found = pages
    .filter(({ address, html }) => address !== '/print/' && /"(q-key|inside)-figure/.test(html))
    .flatMap(({ address, html }) =>
      readMain(html)
        .querySelectorAll('.q-key-figure, .inside-figure > div')
        .flatMap(findAddresses)
        .map((sentence) => `${address}: ${sentence}`),
    );
  expect(found, 'Word these without “you”, or give them a Voice').toEqual([]);
});
