const VALUE_MAX_CHARS = 120;

/**
 * Describes the first place where two scene files differ, since their lines are too long to read
 * in a diff. Returns undefined if they have the same scenes.
 */
export function findDifference(before: string, after: string): string | undefined {
  return compare(scenesOf(before), scenesOf(after), []);
}

/** The steps in both files whose commands print something else, so their text may be untrue. */
export function listChangedOutputs(before: string, after: string): string[] {
  const earlier = scenesOf(before);
  return Object.entries(scenesOf(after))
    .filter(([id, { outputs }]) => earlier[id] && compare(earlier[id].outputs, outputs, []))
    .map(([id]) => id);
}

function scenesOf(text: string): Record<string, { readonly outputs?: unknown }> {
  return Object.fromEntries(JSON.parse(text).scenes);
}

function compare(before: unknown, after: unknown, path: readonly string[]): string | undefined {
  if (!isObject(before) || !isObject(after)) {
    return before === after ? undefined : `${path.join('.')}: ${show(before)} → ${show(after)}`;
  }
  for (const key of Object.keys({ ...before, ...after })) {
    const found = compare(before[key], after[key], [...path, key]);
    if (found !== undefined) return found;
  }
  return undefined;
}

function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null;
}

function show(value: unknown): string {
  return JSON.stringify(value)?.slice(0, VALUE_MAX_CHARS) ?? 'nothing';
}
