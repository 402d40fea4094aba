import { expect, it } from 'vitest';
import {
  NORMAL_RATE,
  REDUCED_RATE,
  TaintingQueue,
  type TaintRate,
} from '../../../labs/cluster/controllers/node-lifecycle/tainting-queue.ts';
import { Host, Kernel, SECOND, sleep } from '../../../labs/cluster/kernel/index.ts';

it.each<[string, TaintRate, string, string[]]>([
  ['one every 10 s, in order', NORMAL_RATE, '', ['a 0', 'b 10', 'c 20']],
  ['one every 100 s at the secondary rate', REDUCED_RATE, '', ['a 0', 'b 100', 'c 200']],
  ['not at all at a rate of zero', 'never', '', []],
  ['unless they recover while they wait', NORMAL_RATE, 'b', ['a 0', 'c 10']],
])('failed nodes are tainted %s', (_rule, rate, recovered, expected) => {
  const kernel = new Kernel('tainting');
  const host = new Host(kernel, 'h', ['10.0.0.1']);
  const tainted: string[] = [];
  host.powerOn();
  host.spawn({
    argv: ['test'],
    streams: [],
    *program(process) {
      const queue = new TaintingQueue(process);
      queue.setRate(rate);
      for (const name of ['a', 'b', 'a', 'c']) queue.add(name);
      process.go(
        queue.run(function* (name) {
          tainted.push(`${name} ${Math.round(process.nowUs / SECOND)}`);
          return true;
        }),
      );
      yield* sleep(5 * SECOND);
      queue.remove(recovered);
      yield* sleep(300 * SECOND);
      return 0;
    },
  });
  kernel.run(400 * SECOND);
  expect(kernel.panics).toEqual([]);
  expect(tainted).toEqual(expected);
});
