/* Lists the pages of content/ and the incidents, for site-pages.ts. */
import { getCollection } from 'astro:content';
import { listIncidents } from '../../curriculum/incidents/catalogue.ts';
import { currentSlugOf, mergedPages } from '../../curriculum/merged-pages.ts';
import { oncePerBuild } from '../../curriculum/once-per-build.ts';
import { outlineLabs } from '../chapter-labs.ts';
import type { SitePage, SitePages } from './site-pages.ts';

export const listCoursePages = oncePerBuild(readPages);

async function readPages(): Promise<SitePages> {
  const pages: Record<string, SitePage> = {};
  for (const page of await getCollection('docs', ({ id }) => id !== '404')) {
    const { answerMinutes, minutes = answerMinutes, title } = page.data;
    const labs = await outlineLabs(page);
    const path = page.id === 'index' ? '/' : encodeURI(`/${page.id}/`);
    pages[path] = { title, minutes, ...(labs.length > 0 && { labs }) };
  }
  for (const slug of Object.keys(mergedPages)) {
    pages[`/${slug}/`] = pages[`/${currentSlugOf(slug)}/`]!;
  }
  for (const { difficulty, id, title } of listIncidents()) {
    pages[`/incidents/${id}/`] = { title, incident: id, isIncident: true, difficulty };
  }
  return pages;
}
