// Decides which tests a set of changed files can affect. Wherever it can't tell, it selects more.
import { labsOf } from '../../../src/curriculum/chapters.ts';
import { HASH_FILE } from '../../../src/figures/scenes/hash-file.ts';
import { readsSite, setOf } from '../runner/test-sets.mjs';
import { Dependents, LAB, type Project } from './dependents.ts';
import {
  urlOfSlug,
  allBrowserTests,
  selectBrowserTests,
  type BrowserTests,
} from './select-browser-tests.ts';
import { isPage, slugOf } from '../../../src/curriculum/page-slug.ts';

export interface Selection extends BrowserTests {
  /** The nearest to the change come first. */
  readonly nodeTests: readonly string[];
  /** The labs that per-lab tests are limited to. Undefined means no limit. */
  readonly labs: readonly string[] | undefined;
  readonly incidents: readonly string[] | undefined;
  /** The changed labs, incidents and pages. They get the cases that CI leaves out. */
  readonly subjects: readonly string[];
  /** A changed file whose effect can't be traced, which therefore selected every test. */
  readonly untraced?: string;
}

const TRACEABLE =
  /^(?:command|content|deploy|docs|labs|public|scripts|src|tests)\/|^[A-Z]+(-[\d.]+)?(\.md)?$/;
const TEST_TOOLING = /^scripts\/(?:test\/(?:(?!browsers)\w+\/|test\.ts)|install\/|run\.mjs)/;
const TEST_ORDER = /^tests\/sequencer\.ts/;
const OUTSIDE_SITE = /^(?:tests|docs)\/|\.test\.ts$|(?:README|CONTRIBUTING)\.md$|\/samples\//;
const SETUP = 'tests/setup.ts';

/** Tests find a lab through an index instead of importing it, so the graph doesn't show this. */
interface LabKind {
  readonly index: string;
  /** Matches test code that goes through every lab. */
  readonly loop: RegExp;
  /** Matches the loops that an environment variable can narrow down. */
  readonly narrowableLoop: RegExp;
}

const LESSONS: LabKind = {
  index: 'labs/lessons/index.ts',
  loop: /import \{[^}]*\b(?:lessons|labs|\w+Lessons|isSelected)\b[^}]*\}/,
  narrowableLoop: /import \{[^}]*\b(?:selectedLessons|isSelected)\b/,
};
const INCIDENTS: LabKind = {
  index: 'labs/incidents/index.ts',
  loop: /import \{[^}]*\ballIncidents\b/,
  narrowableLoop: /\['QUORATE_INCIDENT'\]/,
};

