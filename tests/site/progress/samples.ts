import { vi } from 'vitest';
import type { ChapterOutline } from '../../../src/progress/outline.ts';
import { Storage } from '../lab/timeline/storage.ts';

export const question = { name: 'choice-how-many', options: ['One', 'Two', 'Three'], right: 1 };

export const quorum: ChapterOutline = {
  page: '/quorum/',
  labs: [{ id: 'quorum', guided: ['leader', 'write'], unguided: ['task'] }],
  questions: [question],
};

export const result = {
  attempt: '3k7f2q',
  cause: 2,
  hints: 1,
  isSolutionShown: false,
  seconds: 240,
  date: '2026-12-26',
};

/** Replaces the browser's storage with one that holds `values` as JSON. */
export function useStorage(values: Record<string, unknown> = {}): Storage {
  const storage = new Storage();
  for (const [key, value] of Object.entries(values)) storage.setItem(key, JSON.stringify(value));
  vi.stubGlobal('localStorage', storage);
  return storage;
}
