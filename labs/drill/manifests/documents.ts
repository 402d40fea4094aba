/* Finds the Kubernetes objects in files, with the line on which each one's document starts. */
import { legacyHookDecode } from '#encoding';
import { isFields, type Json, type JsonFields } from '../../cluster/api/index.ts';
import { parseDocuments, type Documents } from '../../cluster/encoding/yaml/yaml.ts';
import { normalizeText, straightenYaml } from '../../markdown/text.ts';
import type { ManifestsRequest } from '../../host/protocol/drill.ts';

export interface Place {
  readonly file: string;
  readonly line: number;
}

/** An object whose `apiVersion` and `kind` are strings. Nothing else is checked yet. */
export interface Found {
  readonly fields: JsonFields;
  readonly place: Place;
}

export interface Contents {
  readonly found: readonly Found[];
  /** Documents that aren't Kubernetes objects, such as a chart's values. */
  readonly skipped: readonly Place[];
}

export class ManifestError extends Error {
  constructor(place: Place | undefined, message: string) {
    super(place ? `${formatPlace(place)}: ${message}` : message);
  }
}

export const UNRENDERED =
  'This is a template that hasn’t been rendered. Use the output of `helm template`, ' +
  '`envsubst` or whichever tool fills it in.';
export const USE_KUSTOMIZE = 'use the output of `kubectl kustomize`.';

const DOCUMENT_TOO_LARGE =
  'This YAML document is too large to read in one piece. Split it with `---` lines, or use JSON.';

