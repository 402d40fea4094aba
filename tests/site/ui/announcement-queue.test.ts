import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { AnnouncementQueue, PENDING_MESSAGES_MAX } from '../../../src/ui/announcement-queue.ts';

let spoken: string[];
let queue: AnnouncementQueue;

beforeEach(() => {
  vi.useFakeTimers();
  spoken = [];
  queue = new AnnouncementQueue((texts) => spoken.push(...texts));
});
afterEach(() => vi.useRealTimers());

test('speaks the output, the task, the explanation and then the cluster', () => {
  for (const kind of ['cluster', 'explanation', 'task', 'output'] as const) {
    queue.add({ kind, text: kind });
    vi.advanceTimersByTime(50);
  }
  vi.runAllTimers();
  expect(spoken).toEqual(['output', 'task', 'explanation', 'cluster']);
});

test('drops the news of a fault that was undone, and keeps the rest', () => {
  queue.add({ kind: 'cluster', text: 'cp-1 powered off.' });
  queue.add({ kind: 'task', text: 'Undid Power off cp-1.' });
  queue.dropClusterNews();
  vi.runAllTimers();
  expect(spoken).toEqual(['Undid Power off cp-1.']);
});

test('says a message once, but repeats what a program repeats', () => {
  for (let round = 0; round < 2; round++) {
    for (const kind of ['task', 'task', 'output'] as const) queue.add({ kind, text: kind });
    vi.advanceTimersByTime(200);
  }
  expect(spoken).toEqual(['output', 'task', 'output']);
});

test('keeps only the newest cluster news while it’s speaking', () => {
  queue.add({ kind: 'output', text: 'long '.repeat(40) });
  for (const text of ['first', 'second', 'third']) {
    queue.add({ kind: 'cluster', text, topic: 'narration' });
    vi.advanceTimersByTime(2_000);
  }
  vi.runAllTimers();
  expect(spoken.slice(1)).toEqual(['third']);
});

test('a flood of output neither grows the queue nor pushes out a task', () => {
  queue.add({ kind: 'task', text: 'Done' });
  for (let line = 1; line <= 100; line++) queue.add({ kind: 'output', text: `${line}` });
  vi.runAllTimers();
  expect(spoken).toHaveLength(PENDING_MESSAGES_MAX);
  expect(spoken.slice(-2)).toEqual(['100', 'Done']);
});

test('a steady stream doesn’t postpone speech forever', () => {
  for (let line = 0; line < 12; line++) {
    queue.add({ kind: 'output', text: `${line}` });
    vi.advanceTimersByTime(100);
  }
  expect(spoken).toContain('0');
});

test('keeps the news on each subject, until the reader turns to another step', () => {
  for (const topic of ['pod', 'node']) queue.add({ kind: 'cluster', text: topic, topic });
  vi.runAllTimers();
  queue.add({ kind: 'cluster', text: 'late', topic: 'pod' });
  queue.add({ kind: 'reply', text: 'Step 2', topic: 'step' });
  vi.runAllTimers();
  expect(spoken).toEqual(['pod', 'node', 'Step 2']);
});

test('cluster news waits for a pause in typing, but not for speech that typing has cut off', () => {
  queue.add({ kind: 'output', text: 'long '.repeat(50) });
  queue.add({ kind: 'cluster', text: 'The API is down.' });
  for (let keys = 0; keys < 10; keys++) {
    vi.advanceTimersByTime(300);
    queue.handleTyping();
  }
  expect(spoken).toHaveLength(1);
  vi.advanceTimersByTime(1_000);
  expect(spoken[1]).toBe('The API is down.');
});
