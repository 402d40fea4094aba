// Decides which browser tests a change can affect, and which pages they have to visit.
import { labsOf } from '../../../src/curriculum/chapters.ts';
import { LAB, type Dependents, type Project } from './dependents.ts';
import { features, labHostFolders, simulatorSpecs, type Feature } from './feature-table.ts';
import { isPage, slugOf } from '../../../src/curriculum/page-slug.ts';

export interface BrowserTests {
  readonly specs: readonly string[];
  /** The addresses that the page checks visit. Undefined means all of them. */
  readonly pages: readonly string[] | undefined;
  /** Whether Firefox and WebKit run too. */
  readonly needsAllBrowsers: boolean;
}

interface Change {
  readonly changed: readonly string[];
  /** The changed files that end up in the built site. */
  readonly inSite: readonly string[];
  readonly lessons: readonly string[];
  readonly incidents: readonly string[];
  /** The changed pages. */
  readonly slugs: readonly string[];
}

const PAGE_CHECKS = 'tests/browser/pages.full.spec.ts';

const isSpec = (file: string): boolean => file.endsWith('.spec.ts');

export function allBrowserTests({ files }: Project): BrowserTests {
  return { specs: files.filter(isSpec), pages: undefined, needsAllBrowsers: true };
}

export function urlOfSlug(slug: string): string {
  return slug === 'index' ? '/' : `/${slug}/`;
}

export function specName(file: string): string {
  return file.replace(/^tests\/browser\/|(?:\.full)?\.spec\.ts$/g, '');
}

export function selectBrowserTests(
  { changed, incidents, inSite, lessons, slugs }: Change,
  dependents: Dependents,
  project: Project,
): BrowserTests {
  const all = allBrowserTests(project);
  const code = inSite.filter((file) => !isPage(file) && !LAB.test(file));
  const tools = dependents.of(changed.filter((file) => /^(?:scripts|tests)\//.test(file)));
  const isConfigChanged = tools.has('playwright.config.ts') || tools.has('astro.config.mjs');
  if (isConfigChanged || code.some(affectsEveryPage)) return all;

  // A feature's tests cover the code that it imports from other folders too.
  const importers = code.flatMap((file) => dependents.importersOf(file));
  const touched = [...code, ...importers].flatMap((file) => featureOf(file) ?? []);
  const names = touched.flatMap(({ specs }) => specs);
  for (const [path, specs] of simulatorSpecs) {
    if (code.some((file) => path.test(file))) names.push(...specs);
  }

  const labPages = project.files
    .filter(isPage)
    .map(slugOf)
    .filter((slug) => labsOf(slug).some((lab) => lessons.includes(lab)));
  const addresses = [...slugs, ...labPages, ...incidents.map((name) => `incidents/${name}`)].map(
    urlOfSlug,
  );
  const browserCode = project.files.filter((file) => /^tests\/browser\/.*\.ts$/.test(file));
  const visitors = browserCode.filter(
    (file) => file !== PAGE_CHECKS && addresses.some((one) => visits(project.read(file), one)),
  );

  const edited = dependents.of(changed.filter((file) => file.startsWith('tests/')));
  const reached = new Set([
    ...edited,
    ...dependents.of(visitors),
    ...changed.flatMap((file) => dependents.importersOf(file)),
  ]);
  const pages = [...new Set([...addresses, ...touched.flatMap((one) => one.pages ?? [])])];
  return {
    specs: all.specs.filter(
      (file) =>
        reached.has(file) ||
        names.includes(specName(file)) ||
        (file === PAGE_CHECKS && pages.length > 0),
    ),
    pages: edited.has(PAGE_CHECKS) ? undefined : pages,
    needsAllBrowsers: [...edited].some(isSpec),
  };
}

function featureOf(file: string): Feature | undefined {
  const isIn = (folder: string): boolean => file.startsWith(`src/${folder}/`);
  return features.find(({ data, folders }) => data?.test(file) || folders.some(isIn));
}

function affectsEveryPage(file: string): boolean {
  if (file.startsWith('labs/')) return labHostFolders.some((one) => file.startsWith(one));
  if (file.startsWith('src/')) return featureOf(file) === undefined;
  return /^(?:command|deploy|public|scripts\/build(?!\/(?:licenses|scenes|search)\/))\//.test(file);
}

/** Whether the address is a whole path in one of the code's strings. */
function visits(code: string, address: string): boolean {
  return new RegExp(`['\`]${address}['\`?#]`).test(code);
}
