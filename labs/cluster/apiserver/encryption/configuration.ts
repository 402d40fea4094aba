// Source: apiserver server/options/encryptionconfig/config.go, apis/apiserver/validation
import {
  decodeBase64,
  invalidValue,
  isFields,
  required,
  sizeOfBase64,
  type FieldError,
  type Json,
  type JsonFields,
} from '../../api/index.ts';
import { parseOneYaml } from '../../encoding/yaml/yaml.ts';
import { formatAggregate } from '../aggregate.ts';

export type Cipher = keyof typeof keySizes;

export interface Provider {
  readonly type: Cipher | 'identity';
  readonly keys: readonly { readonly name: string; readonly secret: string }[];
}

export interface ResourceRule {
  /** Such as `secrets`, `deployments.apps` or `*.*`. */
  readonly resources: readonly string[];
  readonly providers: readonly Provider[];
}

/** The key lengths that each cipher accepts, in bytes. */
const keySizes = { aescbc: [16, 24, 32], aesgcm: [16, 24, 32], secretbox: [32] };
const PROVIDER_TYPES = [...Object.keys(keySizes), 'identity', 'kms'];
const API_VERSION = 'apiserver.config.k8s.io/v1';
const KIND = 'EncryptionConfiguration';

/** Returns the rules of an EncryptionConfiguration, or why the API server refuses the file. */
export function parseConfiguration(
  path: string,
  text: string | undefined,
): ResourceRule[] | string {
  const file = `encryption provider configuration file "${path}"`;
  if (text === undefined) return `error opening ${file}: open ${path}: no such file or directory`;
  if (text === '') return `${file} is empty`;
  const parsed = parseOneYaml(text);
  if (typeof parsed === 'string') return `error decoding ${file}: ${parsed}`;
  const document = fieldsOf(parsed.value);
  const wrongType = checkType(document, text);
  if (wrongType !== undefined) return `error decoding ${file}: ${wrongType}`;
  const reader = new Reader();
  const rules = reader.readRules(document);
  if (reader.unknown.length > 0) {
    return `error decoding ${file}: strict decoding error: ${reader.unknown.join(', ')}`;
  }
  const errors = reader.errors.map(({ field, text: why }) => `${field}: ${why}`);
  return formatAggregate(errors) ?? rules;
}

function checkType({ apiVersion, kind }: JsonFields, text: string): string | undefined {
  if (!kind || !apiVersion)
    return `Object '${kind ? 'apiVersion' : 'Kind'}' is missing in '${text}'`;
  if (kind === KIND && apiVersion === API_VERSION) return undefined;
  const what = `no kind ${JSON.stringify(kind)} is registered for version`;
  return `${what} ${JSON.stringify(apiVersion)} in scheme "pkg/runtime/scheme.go:110"`;
}

function fieldsOf(value: unknown): JsonFields {
  return isFields(value) ? value : {};
}

/** Parses the configuration, collecting all errors instead of stopping at the first. */
class Reader {
  readonly errors: FieldError[] = [];
  readonly unknown: string[] = [];

  readRules(document: JsonFields): ResourceRule[] {
    this.#fields(document, '', ['apiVersion', 'kind', 'resources']);
    return this.#list(document['resources'], 'resources', (item, path) => {
      const { resources, providers } = this.#fields(item, `${path}.`, ['resources', 'providers']);
      return {
        resources: this.#list(resources, `${path}.resources`, (name, at) => this.#name(name, at)),
        providers: this.#list(providers, `${path}.providers`, (one, at) => this.#provider(one, at)),
      };
    });
  }

  #name(value: Json, path: string): string {
    const name = String(value);
    if (name === '*') {
      const why = "use '*.' to encrypt all the resources from core API group or *.* to encrypt all";
      this.errors.push(invalidValue(path, name, `${why} resources`));
    } else if (name !== name.toLowerCase()) {
      this.errors.push(
        invalidValue(path, name, 'resource name should not contain capital letters'),
      );
    }
    return name;
  }

  #provider(item: Json, path: string): Provider {
    const fields = this.#fields(item, `${path}.`, PROVIDER_TYPES);
    const types = PROVIDER_TYPES.filter((type) => isFields(fields[type]));
    const [type = 'identity'] = types;
    if (types.length !== 1 || type === 'kms') {
      this.errors.push(invalidValue(path, types, describeProviders(types.length)));
    }
    if (type === 'identity' || type === 'kms') return { type: 'identity', keys: [] };
    const cipher = type as Cipher;
    const { keys } = this.#fields(fields[type], `${path}.${type}.`, ['keys']);
    const read = (key: Json, at: string): Provider['keys'][number] => this.#key(key, at, cipher);
    return { type: cipher, keys: this.#list(keys, `${path}.${type}.keys`, read, 'keys') };
  }

  #key(item: Json, path: string, cipher: Cipher): Provider['keys'][number] {
    const fields = this.#fields(item, `${path}.`, ['name', 'secret']);
    const key = { name: String(fields['name'] ?? ''), secret: String(fields['secret'] ?? '') };
    for (const [field, value] of Object.entries(key)) {
      if (value !== '') continue;
      this.errors.push(required(`${path}.${field}`, `${field} is a mandatory field for a key`));
    }
    const why = key.secret && checkSecret(key.secret, keySizes[cipher]);
    if (why) this.errors.push(invalidValue(`${path}.secret`, 'REDACTED', why));
    return key;
  }

  #fields(value: Json | undefined, prefix: string, known: readonly string[]): JsonFields {
    const fields = fieldsOf(value);
    for (const name of Object.keys(fields)) {
      if (!known.includes(name)) this.unknown.push(`unknown field "${prefix}${name}"`);
    }
    return fields;
  }

  #list<T>(
    value: Json | undefined,
    path: string,
    read: (item: Json, path: string) => T,
    noun = path,
  ): T[] {
    const items: readonly Json[] = Array.isArray(value) ? value : [];
    if (items.length === 0) this.errors.push(required(path, `at least one ${noun} is required`));
    return items.map((item, at) => read(item, `${path}[${at}]`));
  }
}

function describeProviders(count: number): string {
  if (count === 1) return 'this lab does not model the kms provider';
  return count === 0
    ? 'provider does not contain any of the expected providers: KMS, AESGCM, AESCBC, Secretbox, ' +
        'Identity'
    : 'more than one provider specified in a single element, should split into different list ' +
        'elements';
}

function checkSecret(secret: string, sizes: readonly number[]): string | undefined {
  const encoded = secret.replaceAll('\n', '');
  if (encoded.length % 4 !== 0 || decodeBase64(encoded) === undefined) {
    return 'secrets must be base64 encoded';
  }
  const size = sizeOfBase64(encoded);
  if (sizes.includes(size)) return undefined;
  return `secret is not of the expected length, got ${size}, expected one of [${sizes.join(' ')}]`;
}
