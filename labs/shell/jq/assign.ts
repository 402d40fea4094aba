import { chargeValue } from './cost.ts';
import { charge, limitCount } from '../../cluster/kernel/index.ts';
import { combine } from './operators.ts';
import { each, failed, one, type FilterOutcome } from './outcome.ts';
import type { Filter } from './syntax.ts';
import { fieldOf, isObject, isTrue, typeOf, type Json } from './value.ts';

export const assignments: ReadonlySet<string> = new Set([
  ...['=', '|=', '+=', '-=', '*=', '/=', '%=', '//='],
]);

export type Run = (filter: Filter, value: Json) => FilterOutcome;
/** Computes the replacement for a value. If it produces no output, the value is deleted. */
type Change = (value: Json) => FilterOutcome;

/** Evaluates `.a = 1`, `.a |= length`, `.a += 1` and so on. Source: jq manual, Assignment */
export function assign(
  sign: string,
  path: Filter,
  by: Filter,
  input: Json,
  run: Run,
): FilterOutcome {
  const first = ({ error, values }: FilterOutcome): FilterOutcome => {
    return values.length > 0
      ? one(values[0]!)
      : { values: [], ...(error !== undefined && { error }) };
  };
  if (sign === '|=') return change(path, input, (value) => first(run(by, value)), run);
  return each(run(by, input), (given) =>
    change(
      path,
      input,
      (value) => {
        if (sign === '=') return one(given);
        if (sign === '//=') return one(isTrue(value) ? value : given);
        return combine(sign.slice(0, -1), value, given);
      },
      run,
    ),
  );
}

/** Implements `del(…)`. */
export function remove(path: Filter, input: Json, run: Run): FilterOutcome {
  return change(path, input, () => ({ values: [] }), run);
}

/** Returns a copy of the input with `to` applied at every location that `path` selects. */
function change(path: Filter, input: Json, to: Change, run: Run): FilterOutcome {
  charge(0.25);
  switch (path.kind) {
    case 'identity':
      return to(input);
    case 'index': {
      const keys = run(path.by, input);
      let changed: FilterOutcome = keys.error === undefined ? one(input) : failed(keys.error);
      for (const key of keys.values.toReversed()) {
        const at = (value: Json): FilterOutcome => changeAt(value, key, to);
        changed = each(changed, (next) => change(path.of, next, at, run));
      }
      return changed;
    }
    case 'each':
      return change(path.of, input, (value) => changeEach(value, to), run);
    case 'try': {
      const changed = change(path.of, input, to, run);
      return changed.error === undefined ? changed : one(input);
    }
    case 'binary':
      if (path.sign === '|') {
        return change(path.left, input, (value) => change(path.right, value, to, run), run);
      }
      // Go right to left, because deleting an array element shifts the later ones.
      if (path.sign === ',') {
        return each(change(path.right, input, to, run), (next) => change(path.left, next, to, run));
      }
      break;
    case 'call':
      if (path.name === 'select' && path.args.length === 1) {
        return each(run(path.args[0]!, input), (test) => (isTrue(test) ? to(input) : one(input)));
      }
      break;
    default:
  }
  return failed('Invalid path expression');
}

function changeAt(value: Json, key: Json, to: Change): FilterOutcome {
  chargeValue(value);
  if (typeof key === 'string' && (value === null || isObject(value))) {
    const { error, values } = to(fieldOf(value ?? {}, key));
    if (error !== undefined) return failed(error);
    if (values.length > 0) return one({ ...value, [key]: values[0]! });
    const others = { ...value };
    delete others[key];
    return one(others);
  }
  if (typeof key === 'number' && (value === null || Array.isArray(value))) {
    const items = [...(value ?? [])];
    const at = key < 0 ? items.length + key : key;
    if (at < 0) return failed('Out of bounds negative array index');
    const { error, values } = to(items[at] ?? null);
    if (error !== undefined) return failed(error);
    if (values.length > 0) limitCount(at + 1, 'elements');
    while (values.length > 0 && items.length < at) items.push(null);
    items.splice(at, 1, ...values.slice(0, 1));
    chargeValue(items);
    return one(items);
  }
  const what = typeof key === 'string' ? `string "${key}"` : typeOf(key);
  return failed(`Cannot index ${typeOf(value)} with ${what}`);
}

function changeEach(value: Json, to: Change): FilterOutcome {
  if (Array.isArray(value)) {
    const { error, values } = each({ values: value }, to);
    return error === undefined ? one([...values]) : failed(error);
  }
  if (!isObject(value)) return failed(`Cannot iterate over ${typeOf(value)}`);
  return each({ values: [Object.keys(value)] }, (keys) => {
    let changed: FilterOutcome = one(value);
    for (const key of keys as string[]) changed = each(changed, (next) => changeAt(next, key, to));
    return changed;
  });
}
