/* The screen reader setting, which is saved and applies to all terminals. */
import { effect, signal } from '@preact/signals';
import { readStoredJson, writeStoredJson } from '../../storage/stored.ts';

const KEY = 'quorate:screen-reader-mode:1';

export const isReaderMode = signal(readStoredJson(KEY) === true);

effect(() => writeStoredJson(KEY, isReaderMode.value || undefined));

/** Alt+Shift+S. On a Mac those keys type another character, so the key's position counts too. */
export function isReaderModeShortcut(event: KeyboardEvent): boolean {
  const { altKey, code, ctrlKey, key, metaKey, shiftKey } = event;
  const isS = /^[a-z]$/i.test(key) ? key.toUpperCase() === 'S' : code === 'KeyS';
  return isS && altKey && shiftKey && !ctrlKey && !metaKey;
}
