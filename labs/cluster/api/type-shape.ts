import { typeTable } from './type-table.ts';

/** The JSON structure of a Go type. `own` means that the type has a custom unmarshaler. */
export type Shape =
  | { readonly is: 'string' | 'bool' | 'int32' | 'int64' | 'bytes' | 'own' }
  | { readonly is: 'list'; readonly of: string }
  | { readonly is: 'map'; readonly of: string }
  | {
      readonly is: 'struct';
      readonly fields: ReadonlyMap<string, string>;
      /** Server-side apply treats the struct as a single value. */
      readonly isAtomic: boolean;
    };

/** A field's patch strategy, for cases that its type alone doesn't determine. */
export interface MergeRule {
  /** The key that identifies list items in a strategic merge. '' merges scalars as a set. */
  readonly mergeKey?: string;
  /** The keys that identify list items in server-side apply. */
  readonly applyKeys?: readonly string[];
  /** Server-side apply treats the field as a single value. */
  readonly isAtomic?: boolean;
  /** Generated patches include `$retainKeys`, which clears the fields they omit. */
  readonly retainsKeys?: boolean;
}

/** The type name for objects that have an OpenAPI schema instead of an entry in the type table. */
export const UNSTRUCTURED = 'unstructured';

const shapes = new Map<string, Shape>();
/** Merge rules, keyed by struct name and then by field name. */
const rules = new Map<string, Map<string, MergeRule>>();
const NO_RULE: MergeRule = {};
const table = new Map<string, string>();
const addedTables = new Set<string>();

/**
 * Looks up a type by its name in the type table, such as `[]Container`, `map[string]string` or
 * `int32`.
 */
export function shapeOf(type: string): Shape {
  let shape = shapes.get(type);
  if (!shape) shapes.set(type, (shape = readShape(type)));
  return shape;
}

export function hasField(type: string, field: string): boolean {
  const shape = shapeOf(type);
  return shape.is === 'struct' && shape.fields.has(field);
}

export function mergeRuleOf(type: string, field: string): MergeRule {
  shapeOf(type);
  return (rules.get(type) ?? rules.get(resolve(type)))?.get(field) ?? NO_RULE;
}

/** Follows type aliases (`= Other` in the type table) to the underlying type. */
function resolve(type: string): string {
  const fields = readTable().get(type);
  return fields?.startsWith('= ') ? resolve(fields.slice(2)) : type;
}

function readShape(type: string): Shape {
  if (type === '[]byte') return { is: 'bytes' };
  if (type.startsWith('[]')) return { is: 'list', of: type.slice(2) };
  if (type.startsWith('map[')) return { is: 'map', of: type.slice(type.indexOf(']') + 1) };
  if (type === 'bool' || type === 'int32' || type === 'int64') return { is: type };
  if (type === 'string' || type === 'types.UID') return { is: 'string' };
  const text = readTable().get(type);
  if (text === undefined) return { is: 'own' };
  if (text.startsWith('= ')) return shapeOf(text.slice(2));
  const isAtomic = text.startsWith('atomic\n');
  const fields = new Map<string, string>();
  const ownRules = new Map<string, MergeRule>();
  rules.set(type, ownRules);
  for (const row of text.replace(/^atomic\s+/, '').split(/,\s+/)) {
    const [name = '', of = '', ...marks] = row.split(' ');
    fields.set(name, of);
    if (marks.length > 0) ownRules.set(name, readRule(marks));
  }
  return { is: 'struct', fields, isAtomic };
}

/**
 * Parses a field's merge markers from the type table, such as `['by', 'containerPort+protocol']`.
 */
function readRule(marks: readonly string[]): MergeRule {
  const after = (word: string): string | undefined => {
    const at = marks.indexOf(word);
    return at < 0 ? undefined : marks[at + 1]!.replace('-', '');
  };
  const isSet = marks.includes('set');
  const merge = isSet ? '' : (after('by') ?? after('merge'));
  const apply = isSet ? '' : (after('by') ?? after('apply'));
  return {
    ...(merge !== undefined && { mergeKey: merge.split('+')[0]! }),
    ...(apply !== undefined && { applyKeys: apply.split('+').filter(Boolean) }),
    ...(marks.includes('atomic') && { isAtomic: true }),
    ...(marks.includes('retain') && { retainsKeys: true }),
  };
}

/** Returns each type's unparsed definition by name, loading the base table on first use. */
function readTable(): ReadonlyMap<string, string> {
  if (!addedTables.has(typeTable)) addTypes(typeTable);
  return table;
}

/** Adds the types of a table that was loaded on demand. */
export function addTypes(text: string): void {
  if (addedTables.has(text)) return;
  addedTables.add(text);
  for (const [, name, atomic, fields] of text.matchAll(/^(\w+)( atomic)?\n((?: {2}.*\n)+)/gm)) {
    table.set(name!, (atomic === undefined ? '' : 'atomic\n') + fields!.trim());
    shapes.delete(name!);
  }
}
