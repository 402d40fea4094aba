import { expect, test } from 'vitest';
import {
  ExperimentProgress,
  isExpectedOutcome,
} from '../../../src/document/predictions/experiment-progress.ts';

const experiment = ['Power off cp-2', "ssh cp-1 'date'; sleep 20; kubectl get nodes"];

test('an experiment still counts if typed with other line breaks, waits or quotes', () => {
  const progress = new ExperimentProgress(experiment);
  const actions = ['Power off cp-2', 'ssh cp-1  date', 'sleep 30', 'ls && kubectl get nodes'];
  expect(actions.map((action) => progress.add(action))).toEqual([false, false, false, true]);
});

test('running only an experiment’s last command doesn’t finish it', () => {
  expect(new ExperimentProgress(experiment).add('kubectl get nodes')).toBe(false);
});

test('`kubectl wait` can be skipped, unless it ends the experiment', () => {
  const [run, wait] = ['kubectl run a --image=nginx', 'kubectl wait --for=condition=Ready pod/a'];
  const skipped = new ExperimentProgress([run, wait, 'kubectl get pods']);
  expect([run, 'kubectl get pods'].map((line) => skipped.add(line))).toEqual([false, true]);
  const last = new ExperimentProgress([run, wait]);
  expect([run, wait].map((line) => last.add(line))).toEqual([false, true]);
});

test('the last command can be tried again', () => {
  const progress = new ExperimentProgress(['date', 'kubectl get nodes']);
  const lines = ['date', 'kubectl get nodes', 'ls', 'kubectl get nodes'];
  expect(lines.map((line) => progress.add(line))).toEqual([false, true, false, true]);
});

test.each([
  [0, 'No resources found', undefined, true],
  [1, 'error: context "kim" does not exist', undefined, false],
  [1, 'Error from server (Forbidden)', 'Forbidden', true],
  [1, 'error: context "kim" does not exist', 'Forbidden', false],
  [0, 'No resources found', 'Forbidden', false],
])(
  'exit code %i and output %j match the expected failure %j: %s',
  (code, output, fails, isExpected) => {
    expect(isExpectedOutcome({ code, output }, fails)).toBe(isExpected);
  },
);
