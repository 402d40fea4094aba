import { readStoredJson, writeStoredJson } from '../storage/stored.ts';
import { pageKey } from './answers.ts';

/** Whether a prediction's answer was shown without a guess. */
export function wasRevealed(question: string): boolean {
  return readRevealed().includes(question);
}

export function saveRevealed(question: string): void {
  writeStoredJson(pageKey('revealed-predictions'), [...new Set([...readRevealed(), question])]);
}

function readRevealed(): unknown[] {
  const stored = readStoredJson(pageKey('revealed-predictions'));
  return Array.isArray(stored) ? stored : [];
}
