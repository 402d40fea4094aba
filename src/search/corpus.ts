/* The documents' terms, indexed once by section and once by whole document. */
import MiniSearch from 'minisearch';
import type { SearchDocument, Section } from './documents.ts';
import { Spelling } from './spelling.ts';
import { stopWords, synonyms } from './synonym-table.ts';
import { analyze, splitWords } from './terms.ts';

/** A piece of text as terms: see `Analysis`. */
export interface Field {
  readonly terms: readonly string[];
  readonly compounds: readonly string[];
}

export interface IndexedSection {
  readonly id: number;
  readonly source: Section;
  readonly heading: Field;
  readonly text: Field;
}

export interface IndexedDocument {
  readonly id: number;
  readonly source: SearchDocument;
  readonly title: Field;
  readonly description: Field;
  readonly keywords: readonly Field[];
  readonly linkTexts: readonly Field[];
  readonly sections: readonly IndexedSection[];
}

/** From an id to its BM25 score for a term, where the best is 1. */
export type Scores = ReadonlyMap<number, number>;

/** A high `k` lets a term's frequency tell a document's subject from a passing mention. */
const DOCUMENT_BM25 = { k: 4, b: 0.5, d: 0 };
const SECTION_BM25 = { k: 1.2, b: 0.6, d: 0.3 };

export class Corpus {
  readonly sources: readonly SearchDocument[];
  readonly documents: readonly IndexedDocument[];
  readonly spelling: Spelling;
  readonly #byDocument = createIndex(DOCUMENT_BM25);
  readonly #bySection = createIndex(SECTION_BM25);
  readonly #wordCounts = new Map<string, number>();
  /** The number of documents that have each term. */
  readonly #termCounts = new Map<string, number>();

  constructor(sources: readonly SearchDocument[]) {
    this.sources = sources;
    this.documents = sources.map((source, id) => this.#addDocument(source, id));
    this.#read([...stopWords, ...synonyms.flat()].join(' '));
    this.spelling = new Spelling(this.#wordCounts);
  }

  has(term: string): boolean {
    return this.#termCounts.has(term);
  }

  countDocuments(term: string): number {
    return this.#termCounts.get(term) ?? 0;
  }

  /** The inverse document frequency, flattened so that no rare word outweighs the rest. */
  rarity(term: string): number {
    return Math.log(1.5 + this.documents.length / (8 + this.countDocuments(term)));
  }

  scoreDocuments(term: string): Scores {
    return score(this.#byDocument, term);
  }

  scoreSections(term: string): Scores {
    return score(this.#bySection, term);
  }

  #addDocument(source: SearchDocument, id: number): IndexedDocument {
    const title = this.#read(source.title);
    const description = this.#read(source.description);
    const keywords = source.keywords.map((keyword) => this.#read(keyword));
    const linkTexts = (source.linkTexts ?? []).map((text) => this.#read(text));
    const sections = source.sections.map((section) => this.#addSection(section));
    const body = sections.flatMap(({ heading, text }) => [heading, text]);
    const terms = [title, description, ...keywords, ...linkTexts, ...body].flatMap(allTerms);
    this.#byDocument.add({ id, terms: terms.join(' ') });
    for (const term of new Set(terms)) increment(this.#termCounts, term);
    return { id, source, title, description, keywords, linkTexts, sections };
  }

  #addSection(source: Section): IndexedSection {
    const id = this.#bySection.documentCount;
    const heading = this.#read(source.heading);
    const text = this.#read(source.text);
    this.#bySection.add({ id, terms: [heading, text].flatMap(allTerms).join(' ') });
    return { id, source, heading, text };
  }

  #read(text: string): Field {
    const words = splitWords(text);
    const { terms, compounds } = analyze(text, words);
    for (const { value } of words) increment(this.#wordCounts, value);
    for (const { start, end } of compounds) {
      increment(this.#wordCounts, text.slice(start, end).toLowerCase().replace(/[-_]/g, ''));
    }
    return {
      terms: terms.map(({ value }) => value),
      compounds: compounds.map(({ value }) => value),
    };
  }
}

export function allTerms({ terms, compounds }: Field): string[] {
  return [...terms, ...compounds];
}

function createIndex(bm25: typeof SECTION_BM25): MiniSearch {
  return new MiniSearch({
    fields: ['terms'],
    tokenize: (terms) => terms.split(' '),
    processTerm: (term) => term,
    searchOptions: { bm25 },
  });
}

function score(index: MiniSearch, term: string): Scores {
  const results = index.search(term);
  return new Map(results.map((result) => [result.id, result.score / results[0]!.score]));
}

function increment(counts: Map<string, number>, key: string): void {
  counts.set(key, (counts.get(key) ?? 0) + 1);
}
