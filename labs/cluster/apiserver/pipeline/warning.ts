/** Once all warnings together exceed this many characters, each is truncated to `ONE_MAX`. */
const ALL_MAX = 4_096;
const ONE_MAX = 256;

/**
 * Formats the `Warning` header, or returns undefined if there are no warnings. Unlike upstream,
 * multiple warnings share one comma-separated header.
 *
 * Source: apiserver endpoints/filters/warning.go; apimachinery util/net `NewWarningHeader`
 */
export function formatWarnings(warnings: readonly string[]): string | undefined {
  const texts = [...new Set(warnings)].filter((text) => !/\p{Cc}/u.test(text));
  if (texts.length === 0) return undefined;
  const isLong = texts.join('').length > ALL_MAX;
  let left = isLong ? ALL_MAX : Infinity;
  const shown: string[] = [];
  for (const text of texts) {
    if (left <= 0) break;
    const short = isLong ? text.slice(0, ONE_MAX) : text;
    left -= short.length;
    shown.push(`299 - "${short.replace(/["\\]/g, '\\$&')}"`);
  }
  return shown.join(', ');
}
