import { h } from 'preact';
import { render } from 'preact-render-to-string';
import { expect, test } from 'vitest';
import Options from '../../../src/practice/widgets/Options.tsx';

test.each([
  ['Only `example.com`', 'Only example.com'],
  ['It stays `Pending`.', 'It stays Pending.'],
  ['It asks “Are you sure?”', 'It asks “Are you sure?”'],
])('the answer %s is shown as it was written', (text, shown) => {
  const options = [text, 'Another'].map((one) => ({ text: one, why: 'Because.' }));
  const question = { ask: 'Which?', options, order: [0, 1], right: 0 };
  const html = render(h(Options, { ...question, seed: 0, answer: 1, onAnswer() {}, children: '' }));
  const answer = /<b>(.*?)<\/b>/.exec(html)![1]!;
  expect(answer.replace(/<[^>]+>/g, '')).toBe(`Answer: ${shown}`);
});
