/** The control code for Ctrl plus a key. Text that has no control code is returned unchanged. */
export function withControl(text: string): string {
  const code = text.toUpperCase().charCodeAt(0);
  const isControlled = text.length === 1 && code >= 0x40 && code <= 0x5f;
  return isControlled ? String.fromCharCode(code & 0x1f) : text;
}
