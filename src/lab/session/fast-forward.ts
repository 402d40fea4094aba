import { readStoredJson, writeStoredJson } from '../../storage/stored.ts';

const KEY = 'quorate:fast-forward:1';

/** Whether the reader wants waits fast-forwarded. The setting applies to every lab. */
export function readFastForward(): boolean {
  return readStoredJson(KEY) !== false;
}

export function saveFastForward(isOn: boolean): void {
  writeStoredJson(KEY, isOn);
}
