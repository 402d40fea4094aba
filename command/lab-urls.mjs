// @ts-check
// Finds the site's URL for each link and image in a team's file.
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { extname, join, posix } from 'node:path';
import { findInside } from './lab-folder.mjs';

/** @typedef {import('../labs/host/protocol/page-links.ts').Reference} Reference */
/** @typedef {import('./own-parts.mjs').Place & {pages: string[]}} Site  with its pages' paths */

const BITMAP = /^\.(?:avif|gif|jpe?g|png|webp)$/;
const INLINE_BITMAP = /^data:image\/(?:avif|gif|jpeg|png|webp)[;,]/;
const QUOTED_LENGTH_MAX = 100;

/**
 * @param {import('./lab-folder.mjs').FolderLab} lab
 * @param {import('./lab-folder.mjs').LabFolder} all
 * @param {Site} site @param {import('./reader.mjs').Reader} reader
 * @param {import('./lab-folder.mjs').Warn} warn
 * @returns {{urls: Record<string, string>, images: Map<string, Buffer>, mistakes: string[]}}
 *   `images` are the files that the site needs, by path. A path's wrong link is a mistake.
 */
export function resolveUrls({ document, path }, { folder, labs }, site, reader, warn) {
  const { base } = site;
  const { isAbsoluteUrl } = reader;
  const pages = [...site.pages, ...labs.map(({ id }) => encodeURI(`/${id}/`))];
  /** @type {Map<string, Buffer>} */
  const images = new Map();

  /** @param {string} target @returns {string | undefined} */
  const publishImage = (target) => {
    const file = findInside(folder, target);
    const extension = extname(file ?? '').toLowerCase();
    if (file === undefined || !(extension === '.svg' || BITMAP.test(extension))) return undefined;
    const bytes = readFileSync(file);
    // At a URL of its own, an SVG could run scripts on the site's origin.
    if (extension === '.svg') return `data:image/svg+xml;base64,${bytes.toString('base64')}`;
    const hash = createHash('sha256').update(bytes).digest('hex').slice(0, 16);
    // No lab's name starts with an underscore.
    const published = `labs/_images/${hash}${extension}`;
    images.set(published, bytes);
    return base + published;
  };

  /** @param {Reference} reference @returns {string | undefined} */
  const publish = ({ kind, url }) => {
    if (isAbsoluteUrl(url)) return INLINE_BITMAP.test(url) ? url : undefined;
    const written = decode(url.replace(/[?#].*/s, ''));
    const target = posix.join(written.startsWith('/') ? '.' : posix.dirname(path), written);
    const linked = kind === 'link' ? labs.find((lab) => isLinkTo(target, lab.path)) : undefined;
    if (linked) return `${base}${encodeURI(linked.id)}/${/#.*/s.exec(url)?.[0] ?? ''}`;
    const page = kind === 'link' ? reader.findSiteUrl(url, pages) : undefined;
    return page === undefined ? publishImage(target) : base + page.slice(1);
  };

  /** @type {string[]} */
  const mistakes = [];
  const items = reader.listPathEntries(document).map(({ link }) => link);
  const files = labs
    .filter((lab) => lab.path !== path)
    .map((lab) => posix.relative(posix.dirname(path), lab.path));
  const references = reader.listReferences([...document.body, ...document.debrief]);
  const entries = references.flatMap((reference) => {
    const { kind, url } = reference;
    if (kind === 'link' && (isAbsoluteUrl(url) || /^(?:#|$)/.test(url))) return [];
    const published = publish(reference);
    if (published !== undefined) return [[url, published]];
    const place = `${join(folder, path)}:${reader.findLine(document, url)}`;
    if (items.includes(reference)) {
      mistakes.push(`${place}: ${reader.explainWrongLink(url, [...files, ...pages])}`);
    } else {
      warn(`${place}: warning: ${explain(reference, folder, isAbsoluteUrl(url))}`);
    }
    return [];
  });
  return { urls: Object.fromEntries(entries), images, mistakes };
}

/**
 * Wikis and site generators leave out the extension, or link to a folder for its README.
 * @param {string} target @param {string} path @returns {boolean}
 */
function isLinkTo(target, path) {
  const stem = path.slice(0, -posix.extname(path).length);
  const spellings = [path, stem, stem.replace(/\/(?:readme|index)$/i, '')];
  return spellings.some((one) => one.normalize() === target.replace(/\/$/, '').normalize());
}

/**
 * @param {Reference} reference @param {string} folder @param {boolean} isRemote
 * @returns {string}
 */
function explain({ kind, url }, folder, isRemote) {
  const quoted = JSON.stringify(url.slice(0, QUOTED_LENGTH_MAX));
  if (kind === 'link')
    return `${quoted} isn't a page of the course, or a lab or an image in ${folder}, so it isn't linked.`;
  if (isRemote) {
    return `The image ${quoted} isn't shown, because it isn't a local file. Save it in ${folder}.`;
  }
  const types = 'PNG, JPEG, GIF, WebP, AVIF or SVG';
  return `The image ${quoted} isn't shown, because there is no such ${types} file in ${folder}.`;
}

/** @param {string} path @returns {string} */
function decode(path) {
  try {
    return decodeURIComponent(path);
  } catch {
    // The name has a literal percent sign.
    return path;
  }
}
