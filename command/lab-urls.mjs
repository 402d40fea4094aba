// @ts-check
// Finds the site's URL for each relative link and image in a team's lab.
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { extname, join, posix } from 'node:path';
import { findInside } from './lab-folder.mjs';

/** @typedef {import('../labs/host/protocol/lab-file.ts').TextNode} TextNode */
/** @typedef {Extract<TextNode, {url: string}>} Reference */

const BITMAP = /^\.(?:avif|gif|jpe?g|png|webp)$/;
const INLINE_BITMAP = /^data:image\/(?:avif|gif|jpeg|png|webp)[;,]/;
const ABSOLUTE_URL = /^(?:[a-z][a-z\d+.-]*:|\/\/)/i;
const QUOTED_LENGTH_MAX = 100;

/**
 * @param {import('./lab-folder.mjs').FolderLab} lab
 * @param {import('./lab-folder.mjs').LabFolder} all
 * @param {string} base @param {import('./lab-folder.mjs').Warn} warn
 * @returns {{urls: Record<string, string>, images: Map<string, Buffer>}} `images` are the files
 *   that the site needs, by path
 */
export function resolveUrls({ document, path }, { folder, labs }, base, warn) {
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
    if (ABSOLUTE_URL.test(url)) return INLINE_BITMAP.test(url) ? url : undefined;
    const written = decode(url.replace(/[?#].*/s, ''));
    const target = posix.join(written.startsWith('/') ? '.' : posix.dirname(path), written);
    const linked = kind === 'link' ? labs.find((lab) => isLinkTo(target, lab.path)) : undefined;
    if (linked === undefined) return publishImage(target);
    return `${base}${encodeURI(linked.id)}/${/#.*/s.exec(url)?.[0] ?? ''}`;
  };

  const references = listReferences([...document.body, ...document.debrief]);
  const entries = references.flatMap((reference) => {
    const { kind, url } = reference;
    if (kind === 'link' && (ABSOLUTE_URL.test(url) || /^(?:#|$)/.test(url))) return [];
    const published = publish(reference);
    if (published !== undefined) return [[url, published]];
    const lines = document.file.visibleText.split('\n');
    const line = lines.findIndex((text) => text.includes(url)) + 1 || 1;
    warn(`${join(folder, path)}:${line}: warning: ${explain(reference, folder)}`);
    return [];
  });
  return { urls: Object.fromEntries(entries), images };
}

/** @param {readonly TextNode[]} nodes @returns {Reference[]} */
function listReferences(nodes) {
  return nodes.flatMap((node) => {
    if (typeof node === 'string') return [];
    const inner = 'children' in node ? listReferences(node.children) : [];
    return 'url' in node ? [node, ...inner] : inner;
  });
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

/** @param {Reference} reference @param {string} folder @returns {string} */
function explain({ kind, url }, folder) {
  const quoted = JSON.stringify(url.slice(0, QUOTED_LENGTH_MAX));
  if (kind === 'link') return `${quoted} isn't a lab or an image in ${folder}, so it isn't linked.`;
  if (ABSOLUTE_URL.test(url)) {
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
