// `npm run test:deep`: runs a fresh sample of what CI leaves out: see tests/sampling.ts. It saves
// each file that passes, so an interrupted or failed run continues with the rest.
import { writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { Dependents, type Project } from '../changed/dependents.ts';
import { readProject } from '../changed/read-project.ts';
import { selectTests } from '../changed/select-tests.ts';
import { hashProjectFiles, root } from '../runner/project-files.ts';
import { runTests, type Outcome, type TestRun } from '../runner/run-tests.ts';
import { parseShard, splitFiles } from '../runner/shards.ts';
import { needsSite } from '../runner/test-sets.mjs';
import { listLeftOut, specOf } from './browser-tests.ts';
import { Progress } from './progress.ts';

interface Options extends Pick<TestRun, 'shouldBail' | 'shouldBuild'> {
  /** Whether to try every seed and case, which takes hours. */
  readonly isExhaustive: boolean;
  readonly shouldRestart: boolean;
}

const REPORTER = fileURLToPath(new URL('progress-reporter.ts', import.meta.url));
const BROWSER_TESTS_FILE = `${root}node_modules/.cache/quorate/deep-browser-tests.txt`;

export async function testDeep(options: Options): Promise<Outcome> {
  const { isExhaustive, shouldBail, shouldBuild, shouldRestart } = options;
  const progressFile = `${root}node_modules/.cache/quorate/deep${isExhaustive ? '-all' : ''}.jsonl`;
  const hashes = hashProjectFiles();
  const project = await readProject(hashes);
  const progress = new Progress(progressFile);
  if (shouldRestart) progress.clear();
  const done = progress.resume(hashes, (changed) => {
    const { nodeTests, specs } = selectTests(changed, project);
    return splitFiles([...nodeTests, ...specs]);
  });
  const env = {
    DEEP: '1',
    FUZZ_SEED: progress.seed,
    QUORATE_PROGRESS_FILE: progressFile,
    ...(isExhaustive && { DEEP_ALL: '1' }),
  };
  const files = listDeepTests(project);
  const browserTests = await listLeftOut(files.filter(isSpec), env);
  writeFileSync(BROWSER_TESTS_FILE, browserTests.join('\n'));
  const all = splitFiles([
    ...files.filter((file) => !isSpec(file)),
    ...new Set(browserTests.map(specOf)),
  ]);
  const left = all.filter((file) => !done.has(file));
  if (left.length < all.length) {
    const count = `${all.length - left.length} of ${all.length} files`;
    console.log(`Resuming: ${count} have passed. To run them again, add \`-- --restart\`.`);
  }
  console.log(`FUZZ_SEED=${progress.seed}`);
  const specs = left.filter(isSpec);
  const nodeTests = left.filter((file) => !specs.includes(file));
  const outcome = await runTests({
    nodeTests,
    env,
    vitestArgs: [`--reporter=${REPORTER}`],
    browsers: specs.length > 0 ? ['chromium', 'firefox', 'webkit'] : [],
    playwrightArgs: ['--test-list', BROWSER_TESTS_FILE, ...specs],
    shouldBail,
    shouldBuild:
      shouldBuild &&
      (specs.length > 0 || nodeTests.some((name) => needsSite(parseShard(name).file))),
  });
  for (const { file, hasPassed, passed } of outcome.files) {
    if (hasPassed && specs.includes(file)) progress.add(file, passed);
  }
  if (outcome.counts.every(({ failed }) => failed === 0)) progress.clear();
  const earlier = all.map((file) => ({ passed: done.get(file) ?? 0, failed: 0 }));
  return { ...outcome, counts: [...outcome.counts, ...earlier] };
}

/** `--list`. Most Node files have too many cases to name, so their `sampled` calls say which. */
export async function printDeepTests(): Promise<void> {
  const project = await readProject(hashProjectFiles());
  const files = listDeepTests(project).sort();
  const browserTests = await listLeftOut(files.filter(isSpec), { DEEP: '1', DEEP_ALL: '1' });
  const nodeFiles = files.filter((file) => !isSpec(file));
  console.log(
    ['Node test files with cases or seeds that CI leaves out:', ...nodeFiles].join('\n  '),
  );
  console.log(['Browser tests that CI leaves out:', ...browserTests].join('\n  '));
}

function isSpec(file: string): boolean {
  return file.endsWith('.spec.ts');
}

/** The files that take a sample, or depend on fast-check's seed. Others would only repeat CI. */
export function listDeepTests(project: Project): string[] {
  const deepCode = project.files.filter(
    (file) =>
      /^(?:tests\/(?!setup\.ts|scripts\/).*|labs\/.*\.test)\.ts$/.test(file) &&
      /process\.env\['DEEP'\]|from 'fast-check'/.test(project.read(file)),
  );
  return [...new Dependents(project).of(deepCode)].filter((file) =>
    /\.(test|spec)\.ts$/.test(file),
  );
}
