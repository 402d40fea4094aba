/*
 * Ranks the documents for a query. No word is required. Each adds to a document's score for being
 * in its names, in its text as a whole and in its best section, and more as part of a phrase.
 */
import { allTerms } from './corpus.ts';
import type { Corpus, Field, IndexedDocument, IndexedSection, Scores } from './corpus.ts';
import type { Kind, SearchDocument, Section } from './documents.ts';
import type { Intent, Need } from './intent.ts';
import { isFiller, type Concept } from './query.ts';

export interface Match {
  readonly document: SearchDocument;
  /** Undefined if the document as a whole is the answer. */
  readonly section: Section | undefined;
  readonly score: number;
}

/** Explanations come before exercises, and before pages about the course itself. */
const KIND_WEIGHTS: Readonly<Record<Kind, number>> = {
  Answer: 1,
  Chapter: 0.95,
  Introduction: 1,
  Reference: 1,
  Runbook: 1.1,
  Team: 1,
  Tool: 0.95,
  Troubleshooting: 1.12,
  Practice: 0.8,
  Rehearsal: 0.85,
  Glossary: 0.8,
  About: 0.8,
  Overview: 0.8,
  Path: 0.75,
  Incident: 0.55,
};

/** The kinds of page that suit each need, and those that only share its words. */
const NEED_WEIGHTS: Readonly<Record<Need, Partial<Record<Kind, number>>>> = {
  definition: { Glossary: 1.25, Troubleshooting: 0.8, Runbook: 0.8, Rehearsal: 0.8, Tool: 0.8 },
  explanation: {
    Answer: 1.25,
    Reference: 1.05,
    Troubleshooting: 0.8,
    Runbook: 0.9,
    Rehearsal: 0.85,
  },
  procedure: { Runbook: 1.15, Rehearsal: 1.1, Troubleshooting: 0.9, Glossary: 0.8 },
  fix: { Troubleshooting: 1.25, Glossary: 0.8, Chapter: 0.9, Incident: 0.9, Tool: 0.8 },
  any: {},
};
const LAB_WEIGHTS: Partial<Record<Kind, number>> = {
  Chapter: 1.3,
  Rehearsal: 1.3,
  Incident: 1.5,
  Reference: 0.8,
  Troubleshooting: 0.7,
};

/** What a match counts for in each place. */
const WEIGHTS = {
  title: 1,
  keyword: 0.8,
  heading: 0.7,
  description: 0.5,
  linkText: 0.3,
  document: 1,
  section: 0.8,
  phrase: 0.8,
  wholeName: 1.2,
};
/** For a query that is nothing but one of a document's keywords. */
const KEYWORD_FACTOR = 1.3;
/** Two terms are near each other if at most this many others are between them. */
const NEAR_TERMS_MAX = 2;

/** A concept, with its best score in each document and section. */
interface Wanted extends Concept {
  readonly documents: Scores;
  readonly sections: Scores;
}

interface Pinned extends Omit<Match, 'score'> {
  readonly index: number;
}

/** The best first. */
export function rank(concepts: readonly Concept[], intent: Intent, corpus: Corpus): Match[] {
  const query = concepts.map((concept) => ({
    ...concept,
    documents: mergeScores(concept, (term) => corpus.scoreDocuments(term)),
    sections: mergeScores(concept, (term) => corpus.scoreSections(term)),
  }));
  const matches = corpus.documents
    .filter(({ id }) => query.some(({ documents }) => documents.has(id)))
    .map((document) => matchDocument(document, query, intent))
    .sort((a, b) => b.score - a.score);
  const pinned = findPinned(concepts, intent, corpus, matches[0]?.document);
  if (!pinned) return matches;
  const { document, section, index } = pinned;
  const others = matches.filter((match) => match.document !== document);
  return others.toSpliced(index, 0, { document, section, score: matches[0]?.score ?? 0 });
}

/**
 * The result that has its place whatever its score. A glossary entry is too short to outscore the
 * pages on its term, and a cry for help has no words worth matching.
 * @param top the document with the best score
 */
