/**
 * Converts a page's HTML into a chapter of the single print document. It removes interactive
 * elements, expands every answer, and points links to included pages at the document itself.
 * A key figure keeps only its wide layout, which saves megabytes.
 *
 * Ids are prefixed with the slug to keep them unique. Headings lose theirs, because a heading's
 * permalink belongs to the original page. Only markup that Astro generates is supported.
 */
export function toPrintHtml(html: string, slug: string, slugs: readonly string[]): string {
  return html
    .replace(/<(script|template)\b.*?<\/\1>/gs, '')
    .replace(/<svg\b[^>]*"q-diagram is-narrow".*?<\/svg>/gs, '')
    .replaceAll('"q-diagram is-wide"', '"q-diagram"')
    .replace(/<a class="sl-anchor-link".*?<\/a>/gs, '')
    .replace(/<a href="#diagram:[^>]*>(.*?)<\/a>/gs, '$1')
    .replace(/<p\b[^>]*\bprint:hidden\b.*?<\/p>/gs, '')
    .replace(/<h([2-5]) id="([^"]+)">/g, '<span id="$2"></span><h$1>')
    .replace(/<(\/?)h([2-5])\b/g, (_, end: string, level: string) => `<${end}h${Number(level) + 1}`)
    .replace(/<input type="radio"[^>]*>/g, '<span aria-hidden="true">○</span>')
    .replace(/<details\b(?![^>]* open\b)/g, '<details open')
    .replace(/<(\/?)q-(choice|quiz|run)\b/g, '<$1div')
    .replace(/ (?:role="status"|aria-live="polite")/g, '')
    .replace(/ (id|for|aria-labelledby|aria-describedby)="([^"]+)"/g, ` $1="${slug}-$2"`)
    .replaceAll('="url(#', `="url(#${slug}-`)
    .replace(/ href="([^"]*)"/g, (_, href: string) => ` href="${rewriteLink(href, slug, slugs)}"`);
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
