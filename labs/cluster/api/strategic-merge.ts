import { formatGoValue } from './go-value.ts';
import { isFields, type Json, type JsonFields as Fields } from './json.ts';
import { mergeRuleOf, shapeOf } from './type-shape.ts';

/** An invalid patch. The message matches upstream's. */
export class MergeError extends Error {}

const DELETE_FROM = '$deleteFromPrimitiveList/';
const ORDER = '$setElementOrder/';

/**
 * Applies a strategic merge patch without mutating its inputs. Lists that have a merge key in the
 * type table are merged item by item.
 *
 * Source: apimachinery util/strategicpatch/patch.go `StrategicMergeMapPatch`
 *
 * @returns The merged object, or a MergeError for an invalid directive or a missing merge key.
 */
export function applyStrategicMergePatch(
  type: string,
  current: Fields,
  patch: Fields,
): Fields | MergeError {
  try {
    return mergeFields(type, current, patch);
  } catch (error) {
    if (error instanceof MergeError) return error;
    throw error;
  }
}

function mergeFields(type: string, current: Fields, patch: Fields): Fields {
  const directive = patch['$patch'];
  if (directive === 'replace') return without(patch, '$patch');
  if (directive === 'delete') return {};
  if (directive !== undefined) throw unknownDirective(directive, patch);
  const merged = retain({ ...current }, patch);
  const ordered = new Set<string>();
  for (const [key, order] of Object.entries(patch)) {
    if (!key.startsWith(ORDER)) continue;
    const field = key.slice(ORDER.length);
    ordered.add(field);
    mergeInOrder(type, field, merged, patch[field], order);
  }
  for (const [key, value] of Object.entries(patch)) {
    if (key.startsWith(DELETE_FROM)) removeFrom(merged, key.slice(DELETE_FROM.length), value);
    else if (key === '$retainKeys' || key.startsWith(ORDER) || ordered.has(key)) continue;
    else if (value === null) delete merged[key];
    else mergeField(type, key, merged, value);
  }
  return merged;
}

function mergeField(type: string, key: string, merged: Fields, value: Json): void {
  const before = Object.hasOwn(merged, key) ? merged[key]! : undefined;
  const { mergeKey } = mergeRuleOf(type, key);
  const inner = innerType(type, key);
  let after: Json | undefined;
  if (isFields(before) && isFields(value)) after = mergeFields(inner, before, value);
  else if (Array.isArray(before) && Array.isArray(value) && mergeKey !== undefined) {
    after = mergeLists(itemType(inner), mergeKey, before, value);
  } else after = cleaned(value);
  set(merged, key, after);
}

/** Sets or deletes a field, treating `__proto__` as an ordinary key. */
function set(fields: Fields, key: string, value: Json | undefined): void {
  if (value === undefined) delete fields[key];
  else if (key !== '__proto__') fields[key] = value;
  else {
    const more = { value, enumerable: true, configurable: true, writable: true };
    Object.defineProperty(fields, key, more);
  }
}

/** Drops the fields that aren't listed in the patch's `$retainKeys`. */
function retain(current: Fields, { $retainKeys: keys, ...patch }: Fields): Fields {
  if (keys === undefined) return current;
  const isListed = (key: string): boolean => Array.isArray(keys) && keys.includes(key);
  const isWhole = Object.entries(patch).every(
    ([key, value]) => value === null || key.startsWith('$') || isListed(key),
  );
  if (!Array.isArray(keys) || !isWhole) {
    throw new MergeError('invalid patch format of retainKeys');
  }
  return Object.fromEntries(Object.entries(current).filter(([key]) => isListed(key)));
}

function mergeInOrder(
  type: string,
  field: string,
  merged: Fields,
  patch: Json | undefined,
  order: Json,
): void {
  const [before = [], added = []] = [merged[field], patch ?? undefined];
  const { mergeKey = '' } = mergeRuleOf(type, field);
  if (![before, added, order].every(Array.isArray)) {
    throw new MergeError('invalid patch format of setElementOrder list');
  }
  checkOrder(added as Json[], order as Json[], mergeKey);
  if (merged[field] === undefined && patch === undefined) return;
  const of = itemType(innerType(type, field));
  const items =
    merged[field] === undefined
      ? (cleaned(added) as Json[])
      : mergeItems(of, mergeKey, before as Json[], added as Json[]);
  merged[field] = inOrder(items, mergeKey, order as Json[], before as Json[]);
}

/** Throws unless the patch lists its items in the same order as its `$setElementOrder`. */
function checkOrder(patch: Json[], order: Json[], mergeKey: string): void {
  if (order.length === 0) return;
  const keys = order.map((item) => mergeKeyValueOf(item, mergeKey));
  let next = 0;
  for (const item of patch.filter((one) => !isFields(one) || !('$patch' in one))) {
    next = keys.indexOf(mergeKeyValueOf(item, mergeKey), next) + 1;
    if (next > 0) continue;
    const why = `doesn't match $setElementOrder list:\n${formatGoValue(order)}`;
    throw new MergeError(`The order in patch list:\n${formatGoValue(patch)}\n ${why}\n`);
  }
}

