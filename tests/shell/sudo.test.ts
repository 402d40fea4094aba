import { expect, test } from 'vitest';
import { generations } from '../../labs/cluster/kernel/generations.ts';
import { makeMachine, runBash } from './run.ts';

test('sudo runs a command, passing on its streams, variables and exit code', () => {
  const outputOf = (line: string): string => {
    const { err, out } = runBash(line, makeMachine());
    return out + err;
  };
  expect(outputOf('echo hi | sudo cat; sudo false; echo $?')).toBe('hi\n1\n');
  expect(outputOf("sudo -E A=b c=d env | grep '^[Ac]='")).toBe('A=b\nc=d\n');
  expect(outputOf("sudo sh -c 'echo x > /opt/x; cat /opt/x'; sudo -i echo y")).toBe('x\ny\n');
  expect(outputOf('sudo nosuch; echo $?')).toBe('1\nsudo: nosuch: command not found\n');
  expect(outputOf('sudo -u nobody id')).toBe('sudo: unknown user nobody\n');
});

test.each([
  [4, 'root\n'],
  [5, '1 wrapped\n'],
])('in generation %i, sudo prints %j for a program that a script wraps', (generation, out) => {
  const machine = makeMachine();
  machine.kernel.settings = generations[generation - 1]!;
  machine.install('/srv/whoami', '#!/bin/sh\necho $A wrapped\n', 0o755);
  expect(runBash('PATH=/srv:$PATH; sudo A=1 whoami', machine).out).toBe(out);
});

test.each(['timeout 5 whoami', 'env whoami', 'xargs whoami', 'find /srv/whoami -exec whoami \\;'])(
  '`%s` finds the script too',
  (line) => {
    const machine = makeMachine();
    machine.install('/srv/whoami', '#!/bin/sh\necho wrapped\n', 0o755);
    expect(runBash(`export PATH=/srv:$PATH; true | ${line}`, machine).out).toBe('wrapped\n');
  },
);