function findPinned(
  query: readonly Concept[],
  intent: Intent,
  corpus: Corpus,
  top: SearchDocument | undefined,
): Pinned | undefined {
  const ofKind = (kind: Kind) => corpus.documents.filter(({ source }) => source.kind === kind);
  if (intent.isCryForHelp) {
    const page = ofKind('Troubleshooting')[0]?.source;
    const section = page?.sections.find(({ anchor }) => anchor);
    return page && { document: page, section, index: 0 };
  }
  if (intent.need !== 'definition' || intent.wantsLab) return undefined;

  const entries = ofKind('Glossary')
    .filter(({ title }) => title.terms.every((term) => hasTerm(query, term)))
    .sort((a, b) => scoreName(b.title, query) - scoreName(a.title, query));
  const words = query.filter((concept) => !concept.isFiller && !concept.isJoined);
  const countWords = (fields: readonly Field[]): number =>
    words.filter((word) => fields.some((field) => strengthIn(field, word) === 1)).length;
  const pin = ({ source }: IndexedDocument, index: number): Pinned => ({
    document: source,
    section: undefined,
    index,
  });
  const [best] = entries;
  if (!best || countWords(entries.map(({ title }) => title)) < words.length) return undefined;
  if (countWords([best.title]) === words.length) return pin(best, 0);

  // Of two terms, the definition that mentions the other says how they relate.
  const countMentions = ({ sections, title }: IndexedDocument): number =>
    countWords([title, ...sections.map(({ text }) => text)]);
  const [relating] = entries.toSorted((a, b) => countMentions(b) - countMentions(a));
  // A page that compares them is a better answer.
  const page = corpus.documents.find(({ source }) => source === top);
  return pin(relating!, page && isComparison(page, query) ? 2 : 0);
}

function isComparison(page: IndexedDocument, query: readonly Concept[]): boolean {
  const { keywords, sections, source, title } = page;
  const names = [title, ...keywords, ...sections.map(({ heading }) => heading)];
  return / (?:or|vs\.?) /.test(source.title) || names.some((name) => isSameName(name, query));
}

function hasTerm(query: readonly Concept[], term: string): boolean {
  return query.some(({ terms }) => terms.get(term) === 1);
}

function weighKind(kind: Kind, { need, wantsLab }: Intent): number {
  const weights = wantsLab ? LAB_WEIGHTS : NEED_WEIGHTS[need];
  return KIND_WEIGHTS[kind] * (weights[kind] ?? 1);
}

function mergeScores({ terms }: Concept, scoreTerm: (term: string) => Scores): Scores {
  const merged = new Map<number, number>();
  for (const [term, strength] of terms) {
    for (const [id, score] of scoreTerm(term)) {
      merged.set(id, Math.max(merged.get(id) ?? 0, score * strength));
    }
  }
  return merged;
}

