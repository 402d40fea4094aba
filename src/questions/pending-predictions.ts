import { readStoredJson, writeStoredJson } from '../storage/stored.ts';
import { pageKey } from './answers.ts';

/** Whether a prediction's guess is stored but its answer hasn't been shown yet. */
export function isPending(question: string): boolean {
  return readPending().includes(question);
}

export function setPending(question: string, isWaiting: boolean): void {
  const pending = readPending().filter((name) => name !== question);
  if (isWaiting) pending.push(question);
  writeStoredJson(pageKey('pending-predictions'), pending.length > 0 ? pending : undefined);
}

function readPending(): unknown[] {
  const stored = readStoredJson(pageKey('pending-predictions'));
  return Array.isArray(stored) ? stored : [];
}
