// Works out which scripts a page downloads, by following the imports in the built files.
// tests/browser/loading.full.spec.ts compares the result with a real visit.
import { readFileSync } from 'node:fs';
import type { HTMLElement } from 'node-html-parser';
import { oncePerBuild } from '../../src/curriculum/once-per-build.ts';
import { parseHtml } from '../../src/ui/edit-html.ts';
import { allImportsOf, importsOf } from './built-site.mjs';

const SCRIPT_ATTRIBUTES = ['src', 'component-url', 'renderer-url', 'data-worker'];

/** The chunks that every chapter imports on its way to the first answer, by name. */
const LAB_CHUNKS = ['screen', 'mount-lab'];

/** The chunks that a lab imports once it's ready, and that its first answer doesn't wait for. */
const LATER_CHUNKS = /\/(?:other-views|sentences|LabStrips|prefetch-next)\.[\w-]+\.js$/;

const chapters = {
  stacked: { chunks: ['connect-lab', 'LiveDiagram'], modules: ['steps.ts', 'lesson.ts'] },
  // The etcd worker includes its lessons.
  quorum: { chunks: ['connect-lab', 'Ring'], modules: ['steps.ts'] },
};

export type Chapter = keyof typeof chapters;

/**
 * The scripts that a page loads up front, as paths like `_astro/page.js`.
 * @param site the built site's folder, ending in `/`
 */
export function initialScripts(site: string, page: HTMLElement): string[] {
  const named = page
    .querySelectorAll('script, astro-island')
    .flatMap(({ attrs }) =>
      SCRIPT_ATTRIBUTES.flatMap((name) => /_astro\/.+\.js$/.exec(attrs[name] ?? '')?.[0] ?? []),
    );
  return withImports(site, named);
}

/** The scripts that a chapter and its worker request before the first command's output shows. */
export function firstAnswerScripts(site: string, chapter: Chapter): string[] {
  const { chunks, modules } = chapters[chapter];
  let files = initialScripts(site, parseHtml(readFileSync(`${site}${chapter}/index.html`, 'utf8')));
  const follow = (what: string, find: (code: string) => string | undefined): void => {
    const found = files.map((file) => find(readFileSync(site + file, 'utf8'))).find(Boolean);
    if (!found) {
      throw new Error(`/${chapter}/ doesn't import ${what}. Update scripts/build/page-scripts.ts.`);
    }
    files = withImports(site, [...files, toPath(found)]);
  };
  for (const name of [...LAB_CHUNKS, ...chunks]) {
    follow(name, (code) => allImportsOf(code).find((path) => path.startsWith(`./${name}.`)));
  }
  for (const name of modules) {
    // A glob import keeps each source path as a key, next to the import of its chunk.
    const entry = new RegExp(`/${chapter}/${name}["\`]:[^]*?import\\(["\`](.+?)["\`]`);
    follow(name, (code) => entry.exec(code)?.[1]);
  }
  return files;
}

/** The scripts that a chapter starts to load as its lab becomes ready. */
export function laterScripts(site: string, chapter: Chapter): string[] {
  const first = firstAnswerScripts(site, chapter);
  const lazy = first.flatMap((file) => allImportsOf(readFileSync(site + file, 'utf8')));
  const later = lazy.filter((path) => LATER_CHUNKS.test(path)).map(toPath);
  return withImports(site, later).filter((file) => !first.includes(file));
}

export function withImports(site: string, files: readonly string[]): string[] {
  const found = new Set(files);
  for (const file of found) {
    for (const path of readImports(site + file)) found.add(toPath(path));
  }
  return [...found];
}

/** A script's name has the hash of its content, so one reading serves every page. */
export const readScript = oncePerBuild((path: string) => readFileSync(path, 'utf8'));

// A lesson's chunk may quote a TypeScript file for the reader, with imports of its own.
const readImports = oncePerBuild((path: string) =>
  importsOf(readScript(path)).filter((specifier) => specifier.endsWith('.js')),
);

function toPath(specifier: string): string {
  return specifier.replace('./', '_astro/');
}
