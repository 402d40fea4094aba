import { existsSync, readdirSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { lessons } from '../../labs/lessons/index.ts';
import { readCosts, recordedFileOf } from '../../scripts/test/costs/cost.ts';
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

test.each(['quick', 'full'] as const)(
  'the costs of the %s set name only files that exist',
  (set) => {
    const files = Object.keys(readCosts(recordedFileOf(set)));
    expect(files).not.toEqual([]);
    const advice = `Rename or remove these in tests/costs/${set}.json`;
    expect(
      files.filter((file) => !existsSync(file)),
      advice,
    ).toEqual([]);
  },
);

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
