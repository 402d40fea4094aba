// Writes the committed scenes and their hashes. A file whose text is the same isn't touched.
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import {
  formatEntry,
  HASH_FILE,
  readEntries,
  readText,
} from '../../../src/figures/scenes/hash-file.ts';
import { committedFileOf, labHashOf } from '../../../src/figures/scenes/scene-cache.ts';

/** @param labHash from before the lab ran, since its lesson may have been edited meanwhile */
export function writeScenes(key: string, text: string, labHash: string): void {
  const file = committedFileOf(key);
  maybeWrite(file, text);
  const others = readEntries().filter((entry) => !isEntryOf(file, entry));
  writeEntries([...others, formatEntry(file, text, labHash)]);
}

/** Keeps one line for each of these keys, and drops whatever else a merge or a removed lab left. */
export function pruneHashFile(keys: readonly string[]): void {
  const entries = readEntries();
  const kept = keys.flatMap((key) => {
    const file = committedFileOf(key);
    const current = formatEntry(file, readText(file), labHashOf(key));
    if (entries.includes(current)) return current;
    // A stale line matches again if its lesson's edit is undone.
    return entries.find((entry) => isEntryOf(file, entry)) ?? [];
  });
  writeEntries(kept);
}

function isEntryOf(file: string, entry: string): boolean {
  return entry.startsWith(`${file} `);
}

function writeEntries(entries: readonly string[]): void {
  maybeWrite(HASH_FILE, `${entries.toSorted().join('\n')}\n`);
}

function maybeWrite(file: string, text: string): void {
  if (readText(file) === text) return;
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, text);
}
