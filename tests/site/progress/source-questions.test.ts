import { expect, test } from 'vitest';
import { parseSourceQuestions } from '../../../src/progress/questions/from-source.ts';

const read = (body: string) =>
  parseSourceQuestions({ file: 'content/a.mdx', body, headingIds: ['one', 'two'] });

test('a prediction takes the heading above it, and its content explains the right option', () => {
  const body = `## One\n\n## Two\n\n### Three\n
<Predict ask="Is it up?" options={['\`Ready\`', { text: 'No', why: 'It is.' }]} right={0} ordered>
  It's **still** \`Ready\`.
</Predict>`;
  expect(read(body)).toEqual([
    {
      stored: { name: 'choice-is-it-up-', options: ['Ready', 'No'], right: 0 },
      isPrediction: true,
      heading: 'two',
      ask: 'Is it up?',
      options: [
        { text: '`Ready`', why: 'It’s still `Ready`.' },
        { text: 'No', why: 'It is.' },
      ],
      order: [0, 1],
    },
  ]);
});

test.each(['<Quiz questions={shared} />', '<Predict {...shared} />'])(
  '%s fails with the name of its file',
  (body) => {
    expect(() => read(body)).toThrow(/^content\/a\.mdx: .* must be static.*shared is not defined/);
  },
);
