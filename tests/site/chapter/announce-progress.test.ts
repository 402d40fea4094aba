import { signal } from '@preact/signals';
import { afterEach, expect, test, vi } from 'vitest';
import { announceProgress } from '../../../src/chapter/stepper/announce-progress.ts';
import type { LabSession } from '../../../src/lab/session/lab-session.ts';

afterEach(() => void vi.useRealTimers());

test('advice is spoken only if it lasts', () => {
  vi.useFakeTimers();
  const objecting = (why?: string) => [{ id: 'spoken', state: 'current', why }];
  const steps = signal(objecting());
  const session = {
    words: { steps: [{ id: 'spoken', tasks: [{ text: 'Stop etcd.' }] }] },
    shownStep: signal('spoken'),
    steps,
    lastSteps: signal(undefined),
    isReady: signal(true),
    isLive: signal(true),
    recordStore: { inputs: signal([{ input: { type: 'type', text: 'ls\r' } }]) },
  };
  const heard: string[] = [];
  announceProgress(
    session as unknown as LabSession,
    () => false,
    (text) => heard.push(text),
  );
  steps.value = objecting('etcd is still running.');
  vi.advanceTimersByTime(100);
  steps.value = objecting('That was the leader.');
  vi.runAllTimers();
  expect(heard).toEqual(['That was the leader.']);
});
