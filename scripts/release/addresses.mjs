// The URLs and anchors that have to keep working: every page, linkable heading and diagram file.
// `npm run record` adds the new ones, and never removes any. A page that moves needs a redirect,
// and a heading that's renamed needs its old anchor.
import { existsSync } from 'node:fs';
import { withoutArticle } from '../../src/curriculum/article-path.ts';
import { fileOfAddress, readLines, readReleased, writeText } from './released/files.ts';
import { dist, listFiles } from '../build/built-site.mjs';
import { addressBelow, readBase } from '../build/site-base.mjs';

/** Matches a step's or a demo's anchor. */
const STEP = /^(?:step|demo)-/;

/** A team's page, incident or diagram, or its anchor in the printed course or the incidents. */
const TEAM = /^(\/incidents|\/diagrams)?\/team\/|#team(\/|$)/;

/**
 * The course's diagram files, which wikis show by their URL. This reads the folder, because no page
 * links to the copies that a merged page leaves behind.
 */
export function listDiagrams() {
  return listFiles(dist, 'diagrams/')
    .map((file) => `/${file}`)
    .filter((address) => !TEAM.test(address));
}

/**
 * The URLs and anchors of the course's pages, without the 404 page and a team's own.
 * @param {import('../build/built-site.mjs').Page[]} pages
 */
export function addressesOf(pages) {
  return pages
    .filter((page) => page.address !== '/404.html' && page.redirect === undefined)
    .flatMap((page) => {
      // An article has its chapter's anchors, which tests/site/chapter/article.test.ts checks.
      if (withoutArticle(page.address) !== page.address) return [page.address];
      const steps = [...page.ids].filter((id) => STEP.test(id));
      const ids = new Set([...page.headings, ...steps]);
      return [page.address, ...[...ids].map((id) => `${page.address}#${id}`)];
    })
    .filter((address) => !TEAM.test(address));
}

/**
 * The listed addresses that no longer lead anywhere.
 * @param {string[]} listed
 * @param {import('../build/built-site.mjs').Page[]} pages
 */
export function checkKept(listed, pages) {
  const byAddress = new Map(pages.map((page) => [page.address, page]));
  return listed.filter((line) => {
    if (line.startsWith('/diagrams/')) return !existsSync(dist + line.slice(1));
    const [address = '', id] = line.split('#');
    // A merged page has a link for each of its anchors, which the link check follows.
    if (id !== undefined && byAddress.get(address)?.ids.has(id)) return false;
    const page = arrive(byAddress, address);
    return page === undefined || (id !== undefined && !page.ids.has(id));
  });
}

/** Follows redirects; a ring of them arrives nowhere. */
function arrive(byAddress, address) {
  let page = byAddress.get(address);
  for (let hops = 0; page?.redirect !== undefined && hops < 5; hops += 1) {
    const { pathname } = new URL(page.redirect, 'https://quorate.example');
    page = byAddress.get(addressBelow(pathname, readBase()));
  }
  return page?.redirect === undefined ? page : undefined;
}

/**
 * Lists each new address in its lesson's folder, or in tests/tidy/addresses.txt.
 * @param {import('../build/built-site.mjs').Page[]} pages @returns {number} how many were new
 */
export function recordAddresses(pages) {
  const listed = new Set(readReleased('addresses.txt'));
  const fresh = [...addressesOf(pages), ...listDiagrams()].filter(
    (address) => !listed.has(address),
  );
  for (const address of fresh) {
    const file = fileOfAddress(address, 'addresses.txt');
    const lines = [...readLines(file), address];
    const comment = lines.filter((line) => line.startsWith('#'));
    const addresses = lines.filter((line) => !line.startsWith('#')).sort();
    writeText(file, `${[...comment, ...addresses].join('\n')}\n`);
  }
  return fresh.length;
}
