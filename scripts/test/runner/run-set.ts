// Runs one set's Vitest and Playwright projects, and builds the site for those that read it.
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findWarnings } from '../../build/build-warnings.mjs';
import { checkBrowsers } from '../browsers/test-browsers.mjs';
import { failure, readPlaywright, readVitest, settle, type Result } from './results.ts';
import { LARGE_HEAP, runNode, type NodeOptions } from './run-node.ts';

export const PLAYWRIGHT = ['node_modules/@playwright/test/cli.js', 'test'];
const VITEST = ['node_modules/vitest/vitest.mjs', 'run'];

export interface TestSet {
  /** Its Vitest project. */
  readonly name: 'quick' | 'full' | 'deep';
  /** Its Playwright projects. */
  readonly browsers: readonly ('quick' | 'chromium' | 'firefox' | 'webkit')[];
  readonly env: Readonly<Record<string, string>>;
  readonly vitestArgs: readonly string[];
  readonly playwrightArgs: readonly string[];
  readonly shouldBuild: boolean;
}

/** The build and the browsers leave cores idle, so the other Node tests run at the same time. */
export async function runSet(set: TestSet): Promise<Result[]> {
  const reports = mkdtempSync(join(tmpdir(), 'quorate-tests-'));
  const [inNode, onSite] = await Promise.all([
    runVitest(set.name, set.vitestArgs, reports, {
      // A test that reads the site from this project should always fail, not race with the build.
      env: { ...set.env, QUORATE_DIST: join(reports, 'no-site') },
      // A browser test's lab keeps running while its driver waits for a core. The quick set has
      // few of those, and ends when its slowest Node file does.
      isBackground: set.name !== 'quick',
    }),
    testSite(set, reports),
  ]).finally(() => rmSync(reports, { recursive: true }));
  return [inNode, ...onSite];
}

/** Returns the failures. A warning is one. */
export async function buildSite(): Promise<Result[]> {
  const command = [...LARGE_HEAP, 'scripts/build/astro.mjs', 'build'];
  const { exitCode, output } = await runNode(command, { isCaptured: true });
  if (exitCode === 0) return findWarnings(output).map((line) => failure(`the build: ${line}`));
  console.log(output);
  return [failure('the build. See its output above.')];
}

async function testSite(set: TestSet, reports: string): Promise<Result[]> {
  const built = set.shouldBuild ? await buildSite() : [];
  if (built.length > 0) return built;
  // Each worker has to load and warm up the engine, and the other project uses every core already.
  const args = [...set.vitestArgs, '--maxWorkers=25%', '--no-cache'];
  const how = { env: set.env, isCaptured: true };
  const inNode = await runVitest(`${set.name}-site`, args, reports, how);
  return [inNode, ...(await runPlaywright(set, reports))];
}

async function runVitest(name: string, args: readonly string[], reports: string, how: NodeOptions) {
  const file = join(reports, `${name}.json`);
  const reporters = ['--reporter=default', '--reporter=json', `--outputFile.json=${file}`];
  const command = [...VITEST, `--project=${name}`, ...reporters, ...args];
  const { exitCode, output } = await runNode(command, how);
  process.stdout.write(output);
  return settle(`Vitest's project ${name}`, readReport(file, readVitest), exitCode);
}

async function runPlaywright(set: TestSet, reports: string): Promise<Result[]> {
  const { failures, projects, skipped } = checkBrowsers(set.browsers);
  const missing = { passed: 0, failures, skipped };
  if (projects.length === 0) return [missing];
  const file = join(reports, 'playwright.json');
  const options = ['--reporter=list,json', ...projects.map((name) => `--project=${name}`)];
  const env = { ...set.env, PLAYWRIGHT_JSON_OUTPUT_FILE: file };
  // After `--project`, a filter would be taken for another project.
  const { exitCode } = await runNode([...PLAYWRIGHT, ...set.playwrightArgs, ...options], { env });
  return [missing, settle('Playwright', readReport(file, readPlaywright), exitCode)];
}

function readReport<Report>(file: string, read: (report: Report) => Result): Result {
  if (!existsSync(file)) return failure(`a test runner ended without its report, ${file}.`);
  return read(JSON.parse(readFileSync(file, 'utf8')) as Report);
}
