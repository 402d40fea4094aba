// Builds the site if a test needs it, and runs the given Node and browser tests.
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { basename, join } from 'node:path';
import { LARGE_HEAP, printFailures, runCheck, type Check } from '../../check/checks.ts';
import { findWarnings } from '../../build/build-warnings.mjs';
import { readPlaywrightFiles, readVitestFiles, type FileResult } from './file-results.ts';
import { freePort } from './free-port.mjs';
import { root } from './project-files.ts';
import { runNode, type NodeOptions } from './run-node.ts';
import { parseShard, writeShard } from './shards.ts';
import { checkBrowsers } from '../browsers/test-browsers.mjs';
import { countPlaywright, countVitest, settle, type Count } from './test-counts.mjs';
import { needsSite } from './test-sets.mjs';

export interface TestRun {
  /** Files, or the names of their shards. */
  readonly nodeTests: readonly string[];
  readonly browsers: readonly ('chromium' | 'firefox' | 'webkit')[];
  /** The files or patterns that narrow down the browser tests. */
  readonly playwrightArgs: readonly string[];
  readonly vitestArgs?: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  readonly checks?: { readonly onSource: readonly Check[]; readonly onSite: readonly Check[] };
  readonly shouldBuild: boolean;
  /** Whether to stop at the first failure. */
  readonly shouldBail: boolean;
}

export interface Outcome {
  readonly counts: Count[];
  readonly files: FileResult[];
  /** How long each phase took, such as `build 40 s`. */
  readonly phases: string[];
  readonly notices: string[];
}

const FAILURE: Count = { passed: 0, failed: 1 };
const BUILD = [...LARGE_HEAP, 'scripts/build/astro.mjs', 'build'];

export async function runTests(run: TestRun): Promise<Outcome> {
  // For the runners' reports and the shards' files, which Vitest finds only inside the project.
  mkdirSync(`${root}.cache`, { recursive: true });
  const reports = mkdtempSync(`${root}.cache/shards-`);
  const runner = new Runner(run, reports);
  await runner.runAll().finally(() => rmSync(reports, { recursive: true }));
  return runner.outcome;
}

class Runner {
  readonly outcome: Outcome = { counts: [], files: [], phases: [], notices: [] };
  readonly #bail = new AbortController();
  readonly #run: TestRun;
  readonly #reports: string;

  constructor(run: TestRun, reports: string) {
    this.#run = run;
    this.#reports = reports;
  }

