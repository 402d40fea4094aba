import { shapeOf } from '../../../../cluster/api/index.ts';
import { descriptionOf, isRequiredField, enumValuesOf } from './descriptions.ts';
import { fieldsOf, underlyingStruct } from './fields.ts';

export { typesOfSchema } from './schema-types.ts';

/** The output width in columns. Source: kubectl pkg/explain/v2/templates/plaintext.tmpl */
const WIDTH = 78;
/** The maximum number of enum values to show for each field in a list. */
const ENUM_VALUES_MAX = 4;

/** The OpenAPI type name that is printed between angle brackets, such as `[]Container`. */
function nameOfType(type: string): string {
  const shape = shapeOf(type);
  if (shape.is === 'list') return `[]${nameOfType(shape.of)}`;
  if (shape.is === 'map') return `map[string]${nameOfType(shape.of)}`;
  // If two API groups use the same type name, the type table adds a `_` suffix. Hide it.
  if (shape.is === 'struct') return type.replace(/_.*/, '');
  if (shape.is === 'bool') return 'boolean';
  if (shape.is === 'int32' || shape.is === 'int64') return 'integer';
  if (shape.is === 'own' && !type.endsWith('Time')) return type.replace(/^.*\./, '');
  return 'string';
}

export const builtInTypes = {
  nameOfType,
  descriptionOf,
  isNeeded: isRequiredField,
  wordsOf: enumValuesOf,
  fieldsOf,
  underlyingStruct,
};

/** Type lookups by name, for either built-in types or a custom resource's schema. */
export type Types = typeof builtInTypes;

function wrap(text: string, width: number): string {
  return text
    .split('\n')
    .map((paragraph) => {
      const lines = [''];
      for (const word of paragraph.split(' ')) {
        const longer = lines.at(-1) === '' ? word : `${lines.at(-1)} ${word}`;
        if (longer.length <= width || lines.at(-1) === '') lines[lines.length - 1] = longer;
        else lines.push(word);
      }
      return lines.join('\n');
    })
    .join('\n');
}

function indent(text: string, by: number): string {
  return text.replace(/^/gm, ' '.repeat(by));
}

function formatField(types: Types, struct: string, name: string, type: string): string {
  const descriptionText = types.descriptionOf(struct, name) ?? '<no description>';
  const heading = formatLine(types, struct, name, type, 1);
  return `${heading}${indent(wrap(descriptionText, WIDTH - 2), 4)}\n\n`;
}

function formatLine(
  types: Types,
  struct: string,
  name: string,
  type: string,
  level: number,
): string {
  const margin = ' '.repeat(2 * level);
  const mark = types.isNeeded(struct, name) ? ' -required-' : '';
  const known = types.wordsOf(type).map((word) => (word === '' ? '""' : word));
  const more = known.length > ENUM_VALUES_MAX ? ', ....' : '';
  const words = `\n${margin}enum: ${known.slice(0, ENUM_VALUES_MAX).join(', ')}${more}`;
  return `${margin}${name}\t<${types.nameOfType(type)}>${mark}${known.length > 0 ? words : ''}\n`;
}

/**
 * Formats nested fields for `--recursive`, one per line. Recursive types are expanded only once.
 */
function formatTree(
  types: Types,
  struct: string,
  depthMax: number,
  level = 1,
  above: readonly string[] = [],
): string {
  const lines = types.fieldsOf(struct).map(([name, type]) => {
    const line = formatLine(types, struct, name, type, level);
    const inner = types.underlyingStruct(type);
    const isOpen = inner !== undefined && inner !== struct && !above.includes(inner);
    if (!isOpen || (depthMax > 0 && level >= depthMax)) return line;
    return line + formatTree(types, inner, depthMax, level + 1, [...above, struct]);
  });
  return lines.join('');
}

/**
 * Formats the `kubectl explain` output for a field path.
 *
 * @param depthMax - if set, lists fields recursively to this depth; 0 means unlimited
 * @returns undefined if the field doesn't exist
 */
export function formatPage(
  types: Types,
  kind: string,
  path: readonly string[],
  depthMax: number | undefined,
): string | undefined {
  let [type, descriptionText, head] = [kind, [types.descriptionOf(kind)], ''];
  for (const name of path) {
    const struct = types.underlyingStruct(type) ?? '';
    const field = types.fieldsOf(struct).find(([other]) => other === name);
    if (field === undefined) return undefined;
    type = field[1];
    const inner = types.underlyingStruct(type);
    descriptionText = [
      types.descriptionOf(struct, name),
      inner === undefined ? undefined : types.descriptionOf(inner),
    ];
    const words = types.wordsOf(type).map((word) => `\n    ${word === '' ? '""' : word}`);
    const listed = words.length > 0 ? `ENUM:${words.join('')}` : '';
    head = `FIELD: ${name} <${types.nameOfType(type)}>\n${listed}\n\n`;
  }
  const texts = descriptionText.filter((text) => text !== undefined).map((text) => `${text}\n`);
  const description = indent(wrap(texts.join('') || '<empty>', 76), 4);
  const struct = types.underlyingStruct(type);
  const fields =
    struct === undefined
      ? ''
      : depthMax === undefined
        ? types
            .fieldsOf(struct)
            .map(([name, of]) => formatField(types, struct, name, of))
            .join('')
        : formatTree(types, struct, depthMax);
  return `${head}DESCRIPTION:\n${description}\n${fields === '' ? '' : `FIELDS:\n${fields}`}\n`;
}
