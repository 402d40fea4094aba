/* Finds the course's pages in content/. Only the build and the tests read them this way. */
import { readdirSync, readFileSync } from 'node:fs';
import { isPage, ORDER_PREFIX, slugOf } from './page-slug.ts';

/** A folder's index comes first, then its numbered entries, then the rest, such as a checkpoint. */
function placeOf(name: string): number {
  if (name.startsWith('index.')) return -1;
  return ORDER_PREFIX.test(name) ? Number.parseInt(name, 10) : Number.MAX_SAFE_INTEGER;
}

function listFiles(folder: string): string[] {
  return readdirSync(folder, { withFileTypes: true })
    .sort((a, b) => placeOf(a.name) - placeOf(b.name) || (a.name < b.name ? -1 : 1))
    .flatMap((entry) =>
      entry.isDirectory() ? listFiles(`${folder}/${entry.name}`) : `${folder}/${entry.name}`,
    );
}

/** @throws If two files have the same URL. */
export function indexPages(paths: readonly string[]): Map<string, string> {
  const files = new Map<string, string>();
  for (const path of paths.filter(isPage)) {
    const slug = slugOf(path);
    const other = files.get(slug);
    if (other) throw new Error(`${other} and ${path} would both be at /${slug}/. Rename one.`);
    files.set(slug, path);
  }
  return files;
}

/** Each page's path by its slug, in the order of the file names. */
export const pageFiles: ReadonlyMap<string, string> = indexPages(listFiles('content'));

export function fileOfPage(slug: string): string {
  const path = pageFiles.get(slug);
  if (path === undefined) throw new Error(`There is no page for /${slug}/ in content/.`);
  return path;
}

/** The MDX of a page such as `quorum` or `reference/runbooks`. */
export function readPageSource(slug: string): string {
  return readFileSync(fileOfPage(slug), 'utf8');
}
