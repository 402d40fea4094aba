import { isRecord } from './progress-data.ts';

/** FNV-1a over the data with sorted keys, so reformatting is harmless. Stored formats have it. */
export function checksumOf(data: unknown): string {
  const text = JSON.stringify(data, (_, value: unknown) =>
    isRecord(value) ? Object.entries(value).toSorted(([a], [b]) => (a < b ? -1 : 1)) : value,
  );
  let hash = 0x811c9dc5;
  for (let at = 0; at < text.length; at += 1) {
    hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193);
  }
  return (hash >>> 0).toString(16).padStart(8, '0');
}
