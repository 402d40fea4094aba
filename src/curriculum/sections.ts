/* The course's sections with the pages that exist, including the team's own. */
import { getCollection } from 'astro:content';
import type { CollectionEntry } from 'astro:content';
import { chapters as teamLabel } from 'virtual:own-settings';
import { isFromTeam } from './chapters.ts';
import { parts } from './parts.ts';
import { sortPages, withTeamSection } from './sidebar.ts';

type Page = CollectionEntry<'docs'>;

export interface Section {
  readonly label: string;
  readonly pages: readonly Page[];
}

/** Returns the sections in sidebar order, without empty ones. */
export async function readSections(): Promise<Section[]> {
  const written = await getCollection('docs', ({ data }) => !data.draft);
  const pages = new Map(written.map((page) => [page.id, page]));
  const course = parts.map((part) => ({
    label: part.label,
    pages: part.pages.flatMap((slug) => pages.get(slug) ?? []),
  }));
  const listed = written.filter(({ id, data }) => isFromTeam(id) && !data.sidebar.hidden);
  const teamPages = sortPages(listed, ({ data }) => data.sidebar.order);
  return withTeamSection(course, { label: teamLabel, pages: teamPages }).filter(
    (part) => part.pages.length > 0,
  );
}
