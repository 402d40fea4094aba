import { expect, test } from 'vitest';
import { readLabFile, type MarkdownLab } from '../../labs/markdown/index.ts';
import { fence } from './lab-files.ts';

const check = fence('sh check', 'test -e a');

function read(...blocks: string[]): MarkdownLab {
  return readLabFile(Buffer.from(blocks.join('\n\n')), 'untitled');
}

test.each([
  '##Second',
  '**Second**',
  '__Second:__',
  '2. **Second**',
  'Step 2: Second',
  '\\#\\# Second',
  '    ## Second',
  '**## Second**',
  '<h2>Second</h2>',
  'h2. Second',
])('%j gets a warning, and the steps keep the ids that readers have', (heading) => {
  const { steps, warnings } = read('## First', check, heading, 'Do it.', check);
  expect(warnings).toEqual([{ line: 7, message: expect.stringContaining('heading') }]);
  expect(steps.map(({ id }) => id)).toEqual(['first']);
});

test.each(['##First', '**First**', '#Title'])('%j above the only check gets a warning', (line) => {
  expect(read(line, check).warnings).toEqual([{ line: 1, message: expect.any(String) }]);
});

test('the warning quotes the marks that were typed', () => {
  expect(read('##Day two', check).warnings[0]!.message).toContain('after the `##`.');
});

test('captions, channels and comments in code get none', () => {
  const code = fence('sh', '##comment', 'touch a');
  const lab = read(
    '## First',
    '**Before you start**',
    '#platform can help.',
    code,
    check,
    '**Well done**',
  );
  expect(lab.warnings).toEqual([]);
});