/** Returns a list item's merge key value. In a list of scalars (merge key ''), that's the item. */
export function mergeKeyValueOf(item: Json, mergeKey: string): Json {
  if (mergeKey === '') return item;
  return isFields(item) ? (item[mergeKey] ?? null) : null;
}

export function isDeletion(item: Json): boolean {
  return isFields(item) && item['$patch'] === 'delete';
}

/** Items in the patch follow the patch's order, and the others keep their original order. */
function mergeLists(type: string, mergeKey: string, before: Json[], patch: Json[]): Json[] {
  return inOrder(mergeItems(type, mergeKey, before, patch), mergeKey, patch, before);
}

function mergeItems(type: string, mergeKey: string, before: Json[], patch: Json[]): Json[] {
  if (mergeKey === '') return [...new Set([...before, ...patch])];
  const isReplaced = patch.some((item) => isFields(item) && item['$patch'] === 'replace');
  let items = isReplaced ? [] : [...before];
  // Apply deletions first, wherever the patch lists them. Each removes all items with its key.
  for (const item of [...patch.filter(isDeletion), ...patch.filter((one) => !isDeletion(one))]) {
    if (!isFields(item)) throw new MergeError('list element types are not identical');
    const directive = item['$patch'];
    if (directive === 'replace') continue;
    if (directive !== undefined && directive !== 'delete') throw unknownDirective(directive, item);
    const key = item[mergeKey];
    if (key === undefined) {
      const why = `does not contain declared merge key: ${mergeKey}`;
      throw new MergeError(`map: ${formatGoValue(item)} ${why}`);
    }
    const isIt = (other: Json): boolean => isFields(other) && other[mergeKey] === key;
    if (directive === 'delete') {
      items = items.filter((other) => !isIt(other));
      continue;
    }
    const at = isReplaced ? -1 : items.findIndex(isIt);
    if (at < 0) items.push(cleaned(item)!);
    else items[at] = mergeFields(type, items[at] as Fields, item);
  }
  return items;
}

/** Sorts the items listed in `order`, then interleaves the others by their position in `before`. */
function inOrder(items: Json[], mergeKey: string, order: Json[], before: Json[]): Json[] {
  const place = (list: Json[], item: Json): number => {
    const key = mergeKeyValueOf(item, mergeKey);
    return list.findIndex((other) => mergeKeyValueOf(other, mergeKey) === key);
  };
  const sorted = (some: Json[], by: Json[]): Json[] =>
    some.toSorted((a, b) => place(by, a) - place(by, b));
  const named = sorted(
    items.filter((item) => place(order, item) >= 0),
    order,
  );
  const others = sorted(
    items.filter((item) => place(order, item) < 0),
    before,
  );
  const all: Json[] = [];
  while (named.length > 0 && others.length > 0) {
    const [own, other] = [place(before, named[0]!), place(before, others[0]!)];
    all.push((own >= 0 && other >= 0 && other < own ? others : named).shift()!);
  }
  return [...all, ...named, ...others];
}

function removeFrom(merged: Fields, field: string, gone: Json): void {
  const before = merged[field];
  if (!Array.isArray(gone)) throw new MergeError('invalid patch format of primitive list');
  if (Array.isArray(before)) merged[field] = before.filter((item) => !gone.includes(item));
}

/** Strips nulls and `$patch` directives from a patch value that has nothing to merge into. */
function cleaned(value: Json): Json | undefined {
  if (Array.isArray(value)) {
    return value.map(cleaned).filter((item): item is Json => item !== undefined);
  }
  if (!isFields(value)) return value;
  if ('$patch' in value) return undefined;
  const entries = Object.entries(value).filter(([, inner]) => inner !== null);
  return Object.fromEntries(
    entries
      .map(([key, inner]) => [key, cleaned(inner)] as const)
      .filter((entry): entry is [string, Json] => entry[1] !== undefined),
  );
}

function without({ ...fields }: Fields, key: string): Fields {
  delete fields[key];
  return fields;
}

function unknownDirective(directive: Json, patch: Fields): MergeError {
  return new MergeError(`unknown patch type: ${String(directive)} in map: ${formatGoValue(patch)}`);
}

/** Returns a field's type, or '' if it's unknown. */
export function innerType(type: string, field: string): string {
  const shape = shapeOf(type);
  if (shape.is === 'struct') return shape.fields.get(field) ?? '';
  return shape.is === 'map' ? shape.of : '';
}

export function itemType(type: string): string {
  const shape = shapeOf(type);
  return shape.is === 'list' ? shape.of : '';
}
