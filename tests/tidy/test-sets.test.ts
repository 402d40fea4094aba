import { execFileSync } from 'node:child_process';
import { globSync, readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { lessons } from '../../labs/lessons/index.ts';
import { QUICK } from '../browser/quick-set.ts';

/** Lines of the form `[PROJECT] FILE`. */
const listed = execFileSync(
  process.execPath,
  ['node_modules/vitest/vitest.mjs', 'list', '--filesOnly'],
  { encoding: 'utf8' },
);

function filesOf(set: string): string[] {
  return listed.match(new RegExp(`(?<=^\\[${set}(?:-site)?\\] ).*`, 'gm')) ?? [];
}

const quick = filesOf('quick');

function foldersOf(path: string): string[] {
  const entries = readdirSync(path, { withFileTypes: true });
  return entries.filter((entry) => entry.isDirectory()).map(({ name }) => name);
}

test('every Node test file is in exactly one set', () => {
  const all = ['tests', 'labs'].flatMap((folder) =>
    readdirSync(folder, { recursive: true, encoding: 'utf8' })
      .filter((file) => /\.test\.\w+$/.test(file))
      .map((file) => `${folder}/${file.replaceAll('\\', '/')}`),
  );
  expect([...quick, ...filesOf('full')].sort()).toEqual(all.sort());
});

test('a test file is in the quick set unless its name says otherwise', () => {
  expect(quick.filter((file) => file.includes('.full.'))).toEqual([]);
  expect(filesOf('full').filter((file) => !file.endsWith('.full.test.ts'))).toEqual([]);
});

test.each([
  ['quick search.spec.ts title', true],
  ['quick lab-new.spec.ts title', true],
  ['quick lab.full.spec.ts title @smoke', true],
  ['quick lab.full.spec.ts title', false],
  ['quick new.spec.ts like lab.full.spec.ts', true],
  ['quick webcontainer\\moves.full.spec.ts title', false],
])('the browser test "%s" is in the quick set: %s', (title, isQuick) => {
  expect(QUICK.test(title)).toBe(isQuick);
});

describe('sampling', () => {
  const tests = globSync(['tests/**/*.ts', 'labs/**/*.test.ts']).map((file) => ({
    file: file.replaceAll('\\', '/'),
    code: readFileSync(file, 'utf8'),
  }));

  test('only `sampled` decides what CI leaves out', () => {
    const deciding = tests.filter(({ code }) => /env\[['"](?:DEEP|QUORATE_WHOLE_SET)/.test(code));
    expect(deciding.map(({ file }) => file).sort(), 'Use tests/sampling.ts').toEqual([
      'tests/sampling.ts',
    ]);
  });

  test.for([
    ['saved labs', /^tests\/host\/records\/(?:samples\.|sample-sets|replay-sample)/],
    ['releases’ team files', /\/upgrade-[\w-]+\.(?:full\.)?(?:test|spec)\.ts$/],
    ['the offline copy', /^tests\/(?:browser|site)\/offline/],
    ['lessons’ solutions', /^tests\/lessons\/lessons\.test/],
    ['incidents’ causes', /^tests\/incidents\/(?:causes|prove)\./],
  ] as const)('CI leaves out no test of %s', ([, path]) => {
    const own = tests.filter(({ file }) => path.test(file));
    expect(own).not.toEqual([]);
    const sampling = own.filter(({ code }) => code.includes('/sampling.ts'));
    expect(sampling.map(({ file }) => file)).toEqual([]);
  });
});

describe('the quick set', () => {
  test('has tests for every component', () => {
    const libraries = ['client', 'encoding', 'logging', 'net'];
    const components = foldersOf('labs/cluster').map(
      (name) => `cluster/${libraries.includes(name) ? 'api' : name}`,
    );
    const untested = [...components, 'host', 'shell/kubectl', 'shell', 'topology'].filter(
      (folder) => !quick.some((file) => file.startsWith(`tests/${folder}/`)),
    );
    expect(untested).toEqual([]);
  });

  test('solves every lesson and opens the playground', () => {
    expect(quick).toContain('tests/lessons/lessons.test.ts');
    expect(quick).toContain('tests/lessons/solutions/even.test.ts');
    expect(quick).toContain('tests/lessons/solutions/odd.test.ts');
    expect(quick).toContain('labs/lessons/playground/lesson.test.ts');
    expect(quick).toContain('labs/lessons/landing/lesson.test.ts');
    const tested = ['playground', 'landing', ...lessons.map(({ words }) => words.id)];
    // The kit holds code that lessons share.
    expect(foldersOf('labs/lessons').filter((id) => !tested.includes(id))).toEqual(['kit']);
  });
});
