// The built site as data: its pages with their ids, links and loaded files. The link check, the
// list of permanent addresses, the browser tests and the figures all read `dist` through this.
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { isCompressedCopy } from '../../command/compression.mjs';
import { parseHtml } from '../../src/ui/edit-html.ts';

/** Where it lies, with a slash at its end: a check may build it elsewhere. */
export const dist = process.env.QUORATE_DIST
  ? `${resolve(process.env.QUORATE_DIST)}/`
  : fileURLToPath(new URL('../../dist/', import.meta.url));

/**
 * @typedef {object} Page
 * @property {string} address   where the site serves it: `/quorum/`
 * @property {string} html
 * @property {Set<string>} ids  what a `#fragment` may name
 * @property {string[]} headings  the ids of the headings in its text, in order
 * @property {string[]} links   where its anchors lead
 * @property {string[]} loads   what a browser fetches to show it
 * @property {string | undefined} redirect  where it sends its readers, if it is only a signpost
 */

/** @type {Page[] | undefined} */
let pages;

/**
 * Every page of dist, as it was at the first call: parsing them takes a second or more.
 * Errors: a missing dist says which command makes it.
 * @returns {Page[]}
 */
export function readPages() {
  if (pages) return [...pages];
  const files = listFiles(dist).filter((file) => file.endsWith('.html'));
  if (files.length === 0) throw new Error('No pages found in dist/. Run `npm run build` first.');
  pages = files.map((file) => parsePage(urlOfFile(file), readFileSync(dist + file, 'utf8')));
  return [...pages];
}

/**
 * Paths below a folder, with `/` between their parts, sorted. Compressed copies are left out.
 * @param {string} folder  ends in `/`, as does `below`
 * @returns {string[]}
 */
export function listFiles(folder, below = '') {
  if (!existsSync(folder + below)) return [];
  const names = readdirSync(folder + below).sort();
  return names.flatMap((name) => {
    const path = below + name;
    if (isCompressedCopy(path)) return [];
    return statSync(folder + path).isDirectory() ? listFiles(folder, `${path}/`) : [path];
  });
}

/** `quorum/index.html` is served at `/quorum/`. */
export function urlOfFile(file) {
  return `/${file.replace(/(^|\/)index\.html$/, '$1')}`;
}

/** @returns {Page} */
export function parsePage(address, html) {
  const root = parseHtml(html);
  const elements = root.getElementsByTagName('*');
  const named = (tag) => elements.filter(({ rawTagName }) => rawTagName === tag);
  const redirect = named('meta').find(({ attrs }) => attrs['http-equiv'] === 'refresh');
  const headings = root.querySelector('main')?.querySelectorAll(':is(h2, h3, h4, h5, h6)') ?? [];
  const styles = named('style').flatMap(({ rawText }) => loadsOfStyle(rawText));
  return {
    address,
    html,
    ids: new Set(
      [...elements.map(({ id }) => id), ...named('a').map(({ attrs }) => attrs.name)].filter(
        isText,
      ),
    ),
    headings: headings.map(({ id }) => id).filter(isText),
    links: named('a')
      .map(({ attrs }) => attrs.href)
      .filter(isText),
    loads: [...elements.flatMap(loadsOf), ...styles],
    redirect: redirect?.attrs.content?.replace(/^.*url=/i, ''),
  };
}

/** The URLs that a stylesheet references. */
export function loadsOfStyle(css) {
  const plain = css.replace(/\/\*.*?\*\//gs, '');
  const found = plain.matchAll(/url\(\s*(['"]?)(.*?)\1\s*\)|@import\s+(['"])(.*?)\3/g);
  return [...found].map((hit) => hit[2] ?? hit[4] ?? '').filter((url) => !/^(data:|#)/.test(url));
}

/** Relative modules that a built module loads before it runs. */
export function importsOf(code) {
  const statement = /\b(?:import|from)\s*(["'])(\.{1,2}\/[^"']+)\1/g;
  return [...code.matchAll(statement)].map((hit) => hit[2] ?? '');
}

/** Those, and the ones that it loads only when it wants them. */
export function allImportsOf(code) {
  const expression = /\bimport\(\s*(["'`])(\.{1,2}\/[^"'`]+)\1/g;
  return [...importsOf(code), ...[...code.matchAll(expression)].map((hit) => hit[2] ?? '')];
}

const loadingTags =
  /^(?:link|script|img|source|track|video|audio|iframe|embed|object|input|use|astro-island)$/;
const fetchedLinks =
  /\b(stylesheet|icon|preload|modulepreload|prefetch|manifest|apple-touch-icon)\b/;

function loadsOf(element) {
  const name = element.rawTagName;
  // Decoding the attributes of every shape in a diagram would double the time.
  if (!loadingTags.test(name)) return [];
  const a = element.attrs;
  if (name === 'link') return fetchedLinks.test(a.rel ?? '') ? [a.href].filter(isText) : [];
  const sets = [a.srcset, a.imagesrcset].filter(isText).flatMap((set) => set.split(','));
  const inSets = sets.map((entry) => entry.trim().split(/\s+/)[0]);
  const islands = [a['component-url'], a['renderer-url'], a['before-hydration-url']];
  const own = name === 'use' ? a.href : undefined;
  const all = [a.src, a.poster, a.data, own, ...inSets, ...islands].filter(isText);
  return all.filter((url) => !/^(data:|blob:|#)/.test(url));
}

/** @returns {value is string} */
function isText(value) {
  return typeof value === 'string' && value !== '';
}
