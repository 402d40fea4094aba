import { chargeValue } from './cost.ts';
import { limitLength } from '../../cluster/kernel/index.ts';
import { oneAllocated, failed, one, type FilterOutcome } from './outcome.ts';
import { compare, describe, isObject, type Json, type JsonObject } from './value.ts';

/** Applies a binary operator. Incompatible operands produce jq's error message. */
export function combine(sign: string, a: Json, b: Json): FilterOutcome {
  switch (sign) {
    case '==':
      return one(compare(a, b) === 0);
    case '!=':
      return one(compare(a, b) !== 0);
    case '<':
      return one(compare(a, b) < 0);
    case '<=':
      return one(compare(a, b) <= 0);
    case '>':
      return one(compare(a, b) > 0);
    case '>=':
      return one(compare(a, b) >= 0);
    case '+':
      return add(a, b);
    case '-':
      return subtract(a, b);
    case '*':
      return multiply(a, b);
    default:
      return divide(sign, a, b);
  }
}

export function add(a: Json, b: Json): FilterOutcome {
  if (a === null) return one(b);
  if (b === null) return one(a);
  if (typeof a === 'number' && typeof b === 'number') return one(a + b);
  if (typeof a === 'string' && typeof b === 'string') {
    limitLength(a.length + b.length);
    return one(a + b);
  }
  if (Array.isArray(a) && Array.isArray(b)) return oneAllocated(a.concat(b));
  if (isObject(a) && isObject(b)) return oneAllocated({ ...a, ...b });
  return failed(`${describe(a)} and ${describe(b)} cannot be added`);
}

function subtract(a: Json, b: Json): FilterOutcome {
  if (typeof a === 'number' && typeof b === 'number') return one(a - b);
  if (Array.isArray(a) && Array.isArray(b)) {
    return one(a.filter((item) => !b.some((other) => compare(item, other) === 0)));
  }
  return failed(`${describe(a)} and ${describe(b)} cannot be subtracted`);
}

function multiply(a: Json, b: Json): FilterOutcome {
  if (typeof a === 'number' && typeof b === 'number') return one(a * b);
  if (typeof a === 'string' && typeof b === 'number') {
    limitLength(Math.max(1, a.length) * b);
    return oneAllocated(b > 0 ? a.repeat(Math.ceil(b)) : null);
  }
  if (isObject(a) && isObject(b)) return one(merge(a, b));
  return failed(`${describe(a)} and ${describe(b)} cannot be multiplied`);
}

function merge(a: JsonObject, b: JsonObject): JsonObject {
  chargeValue(a);
  chargeValue(b);
  const merged: JsonObject = { ...a };
  for (const [key, value] of Object.entries(b)) {
    const inner = merged[key];
    merged[key] =
      inner !== undefined && isObject(inner) && isObject(value) ? merge(inner, value) : value;
  }
  return merged;
}

function divide(sign: string, a: Json, b: Json): FilterOutcome {
  if (typeof a === 'string' && typeof b === 'string' && sign === '/')
    return oneAllocated(a.split(b));
  if (typeof a !== 'number' || typeof b !== 'number') {
    return failed(`${describe(a)} and ${describe(b)} cannot be divided`);
  }
  if (b === 0) {
    return failed(
      `${describe(a)} and ${describe(b)} cannot be divided because the divisor is zero`,
    );
  }
  return one(sign === '/' ? a / b : Math.trunc(a) % Math.trunc(b));
}
