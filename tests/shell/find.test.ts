import { expect, test } from 'vitest';
import { HOUR } from '../../labs/cluster/kernel/index.ts';
import { makeMachine, runBash } from './run.ts';

test('find selects files by size and age, and removes them with -exec', () => {
  const machine = makeMachine();
  runBash('mkdir -p /backup; touch /backup/old.db /backup/old.txt', machine, HOUR);
  machine.kernel.run(22 * 24 * HOUR + HOUR);
  runBash('printf 1234567890 > /backup/new.db', machine, HOUR);
  const outputOf = (line: string): string => {
    const { err, out } = runBash(line, machine, HOUR);
    return out + err;
  };
  expect(outputOf('find /backup -type f -size +9c')).toBe('/backup/new.db\n');
  expect(outputOf('find /backup -newer /backup/old.db -name "*.db"')).toBe('/backup/new.db\n');
  expect(outputOf('find /backup -name "*.db" -mmin -200')).toBe('/backup/new.db\n');
  expect(outputOf("find /backup -name '*.db' -mtime +21 -exec rm {} \\;")).toBe('');
  expect(outputOf('ls /backup')).toBe('new.db\nold.txt\n');
  expect(outputOf('find /backup -mtime x')).toBe("find: invalid argument `x' to `-mtime'\n");
  expect(outputOf('find /backup -perm 600')).toBe('find: -perm is not part of this lab\n');
});
