/**
 * Resolves to false if the browser blocks the clipboard, or has none, as on a page that isn't
 * served over HTTPS. The caller should then let the reader copy the text by hand.
 */
export async function copyText(text: string): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    return false;
  }
}
