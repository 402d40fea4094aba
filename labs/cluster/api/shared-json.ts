/**
 * Several API servers parse each etcd value, and several informers each watch event. This cache
 * lets them share one result. A hit equals a fresh parse, so it can't change what a lab does, as
 * long as callers never modify what they get.
 */
const ENTRIES_MAX = 64;
/** Texts with more characters than this aren't cached, to bound memory use. */
const LENGTH_MAX = 16_000;

const values = new Map<string, unknown>();

/** `JSON.parse`, for a caller that treats the result as read-only. */
export function parseShared(text: string): unknown {
  const known = text.length > LENGTH_MAX ? undefined : values.get(text);
  if (known !== undefined) return known;
  const value: unknown = JSON.parse(text);
  shareParsed(text, value);
  return value;
}

/** Saves the receivers of `text` from parsing it. `value` must be plain, read-only JSON. */
export function shareParsed(text: string, value: unknown): void {
  if (text.length > LENGTH_MAX) return;
  values.set(text, value);
  if (values.size > ENTRIES_MAX) values.delete(values.keys().next().value!);
}
