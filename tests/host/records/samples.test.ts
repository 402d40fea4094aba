import { readFileSync } from 'node:fs';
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

it('has a test file for every shard, and lists only samples that exist', () => {
  for (let number = 1; sets.shardOfSamples(number).length > 0; number++) {
    const test = readFileSync(`tests/host/records/samples-${number}.full.test.ts`, 'utf8');
    expect(test).toContain(`testSamples(shardOfSamples(${number}))`);
  }
  const listed = [...sets.frozenSamples, ...Object.keys(sets.disturbedSamples)];
  expect(samples).toEqual(expect.arrayContaining(listed));
});
