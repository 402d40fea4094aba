import type { Schema } from '../../../../cluster/api/index.ts';
import type { Types } from './format.ts';

const META = 'ObjectMeta';

/**
 * Exposes a custom resource's schema through the same lookups as the built-in types. `root` names
 * the top-level type, and `metadata` is looked up in `builtIn`.
 */
export function typesOfSchema(root: string, rootSchema: Schema, builtIn: Types): Types {
  const schemas = new Map([[root, rootSchema]]);
  const named = (name: string, schema: Schema): string => {
    schemas.set(name, schema);
    return name;
  };
  const itemOf = (type: string): string | undefined => {
    const { items, additionalProperties: others } = schemas.get(type)!;
    const inner = items ?? others;
    return typeof inner === 'object' ? named(`${type}[]`, inner) : undefined;
  };
  const types: Types = {
    nameOfType(type) {
      const own = schemas.get(type)?.type;
      if (!schemas.has(type)) return builtIn.nameOfType(type);
      const item = itemOf(type);
      if (item) return (own === 'array' ? '[]' : 'map[string]') + types.nameOfType(item);
      return own === undefined || own === 'object' ? 'Object' : own;
    },
    underlyingStruct(type) {
      if (!schemas.has(type)) return builtIn.underlyingStruct(type);
      const item = itemOf(type);
      return item ? types.underlyingStruct(item) : schemas.get(type)!.properties && type;
    },
    fieldsOf(type) {
      if (!schemas.has(type)) return builtIn.fieldsOf(type);
      return Object.entries(schemas.get(type)!.properties ?? {})
        .sort(([a], [b]) => (a < b ? -1 : 1))
        .map(([name, inner]) => {
          return [
            name,
            type === root && name === 'metadata' ? META : named(`${type}/${name}`, inner),
          ];
        });
    },
    descriptionOf(type, field = '') {
      const schema = schemas.get(type);
      if (!schema) return builtIn.descriptionOf(type, field);
      // A field and its type share one schema, so don't repeat the field's description for the
      // type.
      if (field === '')
        return type === root || type.endsWith('[]') ? schema.description : undefined;
      const standard = type === root && ['apiVersion', 'kind', 'metadata'].includes(field);
      return standard
        ? builtIn.descriptionOf('Pod', field)
        : schema.properties?.[field]?.description;
    },
    isNeeded: (type, field) =>
      schemas.get(type)?.required?.includes(field) ?? builtIn.isNeeded(type, field),
    wordsOf: (type) => schemas.get(type)?.enum?.map(String) ?? builtIn.wordsOf(type),
  };
  return types;
}
