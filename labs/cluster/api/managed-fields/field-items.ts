import { isFields, type Json, type JsonFields } from '../json.ts';
import { mergeRuleOf, shapeOf, UNSTRUCTURED, type MergeRule, type Shape } from '../type-shape.ts';

/**
 * How a value is taken: field by field, item by item, or as one.
 *
 * Source:  apimachinery's OpenAPI extensions `x-kubernetes-map-type`, `…-list-type`
 */
export type Grain =
  | { readonly is: 'fields'; readonly typeOf: (name: string) => string; readonly isMap: boolean }
  | { readonly is: 'items'; readonly type: string; readonly keys: readonly string[] }
  | { readonly is: 'one' };

const ONE: Grain = { is: 'one' };

/** Every field of every write needs its grain. By type, then by the field's merge rule. */
const grains = new Map<string, Map<MergeRule, Grain>>();

/** `struct` and `field` say where the value of that type is. */
export function grainOf(type: string, struct: string, field: string): Grain {
  const rule = mergeRuleOf(struct, field);
  let byRule = grains.get(type);
  if (!byRule) grains.set(type, (byRule = new Map()));
  let grain = byRule.get(rule);
  if (!grain) byRule.set(rule, (grain = makeGrain(type, rule)));
  return grain;
}

function makeGrain(type: string, { applyKeys, isAtomic = false }: MergeRule): Grain {
  const shape = shapeOf(type);
  if (isAtomic) return ONE;
  if (type === UNSTRUCTURED) {
    const typeOf = (name: string): string => (name === 'metadata' ? 'ObjectMeta' : type);
    return { is: 'fields', typeOf, isMap: false };
  }
  if (shape.is === 'map') return { is: 'fields', typeOf: () => shape.of, isMap: true };
  if (shape.is === 'struct' && !shape.isAtomic) {
    return { is: 'fields', typeOf: (name) => typeOfField(shape, name), isMap: false };
  }
  if (shape.is !== 'list' || applyKeys === undefined) return ONE;
  return { is: 'items', type: shape.of, keys: applyKeys };
}

function typeOfField(shape: Extract<Shape, { is: 'struct' }>, name: string): string {
  return shape.fields.get(name) ?? '';
}

/** A key that an item may leave out has this value then. */
const defaults: JsonFields = { protocol: 'TCP' };

/** What tells an item of a list apart. Shape: `k:{"name":"c"}`, or `v:"x"` for a plain value */
export function nameOfItem(item: Json, keys: readonly string[]): string {
  if (keys.length === 0 || !isFields(item)) return `v:${JSON.stringify(item)}`;
  const pairs = keys.flatMap((key) => {
    const value = item[key] ?? defaults[key];
    return value === undefined ? [] : [[key, value] as const];
  });
  pairs.sort(([a], [b]) => (a < b ? -1 : 1));
  return `k:${JSON.stringify(Object.fromEntries(pairs))}`;
}

/** Items by what tells them apart; of two that are alike the first counts. */
export function itemsByName(
  items: readonly Json[],
  keys: readonly string[],
): ReadonlyMap<string, Json> {
  const named = new Map<string, Json>();
  for (const item of items) {
    const name = nameOfItem(item, keys);
    if (!named.has(name)) named.set(name, item);
  }
  return named;
}
