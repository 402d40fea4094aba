import type { HTMLElement } from 'node-html-parser';
import { editHtml, type HtmlEditor } from '../../ui/edit-html.ts';

const ID_ATTRIBUTES = ['id', 'for', 'aria-labelledby', 'aria-describedby'];

/**
 * Converts a page's HTML into a chapter of the single print document. It removes interactive
 * elements, expands every answer, and points links to included pages at the document itself.
 * A key figure keeps only its wide layout, which saves megabytes.
 *
 * Ids are prefixed with the slug to keep them unique. Headings lose theirs, because a heading's
 * permalink belongs to the original page.
 */
export function toPrintHtml(html: string, slug: string, slugs: readonly string[]): string {
  return editHtml(html, (page) => {
    page.remove('script, template, svg.q-diagram.is-narrow, a.sl-anchor-link');
    for (const element of page.root.getElementsByTagName('*')) {
      prefixIds(page, element, slug, slugs);
      makeStatic(page, element, slug);
    }
  });
}

function prefixIds(
  page: HtmlEditor,
  element: HTMLElement,
  slug: string,
  slugs: readonly string[],
): void {
  for (const [name, raw] of Object.entries(element.rawAttributes)) {
    if (!raw) continue;
    const value = (): string => element.getAttribute(name)!;
    if (ID_ATTRIBUTES.includes(name)) page.setAttribute(element, name, `${slug}-${value()}`);
    else if (name === 'href') page.setAttribute(element, name, rewriteLink(value(), slug, slugs));
    else if (raw.startsWith('url(#'))
      page.setAttribute(element, name, value().replace('#', `#${slug}-`));
  }
}

function makeStatic(page: HtmlEditor, element: HTMLElement, slug: string): void {
  const { classList, id, rawAttributes: attributes, rawTagName: tag } = element;
  if (attributes['role'] === 'status') page.setAttribute(element, 'role', false);
  if (attributes['aria-live'] === 'polite') page.setAttribute(element, 'aria-live', false);

  if (/^h[2-5]$/.test(tag)) {
    page.rename(element, `h${Number(tag[1]) + 1}`);
    if (Object.keys(attributes).join() !== 'id') return;
    page.setAttribute(element, 'id', false);
    page.insertBefore(element, `<span id="${slug}-${id}"></span>`);
  } else if (/^q-(?:choice|quiz|run)$/.test(tag)) page.rename(element, 'div');
  else if (tag === 'details') page.setAttribute(element, 'open', true);
  else if (tag === 'p' && classList.contains('print:hidden')) page.replace(element, '');
  else if (tag === 'a' && attributes['href']?.startsWith('#diagram:')) page.unwrap(element);
  else if (tag === 'svg' && classList.contains('is-wide'))
    page.setAttribute(element, 'class', 'q-diagram');
  else if (attributes['type'] === 'radio')
    page.replace(element, '<span aria-hidden="true">○</span>');
}

/** Rewrites a link as an anchor in the print document, if its target is included. */
function rewriteLink(href: string, slug: string, slugs: readonly string[]): string {
  if (href.startsWith('#')) return `#${slug}-${href.slice(1)}`;
  // Any prefix may be the site's base path, except that /reference/kubelet/ isn't /kubelet/, and a
  // runbook that ends in /upgrade/ or /stacked/ isn't that chapter.
  const reference = '/reference(?:/kubeadm-runbooks|/runbooks/[^/]+)?';
  const isLinkTo = (one: string) =>
    new RegExp(`^(?:/[^:]*)?(?<!${reference})/${one}/(?:#|$)`).test(href);
  const page = slugs.find(isLinkTo);
  if (page === undefined) return href;
  const [, id] = href.split('#');
  // A step link goes to the top of its chapter, because not every page has anchors for its steps.
  return id === undefined || id.startsWith('step-') ? `#${page}` : `#${page}-${id}`;
}
