import { sizeOfText } from './base64.ts';

/**
 * Validates a name, label or key. Returns error messages, or an empty array if it's valid.
 *
 * Source: apimachinery util/validation/validation.go
 */
type NameRule = (text: string) => string[];

const LABEL = '[a-z0-9]([-a-z0-9]*[a-z0-9])?';
const SUBDOMAIN = `${LABEL}(\\.${LABEL})*`;
const QUALIFIED = '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]';
const LABEL_VALUE = '(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?';
const CONFIG_MAP_KEY = '[-._a-zA-Z0-9]+';

const ALPHANUMERIC_ENDS = 'and must start and end with an alphanumeric character';

const whole = new Map(
  [LABEL, SUBDOMAIN, QUALIFIED, LABEL_VALUE, CONFIG_MAP_KEY].map((pattern) => [
    pattern,
    new RegExp(`^(?:${pattern})$`),
  ]),
);

function matchesFully(pattern: string, text: string): boolean {
  return whole.get(pattern)!.test(text);
}

function formatRegexError(what: string, examples: readonly string[], pattern: string): string {
  const shown = examples.map((example) => `'${example}'`).join(',  or ');
  return `${what} (e.g. ${shown}, regex used for validation is '${pattern}')`;
}

/** Upstream always counts bytes, but only its messages about labels say so. */
export function atMost(text: string, length: number, unit = 'characters'): string[] {
  return sizeOfText(text) > length ? [`must be no more than ${length} ${unit}`] : [];
}

export const isDnsSubdomain: NameRule = (text) => {
  const errors = atMost(text, 253);
  if (matchesFully(SUBDOMAIN, text)) return errors;
  const what =
    "a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or " +
    `'.', ${ALPHANUMERIC_ENDS}`;
  return [...errors, formatRegexError(what, ['example.com'], SUBDOMAIN)];
};

export const isDnsLabel: NameRule = (text) => {
  const errors = atMost(text, 63);
  if (matchesFully(LABEL, text)) return errors;
  if (matchesFully(SUBDOMAIN, text)) return [...errors, 'must not contain dots'];
  const what =
    "a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', " +
    ALPHANUMERIC_ENDS;
  return [...errors, formatRegexError(what, ['my-name', '123-abc'], LABEL)];
};

/** Validates a label or annotation key, such as `app` or `example.com/app`. */
export const isQualifiedName: NameRule = (text) => {
  const what =
    "must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an " +
    'alphanumeric character';
  const parts = text.split('/');
  if (parts.length > 2) {
    const optional = " with an optional DNS subdomain prefix and '/' (e.g. 'example.com/MyName')";
    const rule = formatRegexError(what, ['MyName', 'my.name', '123-abc'], QUALIFIED);
    return [`a valid label key ${rule}${optional}`];
  }
  const name = parts.at(-1)!;
  const errors = parts.length === 2 ? prefixErrors(parts[0]!) : [];
  if (name === '') return [...errors, 'name part must be non-empty', nameShape(what)];
  errors.push(...atMost(name, 63, 'bytes').map((why) => `name part ${why}`));
  return matchesFully(QUALIFIED, name) ? errors : [...errors, nameShape(what)];
};

function nameShape(what: string): string {
  return `name part ${formatRegexError(what, ['MyName', 'my.name', '123-abc'], QUALIFIED)}`;
}

function prefixErrors(prefix: string): string[] {
  if (prefix === '') return ['prefix part must be non-empty'];
  return isDnsSubdomain(prefix).map((error) => `prefix part ${error}`);
}

export const isLabelValue: NameRule = (text) => {
  const errors = atMost(text, 63, 'bytes');
  if (matchesFully(LABEL_VALUE, text)) return errors;
  const what =
    "a valid label must be an empty string or consist of alphanumeric characters, '-', '_' or " +
    `'.', ${ALPHANUMERIC_ENDS}`;
  return [...errors, formatRegexError(what, ['MyValue', 'my_value', '12345'], LABEL_VALUE)];
};

export const isConfigMapKey: NameRule = (text) => {
  const errors = atMost(text, 253);
  if (matchesFully(CONFIG_MAP_KEY, text)) {
    if (text === '.' || text === '..') return [...errors, `must not be '${text}'`];
    return text.startsWith('..') ? [...errors, "must not start with '..'"] : errors;
  }
  const what = "a valid config key must consist of alphanumeric characters, '-', '_' or '.'";
  return [...errors, formatRegexError(what, ['key.name', 'KEY_NAME', 'key-name'], CONFIG_MAP_KEY)];
};

/** Validates a URL path segment, which is the only restriction on RBAC object names. */
export const isPathSegment: NameRule = (text) => {
  if (text === '.' || text === '..') return [`may not be '${text}'`];
  return ['/', '%']
    .filter((sign) => text.includes(sign))
    .map((sign) => `may not contain '${sign}'`);
};

/**
 * The alphabet for generated name suffixes. It has no vowels, to avoid spelling words.
 *
 * Source: apimachinery util/rand `alphanums`
 */
export const nameAlphabet = 'bcdfghjklmnpqrstvwxz2456789';
