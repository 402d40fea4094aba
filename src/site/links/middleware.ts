/*
 * Applies link-rules.ts and mark-verbatim.ts to every page as it's rendered, so that they hold in
 * the text, in a diagram or in any component, and no author has to remember them.
 */
import type { MiddlewareHandler } from 'astro';
import { getCollection } from 'astro:content';
import { readArticleChapters } from '../../chapter/article/chapters.ts';
import { linkTo } from '../../link-to.ts';
import { HtmlEditor } from '../../ui/edit-html.ts';
import { markVerbatim } from '../mark-verbatim.ts';
import { isForReading, keepReading, markExternalLinks, type LabPages } from './link-rules.ts';

export const markPage: MiddlewareHandler = async ({ url }, next) => {
  const response = await next();
  if (!response.headers.get('content-type')?.startsWith('text/html')) return response;
  const page = new HtmlEditor(await response.text());
  // Starlight repeats this icon beside every heading. heading-links.css draws it instead.
  page.remove('span.sl-anchor-icon > svg');
  markExternalLinks(page);
  markVerbatim(page);
  const slug = url.pathname.slice(linkTo('/').length).replace(/\/$/, '');
  if (isForReading(slug)) keepReading(page, await readLabs());
  return new Response(page.toString(), response);
};

async function readLabs(): Promise<LabPages> {
  const pages = await getCollection('docs', ({ data }) => data.lab !== undefined);
  return {
    all: pages.map(({ id }) => id),
    withArticle: (await readArticleChapters()).map(({ id }) => id),
  };
}
