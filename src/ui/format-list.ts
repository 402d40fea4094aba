/** "a, b and c", or with a serial comma, "a, b, and c". */
export function formatList(items: readonly string[], { hasSerialComma = false } = {}): string {
  return new Intl.ListFormat(hasSerialComma ? 'en' : 'en-GB').format(items);
}
