/*
 * The file that says which committed scenes are up to date. Each line has a scene file's path, and
 * one hash of its lab's sources and its own text. So the line stops matching if either changes.
 *
 * A line that doesn't match does no harm. That lets git merge the file by keeping both sides' lines
 * (see .gitattributes), and damage to it only makes the affected labs run again.
 */
import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';

export const HASH_FILE = 'labs/scene-hashes.txt';

const HASH_CHARS = 16;
const ENTRY = new RegExp(`^labs/\\S+ [0-9a-f]{${HASH_CHARS}}$`);

export function formatEntry(file: string, text: string, labHash: string): string {
  const hash = createHash('sha256').update(labHash).update(text).digest('hex');
  return `${file} ${hash.slice(0, HASH_CHARS)}`;
}

/** The lines that are intact. */
export function readEntries(): string[] {
  return readText(HASH_FILE)
    .split('\n')
    .filter((line) => ENTRY.test(line));
}

/** Reads a file without the BOM and CRLF that an editor may add. A missing file is empty. */
export function readText(file: string): string {
  if (!existsSync(file)) return '';
  return readFileSync(file, 'utf8')
    .replace(/^\uFEFF/, '')
    .replaceAll('\r\n', '\n');
}
