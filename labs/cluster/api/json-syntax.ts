/** A JSON syntax error, with Go's message. */
export interface JsonSyntaxError {
  /** The number of bytes read, including the invalid one. */
  readonly offset: number;
  readonly text: string;
}

export const JSON_EOF = 'unexpected end of JSON input';

/** Returns a syntax error unless the text is exactly one JSON value. */
export function findJsonSyntaxError(text: string): JsonSyntaxError | undefined {
  const end = scanJson(text);
  if (typeof end !== 'number') return end;
  const at = skipSpace(text, end);
  return at < text.length ? syntaxError(text, at, 'after top-level value') : undefined;
}

/**
 * Scans one JSON value starting at `from`. Nesting depth is unlimited.
 *
 * Source: Go's encoding/json scanner.go
 *
 * @returns The index just past the value, or the syntax error.
 */
export function scanJson(text: string, from = 0): number | JsonSyntaxError {
  const open: ('{' | '[')[] = [];
  let at = skipSpace(text, from);
  let wants: 'value' | 'first value' | 'name' | 'first name' = 'value';
  for (;;) {
    const char = text[at] ?? '';
    const isEmpty =
      (wants === 'first value' && char === ']') || (wants === 'first name' && char === '}');
    if (isEmpty) {
      open.pop();
      at++;
    } else if (wants.endsWith('name')) {
      if (char !== '"') return syntaxError(text, at, 'looking for beginning of object key string');
      const end = scanString(text, at);
      if (typeof end !== 'number') return end;
      at = skipSpace(text, end);
      if (text[at] !== ':') return syntaxError(text, at, 'after object key');
      at = skipSpace(text, at + 1);
      wants = 'value';
      continue;
    } else if (char === '{' || char === '[') {
      open.push(char);
      at = skipSpace(text, at + 1);
      wants = char === '{' ? 'first name' : 'first value';
      continue;
    } else {
      const end = scanScalar(text, at);
      if (typeof end !== 'number') return end;
      at = end;
    }
    const next = scanClosingBrackets(text, at, open);
    if (typeof next !== 'number') return next;
    if (open.length === 0) return next;
    at = skipSpace(text, next + 1);
    wants = open.at(-1) === '{' ? 'name' : 'value';
  }
}

/** Skips the closing brackets after a value. Returns the index of the next comma or the end. */
function scanClosingBrackets(
  text: string,
  from: number,
  open: ('{' | '[')[],
): number | JsonSyntaxError {
  let at = from;
  while (open.length > 0) {
    at = skipSpace(text, at);
    if (text[at] === ',') return at;
    const isObject = open.at(-1) === '{';
    if (text[at] !== (isObject ? '}' : ']')) {
      return syntaxError(
        text,
        at,
        isObject ? 'after object key:value pair' : 'after array element',
      );
    }
    open.pop();
    at++;
  }
  return at;
}

function scanScalar(text: string, at: number): number | JsonSyntaxError {
  const char = text[at] ?? '';
  if (char === '"') return scanString(text, at);
  const word = ['true', 'false', 'null'].find((one) => one[0] === char);
  if (word !== undefined) {
    for (let next = 1; next < word.length; next++) {
      if (text[at + next] === word[next]) continue;
      return syntaxError(text, at + next, `in literal ${word} (expecting '${word[next]}')`);
    }
    return at + word.length;
  }
  if (!/[-\d]/.test(char)) return syntaxError(text, at, 'looking for beginning of value');
  return scanNumber(text, at);
}

function scanNumber(text: string, from: number): number | JsonSyntaxError {
  let at = from + (text[from] === '-' ? 1 : 0);
  const scanDigits = (why: string): JsonSyntaxError | undefined => {
    if (!isDigit(text[at])) return syntaxError(text, at, why);
    while (isDigit(text[at])) at++;
    return undefined;
  };
  if (text[at] === '0') at++;
  else {
    const fault = scanDigits('in numeric literal');
    if (fault) return fault;
  }
  if (text[at] === '.') {
    at++;
    const fault = scanDigits('after decimal point in numeric literal');
    if (fault) return fault;
  }
  if (text[at] === 'e' || text[at] === 'E') {
    at += /[-+]/.test(text[at + 1] ?? '') ? 2 : 1;
    const fault = scanDigits('in exponent of numeric literal');
    if (fault) return fault;
  }
  return at;
}

function scanString(text: string, from: number): number | JsonSyntaxError {
  for (let at = from + 1; ; at++) {
    const char = text[at] ?? '';
    if (char === '"') return at + 1;
    if (char < ' ') return syntaxError(text, at, 'in string literal');
    if (char !== '\\') continue;
    at++;
    if (text[at] === 'u') {
      for (let digit = 0; digit < 4; digit++) {
        at++;
        if (/[\da-f]/i.test(text[at] ?? '')) continue;
        return syntaxError(text, at, String.raw`in \u hexadecimal character escape`);
      }
    } else if (!'"\\/bfnrt'.includes(text[at] ?? '?')) {
      return syntaxError(text, at, 'in string escape code');
    }
  }
}

function isDigit(char: string | undefined): boolean {
  return char !== undefined && char >= '0' && char <= '9';
}

export function skipSpace(text: string, from: number): number {
  let at = from;
  while (at < text.length && ' \t\r\n'.includes(text[at]!)) at++;
  return at;
}

/** Go scans bytes, so it reports only the first byte of a multi-byte character. */
function syntaxError(text: string, at: number, where: string): JsonSyntaxError {
  const encoder = new TextEncoder();
  const before = encoder.encode(text.slice(0, at)).length;
  if (at >= text.length) return { offset: before, text: JSON_EOF };
  const byte = encoder.encode(text.slice(at, at + 2))[0]!;
  return { offset: before + 1, text: `invalid character ${quoteByte(byte)} ${where}` };
}

function quoteByte(byte: number): string {
  const char = String.fromCharCode(byte);
  if (char === "'") return String.raw`'\''`;
  if (char === '"') return `'"'`;
  if (byte < 0x20 || (byte >= 0x7f && byte <= 0xa0) || byte === 0xad) {
    const named = { '\n': String.raw`\n`, '\r': String.raw`\r`, '\t': String.raw`\t` }[char];
    const hex = byte.toString(16).padStart(byte < 0x80 ? 2 : 4, '0');
    return `'${named ?? `\\${byte < 0x80 ? 'x' : 'u'}${hex}`}'`;
  }
  return char === '\\' ? String.raw`'\\'` : `'${char}'`;
}
