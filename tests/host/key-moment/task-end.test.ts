import { expect, test } from 'vitest';
import { findKeyTaskEnd } from '../../../labs/host/key-moment/index.ts';
import type { Fault, RecordedInput } from '../../../labs/host/protocol/protocol.ts';
import { words } from '../../../labs/lessons/essentials-control-plane/steps.ts';
import type { Action } from '../../../labs/topology/action.ts';

const OFF: Fault = { kind: 'power-off', machine: 'cp-1' };
const ON: Fault = { kind: 'power-on', machine: 'cp-1' };

function inject(atUs: number, fault: Fault): RecordedInput {
  return { atUs, input: { type: 'fault', fault } };
}

function enter(atUs: number, line: string): RecordedInput {
  return { atUs, input: { type: 'type', terminal: 'workstation', text: `${line}\r` } };
}

function tasksOf(...solution: Action[]) {
  return [{ text: '', hint: '', solution }];
}

test.each([
  ['the solver’s wait', 1e6 - 1, [enter(1e6, 'sleep 30'), inject(31e6, ON)], 31e6, 31e6 - 1],
  ['a slow reader’s wait', 2e6, [enter(90e6, 'ls')], 90e6, 31e6],
  ['the wait of a reader who does nothing more', 2e6, [], 90e6, 31e6],
  ['the wait of a reader who sleeps for less', 2e6, [enter(3e6, 'sleep 5')], 90e6, 31e6],
  ['the time until an early repair', 2e6, [inject(9e6, ON)], 9e6, 9e6 - 1],
  ['the end of the last command', 40e6 - 1, [enter(40e6, 'ls')], 40e6, 40e6],
  ['no time that hasn’t passed', 2e6, [], 20e6, 2e6],
])('the lab’s key moment includes %s', (_, doneUs, later, nowUs, expected) => {
  const run = { record: [inject(1e6, OFF), ...later], commands: [], nowUs };
  expect(findKeyTaskEnd(tasksOf(OFF, 'sleep 30'), [doneUs], run)).toBe(expected);
});

test.each([
  ['the rest of the solution', ['make', 'check'], 8e6],
  ['a wait after that', ['make', 'check', 'sleep 3'], 11e6],
  ['no command of the next task', ['make'], 2e6],
])('after the tick, the key task includes %s', (_, solution, expected) => {
  const record = [enter(1e6, 'make'), enter(5e6, 'check')];
  const commands = [
    { atUs: 2e6, line: 'make' },
    { atUs: 8e6, line: 'check' },
  ];
  const run = { record, commands, nowUs: 90e6 };
  expect(findKeyTaskEnd(tasksOf(...solution), [2e6], run)).toBe(expected);
});

test.each(['controllers', 'scheduler'])('the key moment of %s is before the repair', (id) => {
  const { tasks = [] } = words.steps.find((step) => step.id === id)!;
  const found = [[], [inject(30, ON)]].map((record) =>
    findKeyTaskEnd(tasks, [10, 20, 30, 40], { record, commands: [], nowUs: 40 }),
  );
  expect(found).toEqual([30, 29]);
});
