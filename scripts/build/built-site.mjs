// The built site as data: its pages with their ids, links and loaded files. The link check, the
// list of permanent addresses, the browser tests and the figures all read `dist` through this.
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { isCompressedCopy } from '../../command/compression.mjs';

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
  const tags = parseTags(html);
  const redirect = tags.find((tag) => tag.attributes['http-equiv'] === 'refresh');
  return {
    address,
    html,
    ids: new Set(tags.flatMap(({ attributes: a }) => [a.id, a.name]).filter(isText)),
    headings: headingsOf(html),
    links: tags
      .filter((tag) => tag.name === 'a')
      .map((tag) => tag.attributes.href)
      .filter(isText),
    loads: [...tags.flatMap(loadsOf), ...inlineStyles(html).flatMap(loadsOfStyle)],
    redirect: redirect?.attributes.content?.replace(/^.*url=/i, ''),
  };
}

/** The URLs that a stylesheet references. */
export function loadsOfStyle(css) {
  const plain = css.replace(/\/\*.*?\*\//gs, '');
  const found = plain.matchAll(/url\(\s*(['"]?)(.*?)\1\s*\)|@import\s+(['"])(.*?)\3/g);
  return [...found].map((hit) => hit[2] ?? hit[4] ?? '').filter((url) => !/^(data:|#)/.test(url));
}

function headingsOf(html) {
  const text = /<main\b.*<\/main>/s.exec(html)?.[0] ?? '';
  const headings = parseTags(text).filter((tag) => /^h[2-6]$/.test(tag.name));
  return headings.map((tag) => tag.attributes.id).filter(isText);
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

const fetchedLinks =
  /\b(stylesheet|icon|preload|modulepreload|prefetch|manifest|apple-touch-icon)\b/;

function loadsOf({ name, attributes: a }) {
  if (name === 'link') return fetchedLinks.test(a.rel ?? '') ? [a.href].filter(isText) : [];
  const sets = [a.srcset, a.imagesrcset].filter(isText).flatMap((set) => set.split(','));
  const inSets = sets.map((entry) => entry.trim().split(/\s+/)[0]);
  const islands = [a['component-url'], a['renderer-url'], a['before-hydration-url']];
  const own = name === 'use' ? a.href : undefined;
  const all = [a.src, a.poster, a.data, own, ...inSets, ...islands].filter(isText);
  return all.filter((url) => !/^(data:|blob:|#)/.test(url));
}

function inlineStyles(html) {
  return [...html.matchAll(/<style\b[^>]*>(.*?)<\/style>/gs)].map((hit) => hit[1] ?? '');
}

/**
 * Tags outside comments, scripts and styles. Astro escapes `<` in all text, so this suffices.
 * Every test process reads all pages, which takes about 60% longer with node-html-parser.
 */
function parseTags(html) {
  const text = html
    .replace(/<!--.*?-->/gs, '')
    .replace(/(<(script|style)\b[^>]*>).*?<\/\2>/gs, '$1');
  const tag =
    /<([a-zA-Z][\w-]*)((?:\s+[^\s=>"'/]+(?:\s*=\s*(?:"[^"]*"|'[^']*'|[^\s>]+))?)*)\s*\/?>/g;
  return [...text.matchAll(tag)].map(([, name = '', rest = '']) => ({
    name: name.toLowerCase(),
    attributes: parseAttributes(rest),
  }));
}

/** @returns {Record<string, string | undefined>} */
function parseAttributes(text) {
  const attribute = /([^\s=>"'/]+)(?:\s*=\s*(?:"([^"]*)"|'([^']*)'|([^\s>]+)))?/g;
  const pairs = [...text.matchAll(attribute)].map((hit) => {
    return [(hit[1] ?? '').toLowerCase(), unescape(hit[2] ?? hit[3] ?? hit[4] ?? '')];
  });
  return Object.fromEntries(pairs);
}

function unescape(text) {
  const named = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'" };
  return text.replace(/&(#x?[\da-f]+|\w+);/gi, (whole, code) => {
    if (code[0] !== '#') return named[code] ?? whole;
    const hex = code[1] === 'x';
    return String.fromCodePoint(Number.parseInt(code.slice(hex ? 2 : 1), hex ? 16 : 10));
  });
}

/** @returns {value is string} */
function isText(value) {
  return typeof value === 'string' && value !== '';
}
