/* The format of the file that the build writes for search. */

export const INDEX_FILE = 'search.json';

/**
 * Each kind of page, which ranking tells apart, with the label beside its results. Readers need
 * fewer names, so kinds share labels. `Team` is replaced with the heading of the team's section.
 */
export const KIND_LABELS = {
  About: 'About',
  Answer: 'Quick answer',
  Chapter: 'Chapter',
  Glossary: 'Reference',
  Incident: 'Practice',
  Introduction: 'Overview',
  Overview: 'Overview',
  Path: 'Overview',
  Practice: 'Practice',
  Reference: 'Reference',
  Rehearsal: 'Practice',
  Runbook: 'Runbook',
  Team: 'Team',
  Tool: 'Tool',
  Troubleshooting: 'Troubleshooting',
} as const;

export type Kind = keyof typeof KIND_LABELS;

export interface Section {
  /** Empty for the text before the first heading, and if the heading can't be linked to. */
  readonly anchor: string;
  readonly heading: string;
  /** One line for each paragraph, table cell or line of code. */
  readonly text: string;
}

/** A page, or an entry that stands alone on its page, such as a glossary term. */
export interface SearchDocument {
  /** Without the base path. An entry's has a fragment. */
  readonly url: string;
  readonly kind: Kind;
  readonly title: string;
  readonly description: string;
  /** Other names for its subject. */
  readonly keywords: readonly string[];
  /** What other pages call it when they link to it. */
  readonly linkTexts?: readonly string[];
  readonly sections: readonly Section[];
  /** Set for a chapter that has an article. Its `url` is the lab's, and its text the article's. */
  readonly articleUrl?: string;
}
