// @ts-check
// `quorate link`: makes the link that carries a Markdown lab, page or path.
import { parseBase, parseOrigin } from './address.mjs';
import { findMdxLine } from './lab-folder.mjs';

/** Where `quorate serve` listens by default. */
export const localSite = 'http://127.0.0.1:4321/';

/**
 * @param {string} url  the course's home page, such as `https://learn.example/k8s`
 * @returns {string | undefined} the URL with a trailing slash, or undefined if it is invalid
 */
export function parseSiteUrl(url) {
  if (!URL.canParse(url)) return undefined;
  const { href, origin, pathname } = new URL(url);
  const base = parseBase(pathname);
  return base && parseOrigin(origin) && href === origin + pathname ? origin + base : undefined;
}

/**
 * @param {string} file @param {string} site  ends in `/`
 * @param {import('./reader.mjs').Reader} reader
 * @param {string[]} [sitePages]  the paths of the pages that a path may link to
 * @returns {Promise<string>}
 * @throws if the file has a mistake, or doesn't fit in a link
 */
export async function makeLink(
  file,
  site,
  { encodeLabFile, readLab, routeOf, URL_LENGTH_MAX },
  sitePages,
) {
  const lab = readLab(file, sitePages);
  if (typeof lab === 'string') throw new Error(lab);
  const unlinked = (lab.unlinked ?? []).map(({ line, message }) => `${file}:${line}: ${message}`);
  if (unlinked.length > 0) throw new Error(unlinked.join('\n'));
  const mdxLine = findMdxLine(file, lab);
  if (mdxLine > 0)
    console.warn(`${file}:${mdxLine}: warning: This is MDX, which a link shows as plain text.`);
  for (const { line, message } of lab.file.warnings)
    console.warn(`${file}:${line}: warning: ${message}`);
  const link = `${site}${routeOf(lab)}/#md=${await encodeLabFile(lab.source)}`;
  if (link.length <= URL_LENGTH_MAX) return link;
  const [length, limit] = [link.length, URL_LENGTH_MAX].map((n) => n.toLocaleString('en-US'));
  throw new Error(
    `${file}: The link would have ${length} characters, and chat and mail apps cut off links` +
      ` over ${limit}.\nSplit the file into smaller labs, or give it its own page with` +
      ' `quorate serve --labs DIR` or `quorate export SITE --labs DIR`.',
  );
}
