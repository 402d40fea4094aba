// For every task, the same action on another target mustn't tick, and equivalent commands must.
import { expect, test } from 'vitest';
import { labs } from '../../../labs/lessons/index.ts';
import { askedFor, sample } from '../../depth.ts';
import { inShard } from '../../shard.ts';
import { isSelected } from '../selected-lessons.ts';
import { tryVariants } from './try-variants.ts';

/** Together, these have every kind of check. */
const IN_CI = [
  'essentials-control-plane',
  'essentials-worker-nodes',
  'controllers',
  'proxy',
  'stacked',
];

const selected = sample(
  'answers derived from tasks',
  labs.filter(({ declared, words }) => declared && isSelected(words.id)),
  ({ words }) => [...IN_CI, ...askedFor].includes(words.id),
);

test.each(inShard(selected))(
  '$words.id judges the answers derived from its tasks',
  async (lesson) => {
    const { equivalent, problems, wrong } = await tryVariants(lesson);
    expect(problems).toEqual([]);
    if (IN_CI.includes(lesson.words.id)) expect(Math.min(equivalent, wrong)).toBeGreaterThan(3);
  },
);
