import { expect, test } from 'vitest';
import { layouts, readMatrix, simulate } from './failure-matrix.ts';

test.each(Object.keys(layouts))(
  'the failure matrix’s column "%s" matches the simulator',
  (column) => {
    const published = readMatrix()[column]!;
    expect(simulate(column, Object.keys(published))).toEqual(published);
  },
);
