// Checks that the docs cover the files that `npm run new` writes, and everything that a team's lab
// can import.
import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { expect, test } from 'vitest';
import * as api from '../../labs/lessons/kit/teams/for-teams.ts';
import { filesOf } from '../../scripts/generate/new.mjs';
import { courseFilesOf } from '../../scripts/generate/new/course.ts';

/** The names that none of these pages shows as code, either alone or as a call. */
function findUndocumented(names: readonly string[], ...pages: string[]): string[] {
  const text = pages.map((page) => readFileSync(page, 'utf8')).join('\n');
  return names.filter((name) => !text.includes(`\`${name}\``) && !text.includes(`\`${name}(`));
}

test.each([
  ['docs/authoring.md', filesOf('lab', 'NAME')],
  ['CONTRIBUTING.md', courseFilesOf('NAME')],
])('%s explains each source file of a new lab', (page, files) => {
  const names = [...files.keys()]
    .filter((path) => path.endsWith('.ts'))
    .map((path) => posix.basename(path));
  expect(names).toContain('lesson.ts');
  expect(findUndocumented(names, page)).toEqual([]);
});

test('every export of #course/lab is documented', () => {
  const pages = ['docs/authoring.md', 'docs/steps.md', 'docs/compatibility.md'];
  expect(findUndocumented(Object.keys(api), ...pages)).toEqual([]);
});
