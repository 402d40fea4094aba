import { expect, it } from 'vitest';
import { LabDriver } from '../transcripts/lab-driver.ts';

const NO_TERMINAL = 'Pseudo-terminal will not be allocated because stdin is not a terminal.';

it.each([
  ['ssh -n etcd-1', [NO_TERMINAL, 'status 0']],
  ['ssh -qn etcd-1', ['status 0']],
  ['ssh -nt etcd-1 tty', [NO_TERMINAL, 'not a tty', 'status 1']],
  ['ssh -ntt etcd-1 "test -t 0"', ['Connection to etcd-1 closed.', 'status 0']],
])('%s gets a terminal only if it’s forced', (line, expected) => {
  const lab = new LabDriver();
  lab.run('! open playground/etcd-1');
  const output = lab.run(`$ ${line}; echo "status $?"`);
  expect(output.filter((one) => !one.startsWith('…'))).toEqual(expected);
});
