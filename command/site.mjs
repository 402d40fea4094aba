// The site as it lies in the package, with an address and settings put where they belong. So nobody
// has to build anything to serve the course from their own address, under their own name.
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { extname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { packedBase, packedSite } from './address.mjs';
import { compress, encodings, hasCompressedCopies, isCompressedCopy } from './compression.mjs';
import { addLabs } from './lab-pages.mjs';
import { describeToNginx } from './nginx.mjs';
import { listForOffline } from './offline.mjs';
import { fillName, fillParts, ownFiles } from './own-parts.mjs';

/** What scripts/release/pack.mjs makes: see there. */
export const packed = fileURLToPath(new URL('../packed/', import.meta.url));

/** @param {string} [folder] @returns {string[]} the URL paths of the site's pages */
export function listSitePages(folder = `${packed}site/`) {
  return Object.keys(JSON.parse(readFileSync(`${folder}pages.json`, 'utf8')));
}

/** What has a place for settings. */
const fillers = new Map([
  ['.html', fillParts],
  ['.txt', fillName],
]);

/**
 * The site's files.
 * @param {import('./settings.mjs').Settings} settings
 * @param {import('./own-parts.mjs').Place} place
 * @param {string} [folder]  ends in `/`
 * @param {import('./lab-pages.mjs').TeamLabs} [labs]
 * @returns {Map<string, () => Buffer>} from path to what reads it
 */
export function openSite(settings, place, folder = `${packed}site/`, labs = undefined) {
  if (!existsSync(folder)) {
    throw new Error('No packed site found. In a clone, run `npm pack` first, or use `npm start`.');
  }
  const stored = new Map(
    listFiles(folder).map((path) => [path, () => readFileSync(folder + path)]),
  );
  const files = new Map();
  for (const [path, read] of labs ? addLabs(stored, labs, place.site) : stored) {
    if (isCompressedCopy(path)) continue;
    // Search engines take whole addresses only: without an origin there is nothing to tell them.
    if (place.site === undefined && /^sitemap.*\.xml$/.test(path)) continue;
    // The content policy, the offline list and the compressed copies all read a file again.
    let placed;
    files.set(path, () => (placed ??= placeFile(fillFile(path, read(), settings, place), place)));
  }
  files.set('nginx.conf', () => Buffer.from(describeToNginx(files, place, settings)));
  // Without this file, Jekyll drops _astro/ when GitHub Pages publishes from a branch.
  files.set('.nojekyll', () => Buffer.alloc(0));
  for (const [path, text] of ownFiles(settings)) files.set(path, () => Buffer.from(text));
  files.set('offline.json', () => Buffer.from(listForOffline(files)));
  addCompressedCopies(files, stored);
  return files;
}

/**
 * @param {string} path @param {Buffer} bytes
 * @param {import('./settings.mjs').Settings} settings
 * @param {import('./own-parts.mjs').Place} place
 */
function fillFile(path, bytes, settings, place) {
  const fill = fillers.get(extname(path));
  return fill ? Buffer.from(fill(bytes.toString(), settings, place)) : bytes;
}

/**
 * The package's copy of a file is used only if the file is served unchanged.
 * @param {Map<string, () => Buffer>} files @param {Map<string, () => Buffer>} stored
 */
function addCompressedCopies(files, stored) {
  for (const [path, read] of [...files].filter(([name]) => hasCompressedCopies(name))) {
    for (const { name, suffix } of encodings) {
      files.set(path + suffix, () => {
        const bytes = read();
        const copy = stored.get(path + suffix);
        return copy && stored.get(path)?.().equals(bytes) ? copy() : compress(bytes, name);
      });
    }
  }
}

/** Links of a page's head that only say where it stands. */
const whereabouts = new RegExp(
  `<(?:link rel="canonical" href|meta property="og:url" content)="${packedSite}[^"]*"/?>` +
    '|<link rel="sitemap"[^>]*>',
  'g',
);

/**
 * A packed file for its true address.
 * @param {Buffer} bytes
 * @param {import('./own-parts.mjs').Place} place
 */
export function placeFile(bytes, { base, site }) {
  const marks = [packedBase, packedSite, 'rel="sitemap"'];
  if (!marks.some((mark) => bytes.includes(mark))) return bytes;
  // In this encoding every byte is a character: whatever else a file holds, it stays.
  let text = bytes.toString('latin1');
  if (site === undefined) text = text.replace(whereabouts, '');
  text = text.replaceAll(packedSite, site ?? '').replaceAll(packedBase, base);
  return Buffer.from(text, 'latin1');
}

/** Paths below a folder, with `/` between their parts. */
export function listFiles(folder, below = '') {
  return readdirSync(join(folder, below)).flatMap((name) => {
    const path = below + name;
    return statSync(join(folder, path)).isDirectory() ? listFiles(folder, `${path}/`) : [path];
  });
}
