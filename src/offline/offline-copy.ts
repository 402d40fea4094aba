import { readStoredJson, writeStoredJson } from '../storage/stored.ts';

/** Stored beside the cache, so that every page can check for an offline copy cheaply. */
const MARK = 'quorate:kept-site:1';

export interface OfflineCopy {
  readonly build: string;
  /** An ISO date. */
  readonly since: string;
}

export function readOfflineCopy(): OfflineCopy | undefined {
  return readStoredJson(MARK) as OfflineCopy | undefined;
}

export function writeOfflineCopy(copy: OfflineCopy | undefined): void {
  writeStoredJson(MARK, copy);
}
