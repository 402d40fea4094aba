const named: Record<string, string> = {
  a: '\u0007',
  b: '\b',
  e: '\u001b',
  E: '\u001b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
  '\\': '\\',
};

/**
 * Decodes backslash escapes such as `\n`, `\033` and `\x1b`.
 * @param octal The prefix of an octal escape: '0' for `echo -e`, '' for `printf`.
 * @returns The text, with `isStopped` set if a `\c` cut it short.
 */
export function unescape(text: string, octal: '0' | ''): { text: string; isStopped: boolean } {
  const byte = `\\\\(?:${octal}[0-7]{1,3}|x[0-9a-fA-F]{1,2})`;
  const pattern = new RegExp(`((?:${byte})+)|\\\\(u[0-9a-fA-F]{1,4}|[abeEfnrtv\\\\c])`, 'g');
  const stop = /^(?:[^\\]|\\[^c])*?\\c/.exec(text);
  const source = stop ? stop[0].slice(0, -2) : text;
  const result = source.replace(pattern, (whole, bytes?: string, code = '') => {
    if (bytes !== undefined) return decodeBytes(bytes.split('\\').slice(1));
    if (code.startsWith('u')) return String.fromCharCode(parseInt(code.slice(1), 16));
    return named[code] ?? whole;
  });
  return { text: result, isStopped: stop !== null };
}

/** Decodes consecutive byte escapes together as UTF-8: `\xc3\xa9` is `é`. */
function decodeBytes(codes: readonly string[]): string {
  const bytes = codes.map((code) => {
    return code.startsWith('x') ? parseInt(code.slice(1), 16) : parseInt(code, 8) & 255;
  });
  return new TextDecoder('utf-8', { ignoreBOM: true }).decode(Uint8Array.from(bytes));
}
