import { expect, it } from 'vitest';
import { findRunBlocks } from '../../../src/document/run/run-marks.ts';

const blocks = ['get', 'stop', 'scale', 'wait', 'start', 'get'];

it.each([
  ['in order', blocks, [0, 1, 2, 3, 4, 5]],
  ['when one command appears in two distant blocks', ['get', 'get', 'ls'], [0]],
  ['from the middle', ['start', 'get'], [4, 5]],
  ['out of order', ['wait', 'stop', 'get'], [3, 1, 5]],
])('marks the right code blocks when their commands ran %s', (_, done, marked) => {
  expect([...findRunBlocks(blocks, done)]).toEqual(marked);
});
