/*
 * Reads a page's questions while the site is built. The course's are data in the page's source. A
 * team's can be any JavaScript, so its page is rendered into the slot of the component that asks.
 */
import type { AstroGlobal } from 'astro';
import { render, type CollectionEntry, type RenderResult } from 'astro:content';
import { isFromTeam } from '../../curriculum/chapters.ts';
import { parseHtmlQuestions } from './from-html.ts';
import { parseSourceQuestions } from './from-source.ts';
import type { PageQuestion } from './page-question.ts';

type Page = CollectionEntry<'docs'>;

/** What to render into the slot that `readQuestions` gets: nothing for the course's pages. */
export async function loadTeamContent(page: Page): Promise<RenderResult['Content'] | undefined> {
  return isFromTeam(page.id) ? (await render(page)).Content : undefined;
}

export async function readQuestions(
  page: Page,
  slots: AstroGlobal['slots'],
): Promise<PageQuestion[]> {
  if (isFromTeam(page.id)) return parseHtmlQuestions((await slots.render('default')) ?? '');
  // `render` only loads the compiled page, which knows its headings' ids.
  const headingIds = (await render(page)).headings
    .filter(({ depth }) => depth === 2)
    .map(({ slug }) => slug);
  return parseSourceQuestions({
    file: page.filePath ?? page.id,
    body: page.body ?? '',
    headingIds,
  });
}
