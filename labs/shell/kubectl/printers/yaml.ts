/**
 * Formats YAML as kubectl does: sorted keys, unindented lists, and strings quoted only when
 * necessary.
 *
 * Source: sigs.k8s.io/yaml over go-yaml v2: encode.go `stringv`, emitterc.go
 * `yaml_emitter_analyze_scalar`
 */
import { resolveScalar } from '../../../cluster/encoding/yaml/scalar.ts';

/** Keys longer than this are written in YAML's explicit form, `? key`, as go-yaml does. */
const SIMPLE_KEY_MAX = 128;

/** Characters that YAML forbids, or would take for a line break or a byte order mark. */
const UNPRINTABLE = /[^\n\u0020-\u007e\u00a0-\u2027\u202a-\ufefe\uff00-\ufffd]/g;

export function formatYaml(value: unknown): string {
  return `${block(value, '')}\n`;
}

function block(value: unknown, indent: string): string {
  if (Array.isArray(value) && value.length > 0) {
    return value.map((item) => `${indent}- ${inline(item, indent)}`).join('\n');
  }
  const entries = mapEntries(value);
  if (entries.length === 0) return indent + scalar(value, indent);
  return entries.map(([key, inner]) => entry(key, inner, indent)).join('\n');
}

function entry(key: string, value: unknown, indent: string): string {
  const name = key.includes('\n') ? doubleQuote(key) : quote(key);
  if (key.length <= SIMPLE_KEY_MAX) return `${indent}${name}:${field(value, indent)}`;
  return `${indent}? ${name}\n${indent}: ${inline(value, indent)}`;
}

/** Formats a value that starts on the same line as its `-` or `:` marker, which is at `indent`. */
function inline(value: unknown, indent: string): string {
  if (typeof value === 'string') return scalar(value, indent);
  return block(value, `${indent}  `).slice(indent.length + 2);
}

/** Formats the value that follows `key:`. */
function field(value: unknown, indent: string): string {
  if (Array.isArray(value) && value.length > 0) return `\n${block(value, indent)}`;
  if (mapEntries(value).length > 0) return `\n${block(value, `${indent}  `)}`;
  return ` ${scalar(value, indent)}`;
}

function mapEntries(value: unknown): [string, unknown][] {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return [];
  return Object.entries(value)
    .filter(([, inner]) => inner !== undefined)
    .sort(([a], [b]) => (a < b ? -1 : 1));
}

function scalar(value: unknown, indent: string): string {
  if (Array.isArray(value)) return '[]';
  if (typeof value === 'object' && value !== null) return '{}';
  if (typeof value !== 'string') return String(value);
  return value.includes('\n') ? literal(value, `${indent}  `) : quote(value);
}

/**
 * Formats a multi-line string as a literal block, or double-quotes it if it has trailing spaces or
 * unprintable characters.
 */
function literal(text: string, indent: string): string {
  if (/ (\n|$)/.test(text) || text.search(UNPRINTABLE) >= 0) return doubleQuote(text);
  const ends = /\n*$/.exec(text)![0].length;
  const chomping = ends === 0 ? '-' : ends === 1 && text !== '\n' ? '' : '+';
  const lead = /^[ \n]/.test(text) ? '2' : '';
  const lines = text.slice(0, text.length - Math.min(ends, 1)).split('\n');
  const body = lines.map((line) => (line === '' ? '' : indent + line)).join('\n');
  return `|${lead}${chomping}\n${body}`;
}

/** Strings that YAML 1.1 would parse as another type unless quoted. */
const nonStringPatterns = [
  /^(|~|null|Null|NULL|<<)$/,
  /^(y|Y|yes|Yes|YES|on|On|ON|n|N|no|No|NO|off|Off|OFF|true|True|TRUE|false|False|FALSE)$/,
  /^[-+]?(0b[01_]+|0o?[0-7_]+|0x[\da-fA-F_]+|\d[\d_]*)$/,
  /^[-+]?(\.\d+|\d[\d_]*(\.[\d_]*)?)([eE][-+]?\d+)?$/,
  /^[-+]?\d[\d_]*(:[0-5]?\d)+(\.[\d_]*)?$/,
  /^([-+]?\.(inf|Inf|INF)|\.(nan|NaN|NAN))$/,
  /^\d{4}-\d\d?-\d\d?([Tt ]\d|$)/,
];

function quote(text: string): string {
  const isAmbiguous =
    resolveScalar(text) !== text || nonStringPatterns.some((one) => one.test(text));
  if (isAmbiguous || text.search(UNPRINTABLE) >= 0) return doubleQuote(text);
  const isPlain = !/^[ #,[\]{}&*!|>'"%@`]|^[-?:]( |$)|^(---|\.\.\.)|: |:$| #| $/.test(text);
  return isPlain ? text : `'${text.replaceAll("'", "''")}'`;
}

/** A JSON string is valid YAML once the characters that YAML forbids are also escaped. */
function doubleQuote(text: string): string {
  return JSON.stringify(text).replace(
    UNPRINTABLE,
    (char) => `\\u${char.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')}`,
  );
}
