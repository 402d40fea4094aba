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
 * @param {{includesCredentials?: boolean}} [options]
 * @returns {Promise<string>}
 * @throws if the file has a mistake or likely credentials, or doesn't fit in a link
 */
export async function makeLink(
  file,
  site,
  reader,
  sitePages,
  { includesCredentials = false } = {},
) {
  const { CHAT_LENGTH_MAX, encodeLabFile, readLab, routeOf, URL_LENGTH_MAX } = reader;
  const lab = readLab(file, sitePages);
  if (typeof lab === 'string') throw new Error(lab);
  // This comes before the other messages, which may quote a line.
  if (!includesCredentials) refuseCredentials(file, reader.locateCredentials(lab.source.text));
  const unlinked = (lab.unlinked ?? []).map(({ line, message }) => `${file}:${line}: ${message}`);
  if (unlinked.length > 0) throw new Error(unlinked.join('\n'));
  const mdxLine = findMdxLine(file, lab);
  if (mdxLine > 0)
    console.warn(`${file}:${mdxLine}: warning: This is MDX, which a link shows as plain text.`);
  for (const { line, message } of lab.file.warnings)
    console.warn(`${file}:${line}: warning: ${message}`);
  const link = `${site}${routeOf(lab)}/#md=${await encodeLabFile(lab.source)}`;
  const length = link.length.toLocaleString('en-US');
  if (link.length > URL_LENGTH_MAX) {
    const limit = URL_LENGTH_MAX.toLocaleString('en-US');
    throw new Error(
      `${file}: The link would have ${length} characters, and chat and mail apps cut off links` +
        ` over ${limit}.\nSplit the file into smaller labs, or give it its own page with` +
        ' `quorate serve --labs DIR` or `quorate export SITE --labs DIR`.',
    );
  }
  if (link.length > CHAT_LENGTH_MAX) {
    console.warn(
      `This link has ${length} characters, so a chat may split it. Send ${file} too, which opens at ${site}create/`,
    );
  }
  return link;
}

/**
 * Names each line without quoting it, since this output may end up in a CI log.
 * @param {string} file @param {readonly {line: number, kind: string}[]} credentials
 * @returns {void}
 */
function refuseCredentials(file, credentials) {
  if (credentials.length === 0) return;
  const lines = [
    ...credentials.map(({ kind, line }) => `${file}:${line}: This looks like ${kind}.`),
    'No link was made, because anyone who gets one can read the whole file. It may have other credentials too.',
    'Remove the credentials or, if they are only examples, add --include-credentials.',
  ];
  throw new Error(lines.join('\n'));
}
