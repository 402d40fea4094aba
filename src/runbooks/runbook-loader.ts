/* Renders the runbooks with the site's own Markdown plugins, as the collection `runbooks`. */
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Loader, LoaderContext } from 'astro/loaders';
import { HtmlEditor } from '../ui/edit-html.ts';
import { insertFields } from './page/format-field.ts';
import { formatSections, readRunbooks, RUNBOOK_FOLDER, type Runbook } from './runbooks.ts';

type Rendered = Awaited<ReturnType<LoaderContext['renderMarkdown']>>;

export const runbookLoader: Loader = {
  name: 'quorate:runbooks',
  async load(context) {
    await storeRunbooks(context);
    context.watcher?.on('change', (path) => {
      if (!path.startsWith(resolve(RUNBOOK_FOLDER))) return;
      storeRunbooks(context).catch((error: Error) => context.logger.error(error.message));
    });
  },
};

async function storeRunbooks(context: LoaderContext): Promise<void> {
  const { generateDigest, renderMarkdown, store } = context;
  const runbooks = readRunbooks();
  for (const id of store.keys()) if (!runbooks.some(({ slug }) => slug === id)) store.delete(id);
  for (const runbook of runbooks) {
    const body = insertFields(formatSections(runbook.sections));
    const digest = generateDigest(JSON.stringify([body, runbook.sections]));
    if (store.get(runbook.slug)?.digest === digest) continue;
    const rendered = await renderMarkdown(body, { fileURL: pathToFileURL(runbook.file) });
    store.set({ id: runbook.slug, data: {}, digest, rendered: withAnchors(rendered, runbook) });
  }
}

/** Markdown makes a heading's id from its text, which includes the step's number. */
function withAnchors({ html, metadata }: Rendered, { sections }: Runbook): Rendered {
  const headings = metadata?.headings ?? [];
  const anchors = new Map(headings.map(({ slug }, at) => [slug, sections[at]!.anchor]));
  const rename = (slug: string): string => anchors.get(slug) ?? slug;
  const page = new HtmlEditor(html);
  for (const link of page.select('a[href^="#"]')) {
    page.setAttribute(link, 'href', `#${rename(link.getAttribute('href')!.slice(1))}`);
  }
  for (const heading of page.select(':is(h2, h3, h4, h5, h6)[id]')) {
    const anchor = rename(heading.id);
    page.setAttribute(heading, 'id', anchor);
    for (const id of sections.find((one) => one.anchor === anchor)?.formerAnchors ?? []) {
      page.insertBefore(
        heading.closest('.sl-heading-wrapper') ?? heading,
        `<span id="${id}"></span>`,
      );
    }
  }
  return {
    html: page.toString(),
    metadata: {
      ...metadata,
      headings: headings.map((one) => ({ ...one, slug: rename(one.slug) })),
    },
  };
}
