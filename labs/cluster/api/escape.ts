/**
 * Percent-encodes a URL component. Lone surrogates become U+FFFD, as they would in Go, because
 * `encodeURIComponent` throws on them.
 */
export function escapeUrl(text: string): string {
  return encodeURIComponent(text.replace(/\p{Surrogate}/gu, '\ufffd'));
}
