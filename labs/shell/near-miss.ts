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

/** Levenshtein distance. */
export function editDistance(a: string, b: string): number {
  let row = Array.from({ length: b.length + 1 }, (_, at) => at);
  for (let i = 1; i <= a.length; i++) {
    const next = [i];
    for (let j = 1; j <= b.length; j++) {
      const same = row[j - 1]! + (a[i - 1] === b[j - 1] ? 0 : 1);
      next.push(Math.min(same, row[j]! + 1, next[j - 1]! + 1));
    }
    row = next;
  }
  return row[b.length]!;
}
