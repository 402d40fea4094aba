/* The order in which a reader sees a question's options. Stored format: option-seed 1. */
import { readStoredText, writeText } from '../storage/stored.ts';

const KEY = 'quorate:option-seed:1';

/** It's empty if the browser stores nothing, so that the order survives a reload there too. */
export function readSeed(): string {
  if (readStoredText(KEY) === undefined) writeText(KEY, String(Math.random()));
  return readStoredText(KEY) ?? '';
}

/** The same seed always gives the same order. */
export function shuffle<T>(items: readonly T[], seed: string): T[] {
  const rank = (item: T): number => hash(items.indexOf(item) + seed);
  return items.toSorted((a, b) => rank(a) - rank(b));
}

export function hash(text: string): number {
  let value = 1;
  for (const character of text) {
    value = Math.imul(value ^ character.charCodeAt(0), 0x5bd1e995);
    value ^= value >>> 15;
  }
  return value >>> 0;
}
