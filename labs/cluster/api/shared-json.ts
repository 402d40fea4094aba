/**
 * The size of the parse cache. Every API server parses the same etcd values, and many informers
 * parse the same watch events, so the cache lets them share one result. This is safe as long as
 * callers never modify that result.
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

/** Caches `value` as the result of parsing `text`. It must be plain JSON and never be modified. */
export function shareParsed(text: string, value: unknown): void {
  if (text.length > LENGTH_MAX) return;
  values.set(text, value);
  if (values.size > ENTRIES_MAX) values.delete(values.keys().next().value!);
}
