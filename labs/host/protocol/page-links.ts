/* The links in a Markdown file: which are a path's items, and which page of the site each means. */
import type { LabDocument, TextNode } from './lab-file.ts';

export type Reference = Extract<TextNode, { url: string }>;
type Element = Extract<TextNode, { kind: 'element' }>;

/** The links below such a heading are there to look things up. */
const ASIDE_ANCHOR =
  /^(?:see-also|references?|further-reading|related(?:-\w+)?|(?:useful-)?links|contacts|optional)$/;

/** An item of a list, and the first link in it. */
export interface PathEntry {
  readonly item: Element;
  readonly link: Reference;
}

/** The page of the site that opens a file from its link. */
export function routeOf({ isLab }: Pick<LabDocument, 'isLab'>): 'lab' | 'page' {
  return isLab ? 'lab' : 'page';
}

export function listReferences(nodes: readonly TextNode[]): Reference[] {
  return nodes.flatMap((node) => {
    if (typeof node === 'string') return [];
    const inner = 'children' in node ? listReferences(node.children) : [];
    return 'url' in node ? [node, ...inner] : inner;
  });
}

/** A page of text is a path if it has a list in which at least half of the items have a link. */
export function listPathEntries({ body, isLab }: Pick<LabDocument, 'body' | 'isLab'>): PathEntry[] {
  return isLab ? [] : findEntries(body);
}

export function isAsideTitle(title: string): boolean {
  return ASIDE_ANCHOR.test(title.toLowerCase().match(/\w+/g)?.join('-') ?? '');
}

export function withoutAsides(nodes: readonly TextNode[]): TextNode[] {
  let isAside = false;
  return nodes.filter((node) => {
    if (typeof node === 'object' && node.kind === 'element' && /^h\d$/.test(node.tag)) {
      isAside = isAsideTitle(node.anchor ?? '');
    }
    return !isAside;
  });
}

function findEntries(nodes: readonly TextNode[]): PathEntry[] {
  return withoutAsides(nodes).flatMap((node) => {
    if (typeof node === 'object' && node.kind === 'fold') return findEntries(node.children);
    if (!isList(node)) return [];

    const items = node.children as readonly Element[];
    const links = items.map(findOwnLink);
    const isPath = links.filter(Boolean).length * 2 >= items.length;
    return items.flatMap((item, at) => {
      const link = links[at];
      // An item without a link may be the heading of a list below it.
      return isPath && link ? [{ item, link }] : findEntries(item.children);
    });
  });
}

function isList(node: TextNode): node is Element {
  return typeof node === 'object' && node.kind === 'element' && ['ol', 'ul'].includes(node.tag);
}

function findOwnLink({ children }: Element): Reference | undefined {
  return listReferences(children.filter((child) => !isList(child))).find(isItemLink);
}

/** A table of contents and a list of contacts have nothing to finish. */
export function isItemLink({ kind, url }: Reference): boolean {
  return kind === 'link' && !/^(?:#|mailto:|$)/i.test(url);
}

/** The text of an item or its link, without any list below it. */
export function textOfItem(node: TextNode, omitted?: TextNode): string {
  if (typeof node === 'string') return node;
  if (node === omitted || !('children' in node)) return '';
  return node.children.map((child) => (isList(child) ? '' : textOfItem(child, omitted))).join('');
}

export function isAbsoluteUrl(url: string): boolean {
  return /^(?:[a-z][a-z\d+.-]*:|\/\/)/i.test(url);
}

/** `/start/` for `/start#summary`. Undefined unless the URL starts at the site's root. */
export function toSitePath(url: string): string | undefined {
  if (!/^\/(?![/\\])/.test(url)) return undefined;
  return url.replace(/[?#].*/s, '').replace(/(?:\/index\.html|\/)?$/, '/');
}

/**
 * The URL, without the base path, of the page that a link means.
 *
 * @param pages The paths of the site's pages.
 * @param home The site's own URL, since people copy links from the address bar.
 */
export function findSiteUrl(
  url: string,
  pages: readonly string[],
  home?: string,
): string | undefined {
  const own = withoutHome(url, home);
  const path = toSitePath(own);
  if (path === undefined) return undefined;

  const page = pages.find((known) => known === path || decodeURI(known) === path);
  return page && page + (/[?#].*/s.exec(own)?.[0] ?? '');
}

/** @param home Ends in `/`. */
function withoutHome(url: string, home: string | undefined): string {
  return home !== undefined && url.startsWith(home) ? url.slice(home.length - 1) : url;
}
