import { h, type ComponentChild } from 'preact';
import { nameAttributes, type NameFinder, type Vocabulary } from './find-names.ts';

const json = globalThis.document
  ?.querySelector?.('[data-vocabulary]')
  ?.getAttribute('data-vocabulary');

/** What NamedText.astro found for this page. A Markdown lab sets its own, once its file is read. */
export const pageNames = { vocabulary: json ? (JSON.parse(json) as Vocabulary) : undefined };

/** These aren't components, because a finder has to see each piece of text once, in order. */
export function showProse(prose: string, finder: NameFinder): ComponentChild[] {
  return finder
    .split(prose)
    .map((part) => (typeof part === 'string' ? part : showName(part.text, part.subject)));
}

export function showName(text: ComponentChild, subject: string | undefined): ComponentChild {
  return subject === undefined ? text : h('span', nameAttributes(subject), text);
}
