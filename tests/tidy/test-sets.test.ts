import { globSync, readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { lessons } from '../../labs/lessons/index.ts';
import { listNodeTests, quickSpecPattern, setOf } from '../../scripts/test/runner/test-sets.mjs';

const quick = listNodeTests('quick');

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
  expect([...quick, ...listNodeTests('full')].sort()).toEqual(all.sort());
});

test('a new test file is in the quick set unless its name says otherwise', () => {
  expect(setOf('tests/host/new.test.ts')).toBe('quick');
  expect(setOf('tests/host/new.full.test.ts')).toBe('full');
});

test.each([
  ['chromium search.spec.ts title', true],
  ['chromium lab-new.spec.ts title', true],
  ['chromium lab.full.spec.ts title @smoke', true],
  ['chromium lab.full.spec.ts title', false],
  ['chromium new.spec.ts like lab.full.spec.ts', true],
  ['chromium webcontainer\\moves.full.spec.ts title', false],
  ['firefox new.spec.ts title @smoke @firefox', false],
])('the browser test "%s" is in the quick set: %s', (title, isQuick) => {
  expect(new RegExp(quickSpecPattern).test(title)).toBe(isQuick);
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
      'tests/scripts/select-tests.test.ts',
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
    expect(quick).toContain('labs/lessons/playground/lesson.test.ts');
    expect(quick).toContain('labs/lessons/landing/lesson.test.ts');
    const tested = ['playground', 'landing', ...lessons.map(({ words }) => words.id)];
    // The kit holds code that lessons share.
    expect(foldersOf('labs/lessons').filter((id) => !tested.includes(id))).toEqual(['kit']);
  });
});
