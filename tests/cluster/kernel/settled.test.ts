import { expect, test } from 'vitest';
import { Kernel } from '../../../labs/cluster/kernel/index.ts';

test('whenSettled runs after all events due now, before the clock advances', () => {
  const kernel = new Kernel('settled');
  const order: string[] = [];
  const note = (what: string) => () => void order.push(`${what} ${kernel.nowUs}`);
  kernel.after(5, () => {
    kernel.whenSettled(note('settled'));
    kernel.after(0, note('due'));
    kernel.after(1, note('later'));
  });
  kernel.run(10);
  expect(order).toEqual(['due 5', 'settled 5', 'later 6']);
  kernel.whenSettled(() => kernel.whenSettled(note('again')));
  kernel.settle();
  expect(order.at(-1)).toBe('again 10');
});
