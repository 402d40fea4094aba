/**
 * Leaves out each change that was undone, along with the change that undid it.
 *
 * @param changes The changes to one file or field, oldest first.
 * @param restores Whether `later` brought back exactly what was there before `earlier`.
 * @param reverses Whether `later` took back `earlier` alone, and left the changes between them.
 */
export function dropUndone<T>(
  changes: readonly T[],
  restores: (later: T, earlier: T) => boolean,
  reverses: (later: T, earlier: T) => boolean = () => false,
): T[] {
  const standing: T[] = [];
  for (const change of changes) {
    const restored = standing.findIndex((one) => restores(change, one));
    const reversed = standing.findLastIndex((one) => reverses(change, one));
    if (restored >= 0) standing.length = restored;
    else if (reversed >= 0) standing.splice(reversed, 1);
    else standing.push(change);
  }
  return standing;
}
