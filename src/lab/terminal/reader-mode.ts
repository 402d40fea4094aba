/* The screen reader setting, which is saved and applies to all terminals. */
import { effect, signal } from '@preact/signals';
import { readStoredJson, writeStoredJson } from '../browser-storage/stored.ts';

const KEY = 'quorate:screen-reader-mode:1';

export const isReaderMode = signal(readStoredJson(KEY) === true);

effect(() => writeStoredJson(KEY, isReaderMode.value || undefined));
