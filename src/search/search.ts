/* Answers a query with the results to show. */
import type { Corpus } from './corpus.ts';
import type { Kind, SearchDocument } from './documents.ts';
import { makeExcerpt, type Excerpt } from './excerpt.ts';
import { readIntent, type Intent, type Need } from './intent.ts';
import { hasSubject, parseQuery, QUERY_CHARACTERS_MAX, type Concept } from './query.ts';
import { rank, type Match } from './ranking.ts';

export interface Result {
  /** Without the base path. */
  readonly url: string;
  readonly kind: Kind;
  /** Which of a chapter's two pages it links to. */
  readonly opens?: 'article' | 'lab';
  readonly title: string;
  /** The section that it links to, if any. */
  readonly heading: string;
  readonly excerpt: Excerpt;
}

export interface Answer {
  /** Unless something was `found`, the results are the places to start. */
  readonly outcome: 'found' | 'no-match' | 'no-query';
  readonly results: readonly Result[];
}

const RESULTS_MAX = 12;
/** As a share of the best score. Pages below it have only a stray word of the query. */
const SCORE_MIN = 0.15;
/** The kind of page that's written for each need. */
const KIND_FOR_NEED: Partial<Record<Need, Kind>> = {
  definition: 'Glossary',
  explanation: 'Answer',
  procedure: 'Runbook',
  fix: 'Troubleshooting',
};
/** The best page of that kind is at least third, if it has this share of the best score. */
const RESERVED = { index: 2, scoreMin: 0.55 };
const STARTING_POINTS = [
  '/essentials/',
  '/start/',
  '/reference/troubleshooting/',
  '/playground/',
  '/incidents/',
  '/glossary/',
];

export function search(query: string, corpus: Corpus): Answer {
  const concepts = parseQuery(query, corpus);
  const intent = readIntent(query.slice(0, QUERY_CHARACTERS_MAX));
  const matches = rank(concepts, intent, corpus);
  if (matches.length === 0) return suggest(query, corpus.sources);
  const byPage = new Map<string, Match>();
  for (const match of matches) {
    if (byPage.size === RESULTS_MAX || match.score < SCORE_MIN * matches[0]!.score) break;
    const page = pageOf(match.document.url);
    if (!byPage.has(page)) byPage.set(page, match);
  }
  const shown = reservePlace([...byPage.values()], intent);
  const results = shown.map((match) => describe(match, concepts, intent.wantsLab));
  return { outcome: 'found', results };
}

/** The places to start, which need no index. */
export function suggest(query: string, documents: readonly SearchDocument[]): Answer {
  const results = STARTING_POINTS.flatMap((start) => {
    const document = documents.find(({ url }) => url === start);
    return document ? describe({ document, section: undefined, score: 0 }, [], false) : [];
  });
  return { outcome: hasSubject(query) ? 'no-match' : 'no-query', results };
}

/** Long pages have more of a wordy query, and would crowd out the short one that answers it. */
function reservePlace(matches: readonly Match[], { need, wantsLab }: Intent): readonly Match[] {
  const at = matches.findIndex(({ document }) => document.kind === KIND_FOR_NEED[need]);
  if (wantsLab || at <= RESERVED.index) return matches;
  const match = matches[at]!;
  if (match.score < RESERVED.scoreMin * matches[0]!.score) return matches;
  return matches.toSpliced(at, 1).toSpliced(RESERVED.index, 0, match);
}

function describe(match: Match, concepts: readonly Concept[], wantsLab: boolean): Result {
  const { document, section } = match;
  const { description, kind, sections, title } = document;
  const { url, ...opens } = choosePage(document, wantsLab);
  const text = section?.text || description || (sections[0]?.text ?? '');
  return {
    url: section?.anchor ? `${pageOf(url)}#${section.anchor}` : url,
    kind,
    ...opens,
    title,
    heading: section?.anchor ? section.heading : '',
    excerpt: makeExcerpt(text, concepts),
  };
}

function choosePage(document: SearchDocument, wantsLab: boolean): Pick<Result, 'url' | 'opens'> {
  const { articleUrl, url } = document;
  if (articleUrl === undefined) return { url };
  // Without `?lab`, a reader who last chose articles would be sent on to this one.
  return wantsLab ? { url: `${url}?lab`, opens: 'lab' } : { url: articleUrl, opens: 'article' };
}

function pageOf(url: string): string {
  return url.split('#')[0]!;
}
