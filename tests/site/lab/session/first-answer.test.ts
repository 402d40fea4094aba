import { signal } from '@preact/signals';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { followFirstAnswer } from '../../../../src/lab/session/first-answer.ts';
import type { Action } from '../../../../src/lab/session/queue/action.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function bootWithKeys(text: string) {
  const onCommand = new Set<(line: string, code: number) => void>();
  const [isReady, early] = [signal(false), signal<Action[]>([])];
  const isPending = followFirstAnswer({ isReady, onCommand }, early);
  early.value = [{ kind: 'keys', terminal: 'workstation', text }];
  vi.advanceTimersByTime(5_000);
  early.value = [];
  isReady.value = true;
  return { early, isPending, isReady, onCommand };
}

test('later downloads wait for a command that was entered during the boot', () => {
  const { isPending, onCommand } = bootWithKeys('kubectl get nodes\r');
  for (const listener of onCommand) listener('kubectl get nodes', 0);
  expect(isPending.value).toBe(true);
  vi.advanceTimersByTime(100);
  expect(isPending.value).toBe(false);
});

test('they wait only a second for a command that never ends', () => {
  const { isPending } = bootWithKeys('kubectl get pods -w\r');
  vi.advanceTimersByTime(999);
  expect(isPending.value).toBe(true);
  vi.advanceTimersByTime(1);
  expect(isPending.value).toBe(false);
});

test('they wait neither for an unfinished line nor for a later run', () => {
  const { early, isPending, isReady } = bootWithKeys('kubectl get');
  expect(isPending.value).toBe(false);
  isReady.value = false;
  early.value = [{ kind: 'command', terminal: 'workstation', text: 'ls' }];
  expect(isPending.value).toBe(false);
});
