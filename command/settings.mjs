// Reads a team's settings file and validates it against settings.schema.json.
import { readFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { checkAccent } from './colours.mjs';
import { explainJsonError } from './json-errors.mjs';

/**
 * @typedef {object} Settings
 * @property {string} [name]
 * @property {string} [mark]  the text of an SVG file
 * @property {string} [chapters]  what the sidebar calls the team's own pages
 * @property {Partial<Record<'light' | 'dark', {accent?: string, lead?: string}>>} [colours]
 * @property {string} [footer]
 * @property {{github?: string, gitlab?: string, mail?: string}} [reports]
 * @property {string} [edits]
 * @property {'worker' | 'webcontainer'} [firstHost]
 * @property {'on' | 'off'} [webContainer]
 * @property {string} [webContainerKey]
 */

const schema = JSON.parse(readFileSync(new URL('settings.schema.json', import.meta.url), 'utf8'));

/**
 * Reads a file of settings. Errors: one line for each thing that is wrong in it.
 * @param {string} file
 * @param {(bytes: Uint8Array) => string} decode  a package's, which this folder can't import
 * @returns {Settings}
 */
export function readSettings(file, decode) {
  const { $schema: _, mark, ...settings } = parse(file, decode);
  if (mark === undefined) return settings;
  const name = `${file}: the mark file ${mark}`;
  const picture = read(resolve(dirname(file), mark), name, decode);
  if (!/<svg[\s>]/.test(picture)) throw new Error(`${name} is not an SVG image.`);
  return { ...settings, mark: picture };
}

function parse(file, decode) {
  const text = read(file, file, decode);
  let value;
  try {
    value = JSON.parse(text);
  } catch (error) {
    throw new Error(`${file}: ${explainJsonError(text, error)}`, { cause: error });
  }
  const findings = checkSettings(value);
  if (findings.length === 0) return value;
  throw new Error(findings.map((finding) => `${file}: ${finding}`).join('\n'));
}

const readErrors = new Map([
  ['ENOENT', "doesn't exist"],
  ['EISDIR', 'is a directory, not a file'],
  ['EACCES', "can't be read: permission denied"],
]);

function read(file, name, decode) {
  let bytes;
  try {
    bytes = readFileSync(file);
  } catch (error) {
    const reason = readErrors.get(error.code) ?? `can't be read: ${error.message}`;
    throw new Error(`${name} ${reason}.`, { cause: error });
  }
  const text = decode(bytes);
  if (!/[\0\ufffd]/.test(text)) return text;
  throw new Error(`${name} is not valid UTF-8. Save it with that encoding.`);
}

/**
 * What is wrong with settings, one sentence each.
 * @param {unknown} value
 * @returns {string[]}
 */
export function checkSettings(value) {
  const findings = check(schema, value, '');
  if (findings.length > 0) return findings;
  if (value.webContainer === 'off' && value.firstHost === 'webcontainer') {
    return ['firstHost is "webcontainer", but webContainer is "off". Remove one of them.'];
  }
  return Object.entries(value.colours ?? {}).flatMap(([theme, { accent }]) => {
    const finding = accent && checkAccent(theme, accent);
    return finding ? [`colours.${theme}.accent: ${finding}`] : [];
  });
}

/** The part of JSON Schema that ours uses. */
function check(rule, value, path) {
  if (rule.$ref !== undefined) return check(resolveRule(rule.$ref), value, path);
  if (rule.type === 'object') return checkObject(rule, value, path);
  const fits = rule.enum
    ? rule.enum.includes(value)
    : typeof value === 'string' && new RegExp(rule.pattern ?? '', 'u').test(value);
  if (fits) return [];
  return [`invalid ${path} ${JSON.stringify(value)}. ${rule.description}`];
}

function checkObject(rule, value, path) {
  const name = path || 'the file';
  if (typeof value !== 'object' || value === null || Array.isArray(value)) {
    return [`${name} must be a JSON object. ${rule.description}`];
  }
  const known = Object.keys(rule.properties).filter((key) => key !== '$schema');
  const keys = Object.keys(value);
  if (keys.length > (rule.maxProperties ?? Infinity)) {
    return [`${name} has ${list(keys)}. Keep only one.`];
  }
  if (keys.length < (rule.minProperties ?? 0))
    return [`${name} is empty. Set one of ${list(known)}.`];
  return keys.flatMap((key) => {
    const inner = path ? `${path}.${key}` : key;
    const own = Object.hasOwn(rule.properties, key) ? rule.properties[key] : undefined;
    if (own !== undefined) return check(own, value[key], inner);
    return [`unknown setting ${inner}. Valid settings are ${list(known)}.`];
  });
}

function resolveRule(reference) {
  return schema.definitions[reference.replace('#/definitions/', '')];
}

function list(names) {
  return names.length > 1 ? `${names.slice(0, -1).join(', ')} and ${names.at(-1)}` : names[0];
}
