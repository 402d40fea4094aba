import { charge, COST, DEPTH_MAX, LimitError, MIB, STRING_MAX } from '../../kernel/index.ts';
import type { Json, JsonFields } from '../../api/json.ts';
import { YamlError } from './cursor.ts';
import { describeValue } from './describe-value.ts';
import type { YamlNode } from './parser.ts';
import { resolveScalar, resolveTagged } from './scalar.ts';

/** The maximum number of values in a document after alias expansion. */
export const VALUES_MAX = 400_000;

/**
 * Converts a parsed document to JSON.
 *
 * Source: go.yaml.in/yaml/v2 decode.go; sigs.k8s.io/yaml `convertToJSONableObject`
 *
 * @throws If JSON can't represent it, for example a map used as a key or a circular alias.
 */
export function valueOf(root: YamlNode): Json {
  return new Reader().read(root);
}

class Reader {
  /** The targets of the aliases currently being expanded, for cycle detection. */
  readonly #open = new Set<YamlNode>();
  #left = VALUES_MAX;
  #length = 0;

  read(node: YamlNode): Json {
    this.#count(node);
    if (node.kind === 'alias') return this.#readAlias(node, () => this.read(node.target!));
    if (node.kind === 'list') return node.items.map((item) => this.read(item));
    if (node.kind === 'map') return sortFields(this.#fill({}, node));
    if (node.tag !== '') return resolveTagged(node.text, node.tag);
    return node.isPlain ? checkNumber(resolveScalar(node.text)) : node.text;
  }

  #count({ text }: YamlNode): void {
    this.#length += text.length;
    charge(0.5 + text.length * COST.copy);
    if (--this.#left < 0) this.#refuse(VALUES_MAX, 'values');
    if (this.#length > STRING_MAX) this.#refuse(STRING_MAX / MIB, 'MiB');
    if (this.#open.size > DEPTH_MAX) this.#refuse(DEPTH_MAX, 'levels');
  }

  #refuse(limit: number, unit: string): never {
    if (this.#open.size > 0) throw new YamlError('document contains excessive aliasing');
    throw new YamlError(new LimitError('document too large', limit, unit).message);
  }

  #readAlias<T>({ target, text }: YamlNode, read: () => T): T {
    if (this.#open.has(target!)) throw new YamlError(`anchor '${text}' value contains itself`);
    this.#open.add(target!);
    const value = read();
    this.#open.delete(target!);
    return value;
  }

  /** If a key is duplicated, the last one wins. */
  #fill(fields: JsonFields, { items }: YamlNode): JsonFields {
    for (let at = 0; at < items.length; at += 2) {
      const [key, value] = [items[at]!, items[at + 1]!];
      if (key.kind === 'scalar' && key.text === '<<' && key.isPlain) this.#merge(fields, value);
      else setField(fields, nameOf(this.read(key)), this.read(value));
    }
    return fields;
  }

  /** Applies a `<<` merge key. If it lists several maps, earlier ones take precedence. */
  #merge(fields: JsonFields, from: YamlNode): void {
    const maps = from.kind === 'list' ? from.items.toReversed() : [from];
    for (const map of maps) {
      this.#count(map);
      const meant = map.target ?? map;
      if (meant.kind !== 'map') {
        throw new YamlError('map merge requires map or sequence of maps as the value');
      }
      if (map.kind === 'alias') this.#readAlias(map, () => this.#fill(fields, meant));
      else this.#fill(fields, meant);
    }
  }
}

function checkNumber(value: Json): Json {
  if (typeof value !== 'number' || Number.isFinite(value)) return value;
  const shown = Number.isNaN(value) ? 'NaN' : value > 0 ? '+Inf' : '-Inf';
  throw new JsonConversionError(`json: unsupported value: ${shown}`);
}

/** Valid YAML that JSON can't represent. */
export class JsonConversionError extends Error {}

function nameOf(key: Json): string {
  if (typeof key === 'string') return key;
  if (typeof key === 'object' && key !== null) {
    throw new YamlError(`invalid map key: ${describeValue(key)}`);
  }
  if (key !== null) return String(key);
  throw new JsonConversionError('unsupported map key of type: %!s(<nil>), key: <nil>');
}

function setField(fields: JsonFields, name: string, value: Json): void {
  if (name !== '__proto__') fields[name] = value;
  else Object.defineProperty(fields, name, { value, enumerable: true, configurable: true });
}

/** Go marshals map keys in sorted order. */
function sortFields(fields: JsonFields): JsonFields {
  const sorted: JsonFields = {};
  for (const name of Object.keys(fields).toSorted()) setField(sorted, name, fields[name]!);
  return sorted;
}
