import { expect, test } from 'vitest';
import { makeMachine, runBash } from './run.ts';

test('tar creates, lists and extracts an archive, and reports errors', () => {
  const machine = makeMachine({ '/srv/a/hällo.txt': 'ü\n', '/srv/a/b/no-end': 'x' });
  const outputOf = (line: string): string => {
    const { err, out } = runBash(line, machine);
    return out + err;
  };
  expect(outputOf('mkdir b; tar cf - a | tar xf - -C b; cat b/a/hällo.txt b/a/b/no-end')).toBe(
    'ü\nx',
  );
  expect(outputOf('tar cf - a | tar tv | grep no-end')).toMatch(
    /^-rw-r--r-- root\/root +1 \d{4}-\d\d-\d\d \d\d:\d\d a\/b\/no-end\n$/,
  );
  expect(outputOf('tar cf all.tar a nosuch; echo $?')).toBe(
    '2\ntar: nosuch: Cannot stat: No such file or directory\n' +
      'tar: Exiting with failure status due to previous errors\n',
  );
  expect(outputOf('echo frob | tar x')).toContain('This does not look like a tar archive');
});

test('tar handles a file name of more than 100 characters', () => {
  const name = 'n'.repeat(120);
  const machine = makeMachine();
  machine.files.write(`/srv/${name}`, 'x');
  expect(runBash(`tar cf - ${name} | tar t`, machine).out).toBe(`${name}\n`);
});
