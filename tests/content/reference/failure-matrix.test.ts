import { expect, test } from 'vitest';
import { layouts, readMatrix, simulate } from './failure-matrix.ts';

test('every column of the failure matrix is simulated, except Managed', () => {
  expect(Object.keys(readMatrix())).toEqual([...Object.keys(layouts), 'Managed']);
});

test('three stacked nodes survive the loss of one node but not two, as published', () => {
  const cells = simulate('3 stacked', ['1 control-plane node', '2 control-plane nodes']);
  expect(readMatrix()['3 stacked']).toMatchObject(cells);
});