/** Matches test code that opens a lab by its name. */
const OPENS_LABS = /\b(?:findLesson|\w+Incident|open\w*)\((?!\{ lesson\b)|lesson: '|node\.ts'/;

const isNodeTest = (file: string): boolean => file.endsWith('.test.ts');
/** Whether it tests the built site. The slow tests that read it only use a page as a fixture. */
const isSiteTest = (file: string, { read }: Project): boolean =>
  setOf(file) === 'quick' && readsSite(read(file));

export function selectTests(files: readonly string[], project: Project): Selection {
  // Editing one lesson also changes the hash file, which would otherwise select every lab.
  const editsLab = files.some((file) => LAB.test(file));
  const changed = editsLab ? files.filter((file) => file !== HASH_FILE) : files;
  const dependents = new Dependents(project);
  const allTests = project.files.filter(isNodeTest);
  const inSite = changed.filter((file) => !OUTSIDE_SITE.test(file));
  const slugs = changed.filter(isPage).map(slugOf);
  const inLabs = changed.filter((file) => LAB.test(file) && !isNodeTest(file));
  const isLesson = (name: string): boolean => project.imports.has(`labs/lessons/${name}/lesson.ts`);
  const lessons = namesIn(dependents.of(inLabs), 'lesson').filter(isLesson);
  // A changed page is tested on its lab, even if the lesson's code is the same.
  const labs = [...new Set([...lessons, ...slugs.flatMap(labsOf).filter(isLesson)])];
  const incidents = namesIn(dependents.of(inLabs), 'incident');
  const subjects = [
    ...labs,
    ...incidents.map((name) => `incident/${name}`),
    ...slugs.map(urlOfSlug),
  ];

  const untraced = changed.find((file) => !isTraceable(file, dependents));
  if (untraced !== undefined) {
    const everything = { nodeTests: allTests, labs: undefined, incidents: undefined };
    return { ...everything, ...allBrowserTests(project), subjects, untraced };
  }

  const imported = dependents.of(changed);
  const fromShared = dependents.withFolderReaders(
    changed.filter((file) => !inLabs.includes(file) && !isPage(file)),
  );
  // A lesson's own tests may read every page, but they use only their own.
  const fromReaders = [...dependents.withFolderReaders(changed)].filter(
    (file) => !LAB.test(file) || labs.includes(namesIn([file], 'lesson')[0]!),
  );
  const selected = new Set([
    ...imported,
    ...findLabTests(LESSONS, lessons, dependents, project),
    ...findLabTests(INCIDENTS, incidents, dependents, project),
    ...fromShared,
    ...fromReaders,
    ...allTests.filter(
      (file) => imported.has(SETUP) || (inSite.length > 0 && isSiteTest(file, project)),
    ),
  ]);
  const affectsEveryLab = ({ index, narrowableLoop }: LabKind): boolean =>
    imported.has(SETUP) ||
    imported.has(index) ||
    findTestCode(narrowableLoop, project)
      .flatMap((file) => [file, ...dependents.importersOf(file)])
      .some((file) => fromShared.has(file));
  return {
    nodeTests: sortByNearness(
      [...selected].filter((file) => allTests.includes(file)),
      changed,
    ),
    labs: affectsEveryLab(LESSONS) ? undefined : labs,
    incidents: affectsEveryLab(INCIDENTS) ? undefined : incidents,
    subjects,
    ...selectBrowserTests({ changed, inSite, lessons, incidents, slugs }, dependents, project),
  };
}

/** A fixture that no test names must be read in a way that we can't see. */
function isTraceable(file: string, dependents: Dependents): boolean {
  if (!TRACEABLE.test(file) || TEST_TOOLING.test(file) || TEST_ORDER.test(file)) return false;
  if (!/^tests\/(?!tidy\/)/.test(file) || /\.ts$|README\.md$/.test(file)) return true;
  // The code rules read every file.
  const users = [...dependents.importersOf(file), ...dependents.readersOf(file)];
  return users.some((user) => !user.startsWith('tests/tidy/'));
}

/** tests/ mirrors the source, so a test is nearer the more of a changed file's path it shares. */
function sortByNearness(tests: readonly string[], changed: readonly string[]): string[] {
  const partsOf = (file: string): string[] => file.split('.')[0]!.split('/').slice(1);
  const changedParts = new Set(changed.flatMap(partsOf));
  const nearness = (file: string): number =>
    partsOf(file).filter((part) => changedParts.has(part)).length;
  return tests.toSorted((a, b) => nearness(b) - nearness(a));
}

function namesIn(files: Iterable<string>, kind: 'lesson' | 'incident'): string[] {
  return [...new Set([...files].flatMap((file) => LAB.exec(file)?.groups?.[kind] ?? []))].sort();
}

/** Finds the tests that go through every lab, and those that open one of these by name. */
function findLabTests(
  { loop }: LabKind,
  names: readonly string[],
  dependents: Dependents,
  project: Project,
): string[] {
  if (names.length === 0) return [];
  // selected-lessons.ts isn't a loop itself, and many tests import its other functions.
  const loops = findTestCode(loop, project).filter(
    (file) => !file.endsWith('/selected-lessons.ts'),
  );
  const name = `(?:${names.join('|')})`;
  // Many labs share a name with a component, so a string counts only in code that opens labs.
  const naming = findTestCode(new RegExp(`(?:'|incident/)${name}['/]`), project).filter((file) =>
    OPENS_LABS.test(project.read(file)),
  );
  const transcripts = findTestCode(new RegExp(`^! open ${name}\\b`, 'm'), project);
  return [...dependents.of([...loops, ...naming]), ...dependents.withFolderReaders(transcripts)];
}

function findTestCode(pattern: RegExp, { files, read }: Project): string[] {
  const testCode = /^tests\/(?!scripts\/).*\.ts$|^tests\/transcripts\/|\.test\.ts$/;
  return files.filter((file) => testCode.test(file) && pattern.test(read(file)));
}
