import { expect, test } from 'vitest';
import { sampled } from '../../sampling.ts';
import { layouts, readMatrix, simulate } from './failure-matrix.ts';

test.each(sampled(Object.keys(layouts), { ci: ['3 stacked'] }))(
  'the failure matrix’s column "%s" matches the simulator',
  (column) => {
    const published = readMatrix()[column]!;
    expect(simulate(column, Object.keys(published))).toEqual(published);
  },
);
