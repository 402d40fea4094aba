// `npm run test:changed`: runs the checks and tests that the changed files can affect.
import { relative, resolve } from 'node:path';
import { hashProjectFiles, listChangedFiles, root, UsageError } from '../runner/project-files.ts';
import { runTests, type Outcome, type TestRun } from '../runner/run-tests.ts';
import { splitFiles } from '../runner/shards.ts';
import { needsSite } from '../runner/test-sets.mjs';
import { readProject } from './read-project.ts';
import { selectChecks, type SelectedChecks } from './select-checks.ts';
import { selectTests, type Selection } from './select-tests.ts';

interface Options extends Pick<TestRun, 'shouldBail' | 'shouldBuild'> {
  /** Files to treat as the change, instead of asking git. */
  readonly files: readonly string[];
  readonly since: string | undefined;
  readonly isDryRun: boolean;
}

export async function testChanged(options: Options): Promise<Outcome | undefined> {
  const hashes = hashProjectFiles();
  const changed =
    options.files.length > 0
      ? options.files.flatMap((path) => findFiles(path, Object.keys(hashes)))
      : listChangedFiles(options.since);
  if (changed.length === 0) {
    const advice = 'Nothing has changed. To test your last commit, add `-- --since HEAD~1`.';
    return { counts: [], files: [], phases: [], notices: [advice] };
  }
  const project = await readProject(hashes);
  const selection = selectTests(changed, project);
  const { nodeTests, specs } = selection;
  const hasSiteTests = specs.length > 0 || nodeTests.some(needsSite);
  const checks = selectChecks(changed, project, hasSiteTests);
  console.log(describe(changed, selection, checks));
  if (options.isDryRun) {
    console.log([...nodeTests, ...specs].join('\n'));
    return undefined;
  }
  return runTests({
    nodeTests: splitFiles(nodeTests),
    checks,
    env: narrowingOf(selection),
    // A file that loops over the labs has no tests if the change affects no lab.
    vitestArgs: ['--passWithNoTests'],
    browsers: browsersOf(selection),
    playwrightArgs: specs,
    shouldBail: options.shouldBail,
    shouldBuild: options.shouldBuild && hasSiteTests,
  });
}

/** A folder stands for its files. npm runs scripts in the root, and keeps the caller's folder. */
function findFiles(path: string, all: readonly string[]): string[] {
  const absolute = resolve(process.env['INIT_CWD'] ?? '', path);
  const inProject = relative(root, absolute).replaceAll('\\', '/');
  const found = all.filter((file) => `${file}/`.startsWith(inProject && `${inProject}/`));
  if (found.length === 0) throw new UsageError(`The project has no file or folder '${path}'.`);
  return found;
}

function narrowingOf(selection: Selection): Record<string, string> {
  const { incidents, labs, nodeTests, pages, subjects } = selection;
  return {
    ...(labs && { QUORATE_LAB: labs.join() }),
    ...(incidents && { QUORATE_INCIDENT: incidents.join() }),
    ...(pages && { QUORATE_PAGES: pages.join() }),
    QUORATE_SUBJECTS: subjects.join(),
    QUORATE_FIRST: nodeTests.slice(0, 20).join(),
  };
}

function browsersOf({ needsAllBrowsers, specs }: Selection): TestRun['browsers'] {
  if (specs.length === 0) return [];
  return needsAllBrowsers ? ['chromium', 'firefox', 'webkit'] : ['chromium'];
}

function describe(changed: string[], selection: Selection, checks: SelectedChecks): string {
  const { incidents, labs, nodeTests, pages, specs, untraced } = selection;
  const names = [...checks.onSource, ...checks.onSite].map(({ name }) => name);
  const more = changed.length > 5 ? ` and ${changed.length - 5} more` : '';
  return [
    `Changed: ${changed.slice(0, 5).join(', ')}${more}`,
    untraced && `Any test may depend on ${untraced}, so all of them run.`,
    `Checks: ${names.join(', ')}`,
    `Test files: ${nodeTests.length} in Node, ${specs.length} in browsers`,
    labs?.length && `Labs: ${labs.join(', ')}`,
    incidents?.length && `Incidents: ${incidents.join(', ')}`,
    pages?.length && `Pages: ${pages.join(', ')}`,
  ]
    .filter(Boolean)
    .join('\n');
}
