// A chapter shouldn't let its reader click through it without thinking.
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readChapter, readClickRuns } from './chapter-text.ts';

const CLICKS_MAX = 4;
/** The most commands in a collapsed answer. A reader would copy a longer one, not recall it. */
const FOLDED_MAX = 3;

const chapters = readdirSync('content', { recursive: true, encoding: 'utf8' })
  .filter((file) => file.endsWith('.mdx'))
  .map((file) => ({ file, text: readFileSync(`content/${file}`, 'utf8') }))
  .filter(({ text }) => /^lab: (?!playground\b|markdown$)/m.test(text));

test.each(chapters)(
  '$file asks the reader to decide something at least every four commands',
  ({ file, text }) => {
    expect(readClickRuns(text).filter(({ length }) => length > CLICKS_MAX)).toEqual([]);
    const goals = text.match(/<Try\b.*?<\/Try>/gs) ?? [];
    const sizes = goals.map((goal) => ({ goal, size: readChapter(file, goal).actions.length }));
    expect(sizes.filter(({ size }) => size === 0 || size > FOLDED_MAX)).toEqual([]);
  },
);

test('a prediction or a goal ends a run of commands, but prose and headings do not', () => {
  const run = '<Run command="ls" />\n';
  const text = `${run}## More\nText.\n${run}<Predict />\n${run}<Try goal="Go.">\n${run}</Try>\n`;
  expect(readClickRuns(text).map(({ length }) => length)).toEqual([2, 1, 0]);
});
