/* The course's sections with the pages that exist, including the team's own. */
import { getCollection } from 'astro:content';
import type { CollectionEntry } from 'astro:content';
import { chapters as ownLabel } from 'virtual:own-settings';
import { inOrder, isOwn, parts, withOwn } from './chapters.ts';

type Page = CollectionEntry<'docs'>;

export interface WrittenPart {
  readonly label: string;
  readonly pages: readonly Page[];
}

/** Returns the sections in sidebar order, without empty ones. */
export async function readParts(): Promise<WrittenPart[]> {
  const written = await getCollection('docs', ({ data }) => !data.draft);
  const pages = new Map(written.map((page) => [page.id, page]));
  const course = parts.map((part) => ({
    label: part.label,
    pages: part.pages.flatMap((slug) => pages.get(slug) ?? []),
  }));
  const listed = written.filter(({ id, data }) => isOwn(id) && !data.sidebar.hidden);
  const own = inOrder(listed, ({ data }) => data.sidebar.order);
  return withOwn(course, { label: ownLabel, pages: own }).filter((part) => part.pages.length > 0);
}
