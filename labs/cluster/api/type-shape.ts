import { typeTable } from './type-table.ts';

/** A type of Go, as far as JSON goes. `own` types read their JSON in a way of their own. */
export type Shape =
  | { readonly is: 'string' | 'bool' | 'int32' | 'int64' | 'bytes' | 'own' }
  | { readonly is: 'list'; readonly of: string }
  | { readonly is: 'map'; readonly of: string }
  | {
      readonly is: 'struct';
      readonly fields: ReadonlyMap<string, string>;
      /** Server-side apply takes it as one value. */
      readonly isAtomic: boolean;
    };

/** How a new value of a field joins the old one, where its type alone does not say it. */
export interface MergeRule {
  /** What a strategic merge tells items apart by; '' for plain values, which it joins. */
  readonly mergeKey?: string;
  /** The same for server-side apply, which may need several keys. */
  readonly applyKeys?: readonly string[];
  /** Server-side apply takes the field as one value. */
  readonly isAtomic?: boolean;
  /** A patch that is made drops the fields that it leaves out. */
  readonly retainsKeys?: boolean;
}

/** The type of an object that a schema describes instead of the table. */
export const UNSTRUCTURED = 'unstructured';

const shapes = new Map<string, Shape>();
/** By struct, then by field. */
const rules = new Map<string, Map<string, MergeRule>>();
const NO_RULE: MergeRule = {};
const table = new Map<string, string>();
const addedTables = new Set<string>();

/**
 * What a type is made of.
 *
 * Shape:   `type` as it stands in the table: `[]Container`, `map[string]string`, `int32`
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

/** How a field of a struct is merged. */
export function mergeRuleOf(type: string, field: string): MergeRule {
  shapeOf(type);
  return (rules.get(type) ?? rules.get(resolve(type)))?.get(field) ?? NO_RULE;
}

/** The name under which a type stands in the table, where it stands for another. */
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

/** Shape: `['by', 'containerPort+protocol']` */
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

/** Each type's name, and what stands below it. */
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
