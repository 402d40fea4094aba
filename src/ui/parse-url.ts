/** `URL.parse`, which the oldest supported browsers lack. Undefined if it isn't an absolute URL. */
export function parseUrl(text: string): URL | undefined {
  try {
    return new URL(text);
  } catch {
    return undefined;
  }
}
