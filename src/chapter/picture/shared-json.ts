/*
 * JSON that holds each repeated object or array once. Most of a cluster is the same from one step
 * to the next, so this halves the size of a lab's scenes.
 */

/** A shorter value would save little, and compresses better than a reference to it. */
const SHARED_MIN_CHARS = 60;

interface Reference {
  readonly $shared: number;
}

export interface SharedJson {
  /** Each may refer to those before it. */
  readonly shared: readonly unknown[];
  readonly value: unknown;
}

export function shareRepeats(source: unknown): SharedJson {
  const counts = new Map<string, number>();
  const plain: unknown = JSON.parse(JSON.stringify(source));
  const count = (value: unknown): void => {
    const text = JSON.stringify(value);
    if (text.length < SHARED_MIN_CHARS) return;
    counts.set(text, (counts.get(text) ?? 0) + 1);
    // What's inside a repeat is never written a second time.
    if (counts.get(text) === 1) mapChildren(value, count);
  };
  count(plain);

  const shared: unknown[] = [];
  const references = new Map<string, Reference>();
  const share = (value: unknown): unknown => {
    const text = JSON.stringify(value);
    if ((counts.get(text) ?? 0) < 2) return mapChildren(value, share);
    if (!references.has(text)) {
      const content = mapChildren(value, share);
      references.set(text, { $shared: shared.push(content) - 1 });
    }
    return references.get(text);
  };
  return { shared, value: share(plain) };
}

/** The repeats in the result are one object, so don't modify it. */
export function restoreRepeats({ shared, value }: SharedJson): unknown {
  const restored: unknown[] = [];
  const restore = (part: unknown): unknown =>
    isReference(part) ? restored[part.$shared] : mapChildren(part, restore);
  for (const part of shared) restored.push(restore(part));
  return restore(value);
}

function isReference(value: unknown): value is Reference {
  return typeof value === 'object' && value !== null && '$shared' in value;
}

function mapChildren(value: unknown, map: (child: unknown) => unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(map);
  return Object.fromEntries(Object.entries(value).map(([key, child]) => [key, map(child)]));
}
