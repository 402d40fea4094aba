import { readStored, writeStored } from '../lab/browser-storage/stored.ts';

/** Stored beside the cache, so that every page can check for an offline copy cheaply. */
const MARK = 'quorate:kept-site:1';

export interface Kept {
  readonly build: string;
  /** An ISO date. */
  readonly since: string;
}

export function readKept(): Kept | undefined {
  return readStored(MARK) as Kept | undefined;
}

export function writeKept(kept: Kept | undefined): void {
  writeStored(MARK, kept);
}
