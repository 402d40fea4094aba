import { editDistance } from './cobra.ts';

/** The name that `word` is probably a misspelling of. Returns undefined for an exact match. */
export function findNearMiss(word: string, names: readonly string[]): string | undefined {
  if (names.includes(word)) return undefined;
  const plain = word.toLowerCase().replaceAll(/[-_ ]/g, '');
  return names.find((name) => {
    const target = name.toLowerCase().replaceAll('-', '');
    // Two edits turn one short word into another, such as `type` into `time`.
    const allowed = target.length > 5 ? 2 : 1;
    if (Math.abs(plain.length - target.length) > allowed) return false;
    const distance = editDistance(plain, target);
    return distance <= allowed || (distance === 2 && sortLetters(plain) === sortLetters(target));
  });
}

/** A sentence that suggests the nearest name, or else lists them all. */
export function suggest(word: string, names: readonly string[]): string {
  const near = findNearMiss(word, names);
  return near === undefined ? `Use one of: ${names.join(', ')}.` : `Did you mean \`${near}\`?`;
}

function sortLetters(word: string): string {
  return [...word].sort().join('');
}
