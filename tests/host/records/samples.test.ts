import { expect, it } from 'vitest';
import { lessons } from '../../../labs/lessons/index.ts';
import { testSamples } from './replay-sample.ts';
import * as sets from './sample-sets.ts';
import { scenarios } from './scenarios.ts';

const samples = [...sets.sampleFiles.keys()];

testSamples(sets.quickSamples);

it('has a sample of every lesson and scenario', () => {
  const ids = [...lessons.map(({ words }) => words.id), ...Object.keys(scenarios)];
  const missing = ids.filter((id) => !samples.some((name) => name.endsWith(`/${id}`)));
  expect(missing, 'Run `npm run record`').toEqual([]);
});

it('has every sample in a set', () => {
  expect([...sets.quickSamples, ...sets.fullSetSamples].sort()).toEqual(samples.toSorted());
});
