/* The screen reader setting, which is saved and applies to all terminals. */
import { effect, signal } from '@preact/signals';
import { readStored, writeStored } from '../browser-storage/stored.ts';

const KEY = 'quorate:screen-reader-mode:1';

export const isReaderMode = signal(readStored(KEY) === true);

effect(() => writeStored(KEY, isReaderMode.value || undefined));