function matchDocument(document: IndexedDocument, query: readonly Wanted[], intent: Intent): Match {
  const { description, id, keywords, linkTexts, sections, source, title } = document;
  const inNames = query.map((concept) =>
    Math.max(
      WEIGHTS.title * strengthIn(title, concept),
      WEIGHTS.description * strengthIn(description, concept),
      ...keywords.map((keyword) => WEIGHTS.keyword * strengthIn(keyword, concept)),
      ...linkTexts.map((text) => WEIGHTS.linkText * strengthIn(text, concept)),
    ),
  );
  const wholeName = Math.max(
    WEIGHTS.title * scoreName(title, query),
    ...keywords.map((keyword) => WEIGHTS.keyword * scoreName(keyword, query)),
    ...linkTexts.map((text) => WEIGHTS.linkText * scoreName(text, query)),
  );
  const scoreSection = (section: IndexedSection | undefined): number => {
    const strengths = query.map((concept, at) => {
      const inHeading = section ? WEIGHTS.heading * strengthIn(section.heading, concept) : 0;
      return (
        Math.max(inNames[at]!, inHeading) +
        WEIGHTS.document * (concept.documents.get(id) ?? 0) +
        WEIGHTS.section * (concept.sections.get(section?.id ?? -1) ?? 0)
      );
    });
    const heading = section ? WEIGHTS.heading * scoreName(section.heading, query) : 0;
    const fields = [
      title,
      description,
      ...keywords,
      ...(section ? [section.heading, section.text] : []),
    ];
    const coverage = weigh(query, (_, at) => Math.min(1, strengths[at]!)) / weigh(query, () => 1);
    const score =
      weigh(query, (_, at) => strengths[at]!) +
      WEIGHTS.wholeName * Math.max(wholeName, heading) +
      WEIGHTS.phrase * scorePhrases(fields, query);
    return score * Math.sqrt(coverage);
  };
  const scored = sections
    .filter((section) => query.some((concept) => concept.sections.has(section.id)))
    .map((section) => {
      const score = scoreSection(section);
      // A keyword scores the same for every section, and hides the one whose heading has it too.
      const inHeading = Math.min(...query.map((concept) => strengthIn(section.heading, concept)));
      return { section, score, asLink: score + WEIGHTS.heading * inHeading };
    });
  const [best] = scored.toSorted((a, b) => b.asLink - a.asLink);
  const score = best ? Math.max(...scored.map((match) => match.score)) : scoreSection(undefined);
  // A section is only the better link if it has something that the title doesn't.
  const isAboutTitle = query.every(
    (concept) =>
      concept.isFiller ||
      strengthIn(title, concept) > 0 ||
      !concept.sections.has(best?.section.id ?? -1),
  );
  const isKeyword = keywords.some((keyword) => isSameName(keyword, query));
  const weight = weighKind(source.kind, intent) * (isKeyword ? KEYWORD_FACTOR : 1);
  return {
    document: source,
    // A quick answer opens with its answer, and its sections are mostly the exceptions.
    section: isAboutTitle || source.kind === 'Answer' ? undefined : best?.section.source,
    score: score * weight,
  };
}

function weigh(query: readonly Concept[], strength: (concept: Concept, at: number) => number) {
  return query.reduce((sum, concept, at) => sum + concept.weight * strength(concept, at), 0);
}

function strengthIn(field: Field, { terms }: Concept): number {
  return Math.max(0, ...allTerms(field).map((term) => terms.get(term) ?? 0));
}

function isSameName(name: Field, query: readonly Concept[]): boolean {
  const isWanted = (term: string): boolean => hasTerm(query, term);
  return (
    name.terms.some(isWanted) &&
    name.terms.every((term) => isWanted(term) || isFiller(term)) &&
    query.every((concept) => concept.isFiller || strengthIn(name, concept) === 1)
  );
}

/** High if a name has much of the query, and little else. */
function scoreName(name: Field, query: readonly Concept[]): number {
  const isWanted = (term: string): boolean => query.some((concept) => concept.terms.has(term));
  const terms = name.terms.filter((term) => isWanted(term) || !isFiller(term));
  const shares = [terms.filter(isWanted).length / terms.length || 0];
  // A query for `crashloopbackoff` has none of the name's parts.
  if (name.compounds.some(isWanted)) shares.push(Math.min(1, 3 / terms.length));
  return weigh(query, (concept) => strengthIn(name, concept)) * Math.max(...shares);
}

/** Counts the query's neighboring concepts that are neighbors in the text too, or nearly so. */
function scorePhrases(fields: readonly Field[], query: readonly Concept[]): number {
  const pairs = query.map(() => 0);
  for (const { terms } of fields) {
    const lastSeen = query.map(() => -Infinity);
    terms.forEach((term, place) => {
      query.forEach((concept, at) => {
        const strength = concept.terms.get(term);
        if (strength === undefined) return;
        for (const other of [at - 1, at + 1]) {
          const gap = place - (lastSeen[other] ?? -Infinity) - 1;
          if (gap < 0 || gap > NEAR_TERMS_MAX) continue;
          const pair = Math.max(at, other);
          pairs[pair] = Math.max(pairs[pair]!, strength * (gap === 0 && other < at ? 1 : 0.5));
        }
        lastSeen[at] = place;
      });
    });
  }
  return pairs.reduce((sum, strength, at) => {
    return sum + strength * Math.min(query[at]!.weight, query[at - 1]?.weight ?? 0);
  }, 0);
}
