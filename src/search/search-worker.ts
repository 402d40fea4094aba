/* Downloads and indexes the site's text, which would block a page, then answers its queries. */
import { Corpus } from './corpus.ts';
import type { SearchDocument } from './documents.ts';
import { search, suggest, type Answer } from './search.ts';

export interface SearchRequest {
  readonly indexUrl: string;
  readonly query: string;
}

export interface SearchReply {
  readonly query: string;
  /** Undefined if the index couldn't be loaded. */
  readonly answer: Answer | undefined;
}

let loading: Promise<SearchDocument[]> | undefined;
let corpus: Corpus | undefined;

async function load(url: string): Promise<SearchDocument[]> {
  const response = await fetch(url);
  if (!response.ok) throw new Error(`${url}: ${response.status}`);
  return (await response.json()) as SearchDocument[];
}

addEventListener('message', async ({ data: { indexUrl, query } }: MessageEvent<SearchRequest>) => {
  const reply = (answer?: Answer): void => postMessage({ query, answer } satisfies SearchReply);
  try {
    const documents = await (loading ??= load(indexUrl));
    // The dialog opens without a query, so the index is built while the reader types.
    if (query === '') reply(suggest(query, documents));
    corpus ??= new Corpus(documents);
  } catch {
    return reply();
  }
  if (query !== '') reply(search(query, corpus));
});
