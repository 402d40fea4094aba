import { isFields, type Json, type JsonFields } from '../json.ts';
import { granularityOf, itemsByName, nameOfItem } from './field-items.ts';
import { isMember, type FieldSet } from './field-set.ts';

/**
 * Merges an applied configuration into an object without mutating either. Keyed lists are merged
 * item by item. Unlike upstream, new items always go at the end.
 *
 * Source: structured-merge-diff typed/merge.go
 */
export function mergeApplied(
  old: Json | undefined,
  applied: Json,
  type: string,
  struct = '',
  field = '',
): Json {
  const grain = granularityOf(type, struct, field);
  if (grain.is === 'fields' && isFields(old) && isFields(applied)) {
    const merged: JsonFields = { ...old };
    for (const [name, value] of Object.entries(applied)) {
      const before = Object.hasOwn(old, name) ? old[name] : undefined;
      merged[name] = mergeApplied(before, value, grain.typeOf(name), type, name);
    }
    return merged;
  }
  if (grain.is !== 'items' || !Array.isArray(old) || !Array.isArray(applied)) return applied;
  const appliedItems = itemsByName(applied, grain.keys);
  const names = new Set(old.map((item) => nameOfItem(item, grain.keys)));
  return [
    ...old.map((item) => {
      const next = appliedItems.get(nameOfItem(item, grain.keys));
      return next === undefined ? item : mergeApplied(item, next, grain.type);
    }),
    ...[...appliedItems].filter(([name]) => !names.has(name)).map(([, item]) => item),
  ];
}

/**
 * Removes previously applied fields that no manager owns any more.
 *
 * @param gone The fields that this manager applied last time.
 * @param wanted All fields that some manager owns now.
 */
export function pruneFields(
  value: Json,
  gone: FieldSet,
  wanted: FieldSet,
  type: string,
  struct = '',
  field = '',
): Json {
  const grain = granularityOf(type, struct, field);
  const isGone = (name: string): boolean => isMember(gone[name]) && wanted[name] === undefined;
  if (grain.is === 'fields' && isFields(value)) {
    const pruned: JsonFields = {};
    for (const [name, inner] of Object.entries(value)) {
      const step = `f:${name}`;
      if (isGone(step)) continue;
      const below = gone[step];
      pruned[name] =
        below === undefined
          ? inner
          : pruneFields(inner, below, wanted[step] ?? {}, grain.typeOf(name), type, name);
    }
    return pruned;
  }
  if (grain.is !== 'items' || !Array.isArray(value)) return value;
  return value.flatMap((item) => {
    const name = nameOfItem(item, grain.keys);
    if (isGone(name)) return [];
    const below = gone[name];
    return [below === undefined ? item : pruneFields(item, below, wanted[name] ?? {}, grain.type)];
  });
}
