// For every task, the same action on another target mustn't tick, and equivalent commands must.
import { expect, test } from 'vitest';
import { labs } from '../../../labs/lessons/index.ts';
import { sampled } from '../../sampling.ts';
import { isSelected } from '../selected-lessons.ts';
import { tryVariants } from './try-variants.ts';

/** Together, these have every kind of check. */
const withEveryCheck = [
  'essentials-control-plane',
  'essentials-worker-nodes',
  'controllers',
  'proxy',
  'stacked',
];

const selected = sampled(
  labs.filter(({ declared }) => declared),
  { ci: withEveryCheck, deep: 9, name: ({ words }) => words.id },
).filter(({ words }) => isSelected(words.id));

test.each(selected)(
  '$words.id ticks each task for right answers, and for no wrong one',
  async (lesson) => {
    const { equivalent, problems, wrong } = await tryVariants(lesson);
    expect(problems.join('\n')).toBe('');
    if (withEveryCheck.includes(lesson.words.id))
      expect(Math.min(equivalent, wrong)).toBeGreaterThan(3);
  },
);
