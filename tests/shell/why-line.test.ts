import { expect, test } from 'vitest';
import { findWhyQuery } from '../../labs/host/reporter/why-query.ts';
import { LabDriver } from '../transcripts/lab-driver.ts';

test.each([
  ['why', { subject: 'command' }],
  [' why? ', { subject: 'command' }],
  ['why pod web -n shop', { subject: 'pod/web', namespace: 'shop' }],
  ['whyever', undefined],
  ['why | grep Cause', undefined],
  ['why; nosuch', undefined],
])('the line %j asks %j', (line, query) => {
  expect(findWhyQuery(line, 127)).toEqual(query);
});

test('`why` explains the last command, and is still no program', () => {
  const lab = new LabDriver();
  const run = (line: string): string => lab.run(line).join('\n');
  run('! open playground/etcd-3');
  run('! power-off etcd-1');
  run('! power-off etcd-2');
  run('$ etcdctl put a b');
  const answer = run('$ why');
  expect(answer).toMatch(/^Cause: .* you powered off etcd-2/m);
  expect(answer).not.toContain('not found');
  expect(run('$ echo $?')).toBe('127');
  expect(run('$ why | cat')).toMatch(/command not found\n.*on a line of its own/);
  expect(run('$ help')).toContain('why your last command failed');
  expect(run('$ help | grep -c why')).toBe('0');
  run('$ alias why="echo mine"');
  expect(run('$ why')).toBe('mine');
});
