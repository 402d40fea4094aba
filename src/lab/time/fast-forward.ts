import { readStored, writeStored } from '../browser-storage/stored.ts';

const KEY = 'quorate:fast-forward:1';

/** Whether the reader wants waits fast-forwarded. The setting applies to every lab. */
export function readFastForward(): boolean {
  return readStored(KEY) !== false;
}

export function saveFastForward(isOn: boolean): void {
  writeStored(KEY, isOn);
}
