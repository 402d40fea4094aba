import { expect } from 'vitest';
import { MILLISECOND, NullStream } from '../../../labs/cluster/kernel/index.ts';
import { makeMachine, textStream } from '../run.ts';

const STEPS_MAX = 200_000;

/** Runs a command on a new machine. Fails if it panics or keeps the clock from advancing. */
export function checkCommand(argv: readonly string[], input = 'a b\n1 2\n'): void {
  const machine = makeMachine({ '/srv/a': input });
  const { kernel } = machine;
  machine.spawn({
    program: machine.findProgram(argv[0]!, '/')!.program,
    argv,
    env: { PATH: '/usr/bin:/usr/sbin:/bin', a: 'a b', b: '2' },
    cwd: '/srv',
    streams: [textStream(input), new NullStream(), new NullStream()],
  });
  const untilUs = kernel.nowUs + 5 * MILLISECOND;
  kernel.run(untilUs, STEPS_MAX);
  if (kernel.panics[0]) throw kernel.panics[0].error;
  expect(kernel.nowUs).toBe(untilUs);
}
