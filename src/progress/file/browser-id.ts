/* Names this browser in the files that are exported from a path. Stored format: browser-id 1. */
import { readStoredJson, writeStoredJson } from '../../storage/stored.ts';

const KEY = 'quorate:browser-id:1';
const ID_BYTES = 8;

export function identifyBrowser(): string {
  const stored = readStoredJson(KEY);
  if (typeof stored === 'string' && stored !== '') return stored;

  // `randomUUID` is missing on a site that's served over HTTP.
  const bytes = [...crypto.getRandomValues(new Uint8Array(ID_BYTES))];
  const id = bytes.map((byte) => byte.toString(16).padStart(2, '0')).join('');
  writeStoredJson(KEY, id);
  return id;
}
