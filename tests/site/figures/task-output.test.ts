import { expect, test } from 'vitest';
import { excerpt } from '../../../src/figures/scenes/task-output.ts';

const numbers = (count: number): string =>
  Array.from({ length: count }, (_, at) => `<${at + 1}>`).join('\n');

test.each([
  [20, '<20>', numbers(20)],
  [30, '<1>', '<1>\n<2>\n<3>\n<4>\n…'],
  [30, '<10>', '…\n<7>\n<8>\n<9>\n<10>\n<11>\n<12>\n<13>\n…'],
  [21, '<21>', '…\n<18>\n<19>\n<20>\n<21>'],
])('an output of %i lines keeps those around %s', (count, expected, shown) => {
  expect(excerpt(numbers(count), expected)).toBe(shown);
});
