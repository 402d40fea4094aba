import { parseScenes, type Scenes } from '../../../src/figures/scenes/scene-file.ts';

const VALUE_MAX_CHARS = 120;

/** Says how a scene file's new values differ from its old ones. Undefined means that they don't. */
export function describeChange(before: string, after: string): string | undefined {
  if (before === after) return undefined;
  if (before === '') return 'is new.';
  const earlier = maybeParse(before);
  if (!earlier) return 'was damaged or had a merge conflict.';

  const later = parseScenes(after);
  const difference = compare(Object.fromEntries(earlier), Object.fromEntries(later), []);
  if (difference === undefined) return undefined;
  const steps = listChangedOutputs(earlier, later).join(', ');
  const advice = steps && `\n  Reread these steps in the article. Their output changed: ${steps}`;
  return `changed, first at ${difference}${advice}`;
}

function maybeParse(text: string): Scenes | undefined {
  try {
    return parseScenes(text);
  } catch {
    return undefined;
  }
}

/** The steps in both files whose commands print something else, so their text may be untrue. */
function listChangedOutputs(earlier: Scenes, later: Scenes): string[] {
  return [...later]
    .filter(
      ([id, { outputs }]) => earlier.has(id) && compare(earlier.get(id)!.outputs, outputs, []),
    )
    .map(([id]) => id);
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
