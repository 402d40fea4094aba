import { expect, test } from 'vitest';
import { isNamed, type Question } from '../../../../src/lab/terminal/table-cells.ts';

test.each<[Question, string, boolean]>([
  [{ text: 'Read the `RESTARTS` column.' }, 'RESTARTS', true],
  [{ text: 'List the pods with their nodes.' }, 'NODE', true],
  [{ text: 'List the pods, with their IPs.' }, 'IP', true],
  [{ text: 'Compare their statuses.' }, 'STATUS', true],
  [{ text: 'Find its ports.' }, 'PORT(S)', true],
  [{ text: 'Who leads?', hint: 'Read `IS LEADER`.' }, 'IS LEADER', true],
  [{ text: 'List the pods.', hint: 'They run on a node.' }, 'NODE', false],
  [{ text: 'Run `kubectl get nodes,pods`.', command: 'kubectl get nodes,pods' }, 'NODE', false],
])('%j names %s: %s', (task, heading, expected) => {
  expect(isNamed(heading, task)).toBe(expected);
});