/** A zero-width match at the start of each line that starts or ends a document. */
const BOUNDARY = /^(?=(?:---|\.\.\.)(?:[\s#]|$))/m;
/** These make up most of the bytes of a typical install, and a drill needs nothing from them. */
const NOT_PARSED = /^kind: +["']?(?:CustomResourceDefinition|ConfigMap|Secret)["']? *$/m;
const TEMPLATE_ACTION = /^ *(?:- )?(?:[\w./-]+: +)?\{[{%]|\{\{.{0,80}\.(?:Values|Release)\./m;

export function readDocuments(files: ManifestsRequest['files']): Contents {
  const found: Found[] = [];
  const skipped: Place[] = [];
  let hasUnparsed = false;
  for (const { name, bytes } of files) {
    const file = printable(name);
    let line = 1;
    for (const document of replaceFences(decode(file, bytes)).split(BOUNDARY)) {
      const text = document.replace(/^(?:---|\.\.\.)/, '');
      const start = { file, line };
      line += countBreaks(document);
      refuseJoinedObjects(text, start);
      if (NOT_PARSED.test(text)) {
        hasUnparsed = true;
        continue;
      }
      const place = placeAt(start, text, text.search(/^[ \t]*[^\s#]/m));
      for (const value of parse(text, start).flatMap((one) => expandLists(one))) {
        if (isObject(value, place)) found.push({ fields: value, place });
        else skipped.push(place);
      }
    }
  }
  if (found.length > 0 || hasUnparsed) return { found, skipped };
  const where = files.length === 1 ? printable(files[0]!.name) : 'these files';
  throw new ManifestError(undefined, `There are no Kubernetes objects in ${where}.`);
}

export function formatPlace({ file, line }: Place): string {
  return `${file}:${line}`;
}

/** Makes the reader's text safe to put in a sentence that has `code` in backticks. */
export function printable(text: string): string {
  const plain = normalizeText(text.slice(0, 300)).replaceAll(/\s+/g, ' ').replaceAll('`', "'");
  return text.length > 300 ? `${plain}…` : plain;
}

/** Bytes that aren't UTF-8 can only be in comments and free text, which a drill drops. */
function decode(file: string, bytes: Uint8Array): string {
  const text = legacyHookDecode(bytes);
  if (!text.includes('\0')) return normalizeText(text);
  const why = 'This isn’t UTF-8 text. Unpack it if it’s an archive, or save it as UTF-8.';
  throw new ManifestError(placeAt({ file, line: 1 }, text, text.indexOf('\0')), why);
}

/** A Markdown fence becomes a document boundary. One indented further is part of a value. */
function replaceFences(text: string): string {
  const indent = /^\n*( *)(?:```|~~~)/.exec(text)?.[1] ?? '';
  return text.replaceAll(new RegExp(`^${indent}(?:\`{3}|~{3}).*`, 'gm'), '---');
}

/** After `cat *.yaml`, one object's keys would silently replace another's. */
function refuseJoinedObjects(text: string, start: Place): void {
  const [, second] = text.matchAll(/^kind:/gm);
  if (second === undefined) return;
  const why = 'This is a second `kind` in one document. Put a `---` line between objects.';
  const isTemplate = /^\{[{%]/m.test(text);
  throw new ManifestError(placeAt(start, text, second.index), isTemplate ? UNRENDERED : why);
}

function parse(text: string, start: Place): readonly Json[] {
  // Curly quotes may also be part of valid YAML, which straightening them can break.
  const straight = /[“”‘’]/.test(text) ? parseText(straightenYaml(text)) : undefined;
  const { fault, values } = straight && !straight.fault ? straight : parseText(text);
  if (fault === undefined) return values;
  if (fault.includes('document too large')) return parseItems(text, start);
  const action = text.search(TEMPLATE_ACTION);
  if (action >= 0) throw new ManifestError(placeAt(start, text, action), UNRENDERED);
  const [, offset, jsonProblem] = /^json: offset (\d+): (.*)/s.exec(fault) ?? [];
  if (jsonProblem !== undefined || fault === 'unexpected EOF') {
    const place = placeAt(start, text, offset ? Number(offset) - 1 : text.trimEnd().length);
    throw new ManifestError(place, `This isn’t valid JSON: ${printable(jsonProblem ?? fault)}.`);
  }
  const [, line = '1', problem = fault] = /yaml: (?:line (\d+): )?(.*)/s.exec(fault) ?? [];
  // go-yaml counts lines from zero in these errors, and from one in the others.
  const isFromZero = /^did not find expected (?:key|node|'-'|',')/.test(problem);
  const place = { ...start, line: start.line + Number(line) - (isFromZero ? 0 : 1) };
  const isTab = /^ *\t/.test(text.split('\n')[place.line - start.line] ?? '');
  const advice = isTab ? ' Indent with spaces, not tabs.' : '';
  // An unquoted password that starts with `*` reads as an anchor, which the parser quotes.
  const unquoted = problem.replace(/(?<=anchor )'.*' /s, '');
  throw new ManifestError(place, `This isn’t valid YAML: ${printable(unquoted)}.${advice}`);
}

/** The parser limits the size of a document, so a long List is parsed one item at a time. */
function parseItems(text: string, start: Place): Json[] {
  const key = /^items:(?: +#.*| *)\n(?: *(?:#.*)?\n)*(?=( *)-\s)/m.exec(text);
  const tooLarge = new ManifestError(start, DOCUMENT_TOO_LARGE);
  if (key === null) throw tooLarge;
  const first = key.index + key[0].length;
  const length = text.slice(first).search(/^[^\s#-]/m);
  const block = text.slice(first, length < 0 ? undefined : first + length);
  const padding = '\n'.repeat(countBreaks(key[0] + block));
  const rest = `${text.slice(0, key.index)}items: []${padding}${text.slice(first + block.length)}`;
  const [list] = parse(rest, start);
  let { line } = placeAt(start, text, first);
  const items = block.split(new RegExp(`^(?=${key[1]}-\\s)`, 'm')).flatMap((item) => {
    const place = { ...start, line };
    line += countBreaks(item);
    // The whole document's syntax is valid, so an alias of another item is the likely fault.
    if (item.includes('*') && parseText(item).fault?.includes('unknown anchor')) throw tooLarge;
    return parse(item, place).flat();
  });
  return [{ ...(list as JsonFields), items }];
}

function parseText(text: string): Documents {
  // The YAML parser would also read a JSON array, but far more slowly.
  if (!text.trimStart().startsWith('[')) return parseDocuments(text);
  try {
    return { values: [JSON.parse(text) as Json] };
  } catch {
    return parseDocuments(text);
  }
}

/** The items of a typed list, such as a DeploymentList, may leave out their own type. */
function expandLists(value: Json, depth = 0): Json[] {
  if (value === null) return [];
  if (depth > 3) return [value];
  if (Array.isArray(value)) return value.flatMap((item) => expandLists(item, depth + 1));
  if (!isFields(value)) return [value];
  const { apiVersion = null, items, kind } = value;
  if (typeof kind !== 'string' || !kind.endsWith('List') || items === undefined) return [value];
  const type = kind === 'List' ? {} : { apiVersion, kind: kind.slice(0, -'List'.length) };
  return [items]
    .flat()
    .flatMap((item) => expandLists(isFields(item) ? { ...type, ...item } : item, depth + 1));
}

/** Throws if the value is part of an object, or an input to a tool that generates objects. */
function isObject(value: Json, place: Place): value is JsonFields {
  if (!isFields(value)) return false;
  const { apiVersion, kind } = value;
  const fail = (why: string): never => {
    throw new ManifestError(place, why);
  };
  const isKustomization =
    /(?:^|[\\/])kustomization\.ya?ml$/i.test(place.file) ||
    (typeof apiVersion === 'string' && apiVersion.startsWith('kustomize.config.k8s.io/'));
  if (isKustomization) fail(`This is a kustomization, so ${USE_KUSTOMIZE}`);
  if ('op' in value && 'path' in value) fail(`This is a patch, so ${USE_KUSTOMIZE}`);
  if (typeof apiVersion === 'string' && typeof kind === 'string') return true;
  if (apiVersion !== undefined && 'name' in value && 'version' in value) {
    fail('This is a Helm chart. Use the output of `helm template`.');
  }
  if (apiVersion === undefined && !('metadata' in value) && !('spec' in value)) return false;
  return fail(`This object has no \`${typeof kind === 'string' ? 'apiVersion' : 'kind'}\`.`);
}

function placeAt(start: Place, text: string, offset: number): Place {
  return { ...start, line: start.line + countBreaks(text.slice(0, Math.max(0, offset))) };
}

function countBreaks(text: string): number {
  let count = 0;
  for (let at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) count++;
  return count;
}
