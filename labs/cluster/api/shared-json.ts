/*
 * Simulated processes share one heap, so they can share one parsed copy of a JSON text. That is
 * only safe if nobody modifies it, which tests enforce by freezing every shared value.
 *
 * Stored objects, watch events, etcd proposals, decoded certificates and everything that a
 * `ResourceClient` sends or returns are shared. A response's text is built only if a client such as
 * kubectl reads it.
 */
import { BoundedCache } from './bounded-cache.ts';

/** Longer texts aren't cached, to bound memory use. */
export const SHARED_LENGTH_MAX = 16_000;

let isFreezing = false;

/** For tests: from now on, modifying a shared value throws. */
export function freezeSharedValues(): void {
  isFreezing = true;
}

/** Marks a value as shared. Neither it nor anything in it may be modified afterwards. */
export function share<T>(value: T): T {
  if (isFreezing) freeze(value);
  return value;
}

function freeze(value: unknown): void {
  if (typeof value !== 'object' || value === null || Object.isFrozen(value)) return;
  Object.freeze(value);
  for (const inner of Object.values(value)) freeze(inner);
}

/** Caches the results of `parse`, which must be pure. They are shared between its callers. */
export function memoizeShared<T>(
  entriesMax: number,
  parse: (text: string) => T,
): (text: string) => T {
  const results = new BoundedCache<string, T>(entriesMax);
  return (text) => {
    if (text.length > SHARED_LENGTH_MAX) return parse(text);
    let result = results.get(text);
    if (result === undefined) results.set(text, (result = share(parse(text))));
    return result;
  };
}

const values = new BoundedCache<string, unknown>(128);

/** `JSON.parse`, for a caller that treats the result as read-only. */
export function parseShared(text: string): unknown {
  if (text.length > SHARED_LENGTH_MAX) return JSON.parse(text);
  let value = values.get(text);
  if (value === undefined) values.set(text, (value = share(JSON.parse(text))));
  return value;
}

/** `JSON.stringify`, for a value that won't be modified, so that `parseShared` can return it. */
export function stringifyShared(value: object): string {
  const text = JSON.stringify(value);
  if (text.length <= SHARED_LENGTH_MAX && isPlainJson(value)) values.set(text, share(value));
  return text;
}

/**
 * Whether serializing and parsing would give an equal value. An undefined field wouldn't survive,
 * and a parser may refuse deep nesting.
 */
export function isPlainJson(value: unknown, depthLeft = 100): boolean {
  if (typeof value === 'string' || typeof value === 'boolean' || value === null) return true;
  if (typeof value === 'number') return Number.isFinite(value) && !Object.is(value, -0);
  if (typeof value !== 'object' || depthLeft === 0) return false;
  if (Array.isArray(value)) {
    for (const item of value) if (!isPlainJson(item, depthLeft - 1)) return false;
    return true;
  }
  if (Object.getPrototypeOf(value) !== Object.prototype) return false;
  for (const key in value) {
    // Copying a field with this name would set the copy's prototype instead.
    if (key === '__proto__') return false;
    if (!isPlainJson(value[key as keyof typeof value], depthLeft - 1)) return false;
  }
  return true;
}
