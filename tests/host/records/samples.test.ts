import { expect, it } from 'vitest';
import { lessons } from '../../../labs/lessons/index.ts';
import { expectSampleOpens, quickSamples, samples } from './replay-sample.ts';

it.each(quickSamples)('the saved lab %s is fully restored', expectSampleOpens);

it('has a sample of every lesson', () => {
  const ids = lessons.map(({ words }) => words.id);
  const missing = ids.filter((id) => !samples.some((name) => name.endsWith(`/${id}`)));
  expect(missing, 'Run `npm run record`').toEqual([]);
});
