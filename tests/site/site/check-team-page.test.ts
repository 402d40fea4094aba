import { expect, test } from 'vitest';
import { findPageError } from '../../../src/site/check-team-page.ts';

const names = ['#course/Run.astro', '#course/Quiz.astro'];
const fault = (text: string): string => findPageError(new TextEncoder().encode(text), names);

test('typographic quotes in a page’s code are reported with their line', () => {
  const page = "---\ntitle: “Us”\n---\n\nimport Run from '#course/Run.astro';\n\n";
  expect(fault(`${page}<Run command="echo “hi”" />\n\nWe say “hi”.\n`)).toBe('');
  expect(fault(`${page}<Run command=“ls” />\n`)).toMatch(/^Line 7 has typographic quotes/);
  expect(fault(`${page}<Run\n  command=“ls”\n/>\n`)).toMatch(/^Line 8 /);
  expect(fault('---\n---\nimport Run from ‘#course/Run.astro’;\n')).toMatch(/^Line 3 /);
});

test('a page that is not UTF-8 is rejected', () => {
  expect(fault('\u{feff}Lübeck')).toBe('');
  expect(findPageError(new Uint8Array([0x4c, 0xfc, 0x62]), names)).toMatch(
    /^This file is not in UTF-8/,
  );
  expect(findPageError(new Uint8Array([0xff, 0xfe, 0x4c, 0]), names)).toMatch(
    /^This file is not in UTF-8/,
  );
});

test('an unknown #course import is reported with the valid ones', () => {
  expect(fault("---\n---\nimport Run from '#course/Runn.astro';\n")).toBe(
    "Line 3 imports '#course/Runn.astro'. The course has #course/Run.astro, #course/Quiz.astro.",
  );
});

test('a component that is used without an import is reported', () => {
  const page = '---\n---\n`<Quiz />`\n\n```mdx\n<Run />\n```\n';
  expect(fault(page)).toBe('');
  expect(fault(`${page}<Run command="ls" />\n`)).toBe(
    "Line 8 uses <Run>. Add `import Run from '#course/Run.astro';` below the frontmatter.",
  );
  expect(fault(`${page}import Run from './Run.astro';\n\n<Run />\n`)).toBe('');
});
