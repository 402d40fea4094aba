// docs/testing.md describes the sets. Each is two projects, such as `quick` and `quick-site`. The
// second has the tests that read the built site, so that the first can run during the build.
import { globSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { defineConfig } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { teamAlias } from './scripts/build/team-alias.mjs';

const root = fileURLToPath(new URL('.', import.meta.url)).replaceAll('\\', '/');
// Tests, JSON, and imports with a query such as `?worker&url` still need Vite.
const engine = new RegExp(
  `${root}labs/`.replace(/[$()*+.?[\]^{|}]/g, '\\$&') + '[^?]*(?<!\\.json|\\.test\\.ts)$',
);

const testCode = globSync(['tests/**/*.ts', 'labs/**/*.test.ts'], { cwd: root })
  .map((path) => path.replaceAll('\\', '/'))
  .filter((path) => !path.startsWith('tests/browser/') && path !== 'tests/setup.ts')
  .map((path) => ({ path, text: readFileSync(root + path, 'utf8') }));
const tests = testCode.map(({ path }) => path).filter(isTest);

function isTest(path: string): boolean {
  return path.endsWith('.test.ts');
}

/** The tests and helpers that import one of these packages or files. */
function importersOf(...names: string[]): string[] {
  const endings = names.flatMap((name) => [`/${name}'`, `from '${name}'`]);
  return testCode
    .filter(({ text }) => endings.some((ending) => text.includes(ending)))
    .map(({ path }) => path);
}

const readers = importersOf('built-site.mjs', 'figure-driver.ts', 'built-course.ts');

function projectsOf(name: string, files: string[], env = {}) {
  return [
    { name, include: files.filter((file) => !readers.includes(file)) },
    { name: `${name}-site`, include: files.filter((file) => readers.includes(file)) },
  ].map((project) => ({ extends: true as const, test: { ...project, env } }));
}

/** The files that take a sample or use fast-check's seed. Any other would only repeat CI. */
function listDeepTests(): string[] {
  const direct = importersOf('sampling.ts', 'fast-check');
  const helpers = direct.filter((path) => !isTest(path)).map((path) => basename(path));
  return [...direct, ...importersOf(...helpers)].filter(isTest);
}

/** The deep set shares its files with the others, so it exists only when it's asked for. */
const { project = [] } = parseArgs({
  options: { project: { type: 'string', short: 'p', multiple: true } },
  strict: false,
}).values;
const wantsDeepSet = project.some((name) => String(name).startsWith('deep'));
const isDeep = wantsDeepSet || process.env['DEEP'] === '1';

/** The files that take minutes in CI, and those that grow the most in a deep run. */
const SLOWEST = [
  'incidents/causes.full',
  'records/samples.full',
  'incidents/variants.full',
  'simulation/seeds.full',
  'tasks/variants.full',
  'lessons/any-state.full',
  'lessons/checklists.full',
  'transcripts/lab.full',
  'solutions/even',
  'solutions/odd',
  'lessons/scenes.full',
  'reference/runbooks.full',
  'team/upgrade-pages.full',
  'team/upgrade-drill.full',
  'demos/recordings.full',
  'practice/rehearsals.full',
];

/**
 * Without times from an earlier run, as in CI, Vitest starts the largest files first, and our
 * slowest are tiny. By the files' measured times, the full set's Node tests would then take 3%
 * longer on two cores, and 25% on four.
 */
class SlowestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = ({ moduleId }: TestSpecification): number => {
      const at = SLOWEST.findIndex((name) => moduleId.endsWith(`/${name}.test.ts`));
      return at === -1 ? SLOWEST.length : at;
    };
    // A worker is reused only within a project.
    const key = (file: TestSpecification): string => `${file.project.name} ${file.moduleId}`;
    return files.toSorted((a, b) => rank(a) - rank(b) || (key(a) < key(b) ? -1 : 1));
  }
}

const full = tests.filter((file) => file.endsWith('.full.test.ts'));
const quick = tests.filter((file) => !full.includes(file));

export default defineConfig({
  resolve: { alias: teamAlias },
  test: {
    projects: [
      ...projectsOf('quick', quick),
      ...projectsOf('full', full),
      ...(wantsDeepSet ? projectsOf('deep', listDeepTests(), { DEEP: '1' }) : []),
    ],
    // What `--changed` can't trace: the engine, which Node loads, and files that tests read or run.
    forceRerunTriggers: [
      'labs/**/!(*.test.ts|README.md)',
      '{package.json,package-lock.json,vitest.config.ts}',
      'tests/!(browser|tidy)/**/!(*.ts|README.md)',
      '{command,deploy}/**',
    ].map((pattern) => root + pattern),
    environment: 'node',
    setupFiles: ['tests/setup.ts'],
    // The engine keeps nothing between two clusters. So files may share a process, which then reads
    // and compiles it once: that was two thirds of the work.
    isolate: false,
    // Node loads the engine itself: Vitest's module runner turns each cross-module call into a
    // getter lookup.
    server: { deps: { external: process.features.typescript ? [engine] : [] } },
    // The simulator creates many short-lived objects, so a larger young generation saves time.
    execArgv: ['--min-semi-space-size=64', '--max-semi-space-size=128'],
    sequence: { sequencer: SlowestFirst },
    // Without this, one core is left idle: on a machine with two, half of them.
    maxWorkers: '100%',
    // Patient, for machines with much else to do: a test that passes does not wait.
    testTimeout: isDeep ? 1_200_000 : 240_000,
    // A deep run's sample may leave a file without cases.
    passWithNoTests: isDeep,
    hookTimeout: 240_000,
    expect: { poll: { timeout: 20_000 } },
  },
});
