/*
 * A YAML parser that behaves like the one in Kubernetes.
 *
 * Kubernetes parses YAML with go-yaml and converts it to JSON before any further processing.
 * go-yaml follows YAML 1.1, so `yes` is true and `0400` is 256. Syntax errors are the first errors
 * that most users meet, so this parser reports the same error, line and wording.
 *
 * cursor.ts tracks the position, scan-text.ts and scan-block.ts scan scalars, scanner.ts produces
 * tokens, parser.ts builds the tree, and value.ts converts it to JSON.
 *
 * Differences: there are no %TAG directives. Numbers are doubles, so integers beyond 2^53 are
 * rounded, and a float used as a key is formatted the JavaScript way.
 *
 * Source: sigs.k8s.io/yaml, go.yaml.in/yaml/v2, apimachinery pkg/util/yaml/decoder.go
 */
import { charge } from '../../kernel/index.ts';
import { JSON_EOF, scanJson, skipSpace } from '../../api/json-syntax.ts';
import type { Json } from '../../api/json.ts';
import { YamlError } from './cursor.ts';
import { parseDocument } from './parser.ts';
import { JsonConversionError, valueOf } from './value.ts';

/** go-yaml rejects input that contains any of these characters. */
// eslint-disable-next-line no-control-regex -- control characters are what is looked for
const CONTROL = /[\0-\u0008\u000b\u000c\u000e-\u001f\u007f-\u0084\u0086-\u009f\ufffe\uffff]/;

export interface Documents {
  /** The non-empty documents before the first invalid one. */
  readonly values: readonly Json[];
  /** The error for the first invalid document, worded like apimachinery's decoder. */
  readonly fault?: string;
}

/**
 * Parses a multi-document file as `kubectl -f` does. The file is split first, so line numbers in
 * errors are relative to each document. Input that starts with `{` is parsed as a stream of JSON
 * objects, falling back to YAML. If both fail, the JSON error is reported.
 *
 * Source: apimachinery pkg/util/yaml/decoder.go `YAMLOrJSONDecoder`
 */
export function parseDocuments(file: string): Documents {
  // Like kubectl, strip the byte order mark first, or it would hide a leading `{` or `---`.
  const text = file.replace(/^\ufeff/, '');
  let at = skipSpace(text, 0);
  if (text[at] !== '{') return parseYaml(text, []);
  const values: Json[] = [];
  while (at < text.length) {
    const end = scanJson(text, at);
    if (typeof end !== 'number') {
      const why =
        end.text === JSON_EOF ? 'unexpected EOF' : `json: offset ${end.offset}: ${end.text}`;
      const rest = values.length > 1 ? undefined : parseYaml(text.slice(at), values);
      const isYaml = rest && (rest.fault === undefined || rest.values.length > values.length);
      return isYaml ? rest : { values, fault: why };
    }
    values.push(JSON.parse(text.slice(at, end)) as Json);
    at = skipSpace(text, end);
  }
  return { values };
}

function parseYaml(text: string, before: readonly Json[]): Documents {
  const values = [...before];
  for (const document of splitDocuments(text)) {
    if (typeof document !== 'string') return { values, fault: document.fault };
    const read = parseOneYaml(document);
    if (typeof read === 'string') {
      return { values, fault: `error converting YAML to JSON: ${read}` };
    }
    if (read.value !== null) values.push(read.value);
  }
  return { values };
}

/**
 * Parses the first document and ignores anything after it.
 *
 * @returns The value, or go-yaml's error message.
 */
export function parseOneYaml(text: string): { readonly value: Json } | string {
  charge(5 + text.length / 4);
  if (CONTROL.test(text)) return 'yaml: control characters are not allowed';
  try {
    const root = parseDocument(text.replace(/^\ufeff/, ''));
    return { value: root ? valueOf(root) : null };
  } catch (error) {
    if (error instanceof YamlError || error instanceof JsonConversionError) return error.message;
    throw error;
  }
}

/**
 * Splits a file at lines that start with `---`. Every line comes out ending in `\n`, even an
 * unterminated last one, so a block scalar at the end of a document keeps its final newline.
 *
 * @see apimachinery pkg/util/yaml/decoder.go, `YAMLReader` and `LineReader`
 */
function splitDocuments(text: string): readonly (string | { readonly fault: string })[] {
  const lines = text.split(/\r?\n/);
  if (lines.at(-1) === '') lines.pop();
  const documents: string[] = [];
  let current = '';
  for (const line of lines) {
    const isSeparator = line.startsWith('---');
    const rest = isSeparator ? line.slice(3).trim() : '';
    if (rest !== '' && !rest.startsWith('#')) {
      return [...documents, { fault: `invalid Yaml document separator: ${rest}` }];
    }
    // A leading `---` stays part of its document, so it counts towards line numbers in errors.
    if (isSeparator && current !== '') {
      documents.push(current);
      current = '';
    } else current += `${line}\n`;
  }
  return [...documents, current];
}
