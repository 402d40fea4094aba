import { expect, test } from 'vitest';
import { designs } from '../../../labs/lessons/essentials-five-nodes/steps.ts';
import { words } from '../../../labs/lessons/essentials-worker-nodes/steps.ts';
import { sceneBefore } from '../../../src/chapter/picture/step-scenes.ts';

test.each([
  ['not-ready', true],
  ['eviction', false],
])('the picture of %s shows how the step starts, not its result', async (id, isOn) => {
  const { machines } = await sceneBefore(
    words,
    words.steps.find((step) => step.id === id)!,
  );
  expect(machines.find(({ name }) => name === 'worker-1')).toMatchObject({ isOn });
});

test('a design that the reader chose has its own picture', async () => {
  const fourNodes = designs[0]!;
  const { machines } = await sceneBefore(fourNodes, fourNodes.steps[0]!);
  expect(machines.filter(({ role }) => role === 'control-plane')).toHaveLength(4);
});