  async runAll(): Promise<void> {
    const { browsers, checks, nodeTests } = this.#run;
    const { failed, notices, projects } = checkBrowsers([...browsers]);
    for (const notice of notices) console.log(notice);
    this.outcome.notices.push(...notices);
    // The type checks need Astro's declarations, and start before the build has written them.
    if (checks && !existsSync(`${root}.astro/types.d.ts`)) {
      await runNode(['scripts/build/astro.mjs', 'sync'], { isCaptured: true });
    }
    const siteTests = nodeTests.filter((name) => needsSite(parseShard(name).file));
    const engineTests = nodeTests.filter((file) => !siteTests.includes(file));
    // A test that `needsSite` overlooks should always fail, rather than race with the build.
    const env = { QUORATE_DIST: join(this.#reports, 'no-site') };
    const [, siteOutput] = await Promise.all([
      // At a lower priority: a browser test's lab keeps running while its driver waits for a core.
      this.#runVitest('Node', engineTests, [], { env, isBackground: true }),
      this.#buildAndTestSite(siteTests, projects),
      this.#runChecks(checks?.onSource),
    ]);
    console.log(siteOutput);
    this.outcome.counts.push({ passed: 0, failed });
  }

  async #runChecks(checks: readonly Check[] = []): Promise<void> {
    for (const check of checks) {
      if (this.#hasBailed) return;
      const result = await runCheck(check, { signal: this.#bail.signal });
      if (this.#hasBailed) return;
      printFailures([result]);
      this.outcome.phases.push(`${check.name} ${Math.round(result.seconds)} s`);
      if (result.exitCode !== 0) this.outcome.notices.push(`Failed: ${check.name}. See above.`);
      this.#count(result.exitCode === 0 ? { passed: 1, failed: 0 } : FAILURE);
    }
  }

  /** With `--bail`, the first failure interrupts whatever else is running, which isn't counted. */
  #count(count: Count): void {
    if (this.#hasBailed) return;
    this.outcome.counts.push(count);
    if (count.failed > 0 && this.#run.shouldBail) this.#bail.abort();
  }

  get #hasBailed(): boolean {
    return this.#bail.signal.aborted;
  }

  /** Runs beside the other Node tests, so it returns its output instead of printing it. */
  async #buildAndTestSite(files: string[], projects: readonly string[]): Promise<string> {
    const build = this.#run.shouldBuild
      ? await this.#runPhase('build', BUILD, { isCaptured: true })
      : { exitCode: 0, output: '' };
    if (this.#hasBailed) return '';
    if (build.exitCode !== 0) {
      this.#count(FAILURE);
      return `\nThe site failed to build, so its tests did not run:\n${build.output}`;
    }
    // Each worker has to load and warm up the engine, and the other run already uses every core.
    const args = ['--maxWorkers=25%', '--no-cache'];
    let output = await this.#runVitest('site', files, args, { isCaptured: true });
    const warnings = findWarnings(build.output);
    if (warnings.length > 0) {
      this.#count(FAILURE);
      output += `\nThe build must not print warnings:\n${warnings.join('\n')}`;
    }
    // Browser tests mostly wait, so they don't wait for the other Node tests to finish.
    await Promise.all([this.#runChecks(this.#run.checks?.onSite), this.#runPlaywright(projects)]);
    return output;
  }

  /** Returns the output, if it's captured. */
  async #runVitest(name: string, files: string[], args: string[], how: NodeOptions) {
    if (files.length === 0 || this.#hasBailed) return '';
    const { shouldBail, vitestArgs = [] } = this.#run;
    const file = join(this.#reports, `${name}.json`);
    const reporters = ['--reporter=default', '--reporter=json', `--outputFile.json=${file}`];
    const options = [...reporters, ...vitestArgs, ...args, ...(shouldBail ? ['--bail=1'] : [])];
    const shards = `.cache/${basename(this.#reports)}`;
    const paths = files.map((one) => writeShard(one, shards));
    const command = ['node_modules/vitest/vitest.mjs', 'run', ...options, ...paths];
    const env = { ...how.env, QUORATE_SHARDS: shards };
    const { exitCode, output } = await this.#runPhase(name, command, { ...how, env });
    this.#addReport(file, exitCode, countVitest, readVitestFiles);
    return output;
  }

  async #runPlaywright(projects: readonly string[]): Promise<void> {
    if (projects.length === 0 || this.#hasBailed) return;
    const { playwrightArgs, shouldBail } = this.#run;
    const file = join(this.#reports, 'playwright.json');
    const options = ['--reporter=list,json', ...projects.map((name) => `--project=${name}`)];
    if (shouldBail) options.push('--max-failures=1');
    const env = { PLAYWRIGHT_JSON_OUTPUT_FILE: file, QUORATE_TEST_PORT: String(await freePort()) };
    const command = ['node_modules/@playwright/test/cli.js', 'test', ...options, ...playwrightArgs];
    const { exitCode } = await this.#runPhase('browsers', command, { env });
    this.#addReport(file, exitCode, countPlaywright, readPlaywrightFiles);
  }

  async #runPhase(name: string, args: string[], how: NodeOptions) {
    const env = { ...this.#run.env, ...how.env };
    const result = await runNode(args, { ...how, env, signal: this.#bail.signal });
    this.outcome.phases.push(`${name} ${Math.round(result.seconds)} s`);
    return result;
  }

  #addReport<Totals, Files>(
    file: string,
    exitCode: number | null,
    count: (report: Totals) => Count,
    readFiles: (report: Files) => FileResult[],
  ): void {
    if (this.#hasBailed) return;
    try {
      const report = JSON.parse(readFileSync(file, 'utf8')) as Totals & Files;
      this.outcome.files.push(...readFiles(report));
      this.#count(settle(count(report), exitCode));
    } catch (error) {
      console.log(`Couldn't read the test report: ${(error as Error).message}`);
      this.#count(FAILURE);
    }
  }
}
