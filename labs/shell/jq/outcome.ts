import { chargeValue } from './cost.ts';
import { charge, COST, limitCount } from '../../cluster/kernel/index.ts';
import { describe, format, isObject, type Json } from './value.ts';

/** A filter's result for one input: its outputs, and the error that stopped it, if any. */
export interface FilterOutcome {
  readonly values: readonly Json[];
  readonly error?: Json;
}

/** A function argument. In jq this is a filter, which the function can apply to any value. */
export type Argument = (value: Json) => FilterOutcome;

export type JqFunction = (input: Json, ...args: readonly Argument[]) => FilterOutcome;

export function one(value: Json): FilterOutcome {
  return { values: [value] };
}

/** Like `one`, but also charges the CPU cost of allocating the value. */
export function oneAllocated(value: Json): FilterOutcome {
  chargeValue(value);
  return one(value);
}

export function failed(error: Json): FilterOutcome {
  return { values: [], error };
}

/** Flat-maps over the values. Stops at the first error, keeping the values produced before it. */
export function each(outcome: FilterOutcome, next: (value: Json) => FilterOutcome): FilterOutcome {
  const values: Json[] = [];
  for (const value of outcome.values) {
    const result = next(value);
    charge((2 + result.values.length) * COST.scan);
    limitCount(values.length + result.values.length, 'values');
    for (const made of result.values) values.push(made);
    if (result.error !== undefined) return { values, error: result.error };
  }
  return outcome.error === undefined ? { values } : { values, error: outcome.error };
}

export function collect({ error, values }: FilterOutcome): FilterOutcome {
  return error === undefined ? one([...values]) : failed(error);
}

export function iterate(value: Json): FilterOutcome {
  chargeValue(value);
  if (Array.isArray(value)) return { values: value };
  if (isObject(value)) return { values: Object.values(value) };
  return failed(`Cannot iterate over ${value === null ? 'null' : describe(value)}`);
}

export function asText(value: Json): string {
  return typeof value === 'string' ? value : format(value);
}
