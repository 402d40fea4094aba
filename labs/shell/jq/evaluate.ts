import { chargeValue } from './cost.ts';
import { charge, COST, limitCount, limitDepth } from '../../cluster/kernel/index.ts';
import { Accumulator } from './accumulator.ts';
import { assign, assignments, remove } from './assign.ts';
import { functions } from './functions.ts';
import { applyFormat } from './formats.ts';
import { add, combine } from './operators.ts';
import { reduceStep } from './reduce.ts';
import type { Filter } from './syntax.ts';
import { asText, collect, each, failed, iterate, one, type FilterOutcome } from './outcome.ts';
import {
  describe,
  fieldOf,
  isObject,
  isTrue,
  typeOf,
  type Json,
  type JsonObject,
} from './value.ts';

export type Scope = Readonly<Record<string, Json>>;

/**
 * Runs a filter on one input. Unlike jq, it computes all outputs eagerly, so infinite generators
 * don't work.
 */
export function evaluate(filter: Filter, input: Json, scope: Scope): FilterOutcome {
  charge(0.25);
  const run = (inner: Filter, value = input): FilterOutcome => evaluate(inner, value, scope);
  switch (filter.kind) {
    case 'identity':
      return one(input);
    case 'literal':
      return one(filter.value);
    case 'recurse':
      return { values: descendants(input) };
    case 'variable':
      return one(scope[filter.name] ?? null);
    case 'index':
      return each(run(filter.of), (of) => each(run(filter.by), (by) => index(of, by)));
    case 'slice':
      return runSlice(filter, run);
    case 'each':
      return each(run(filter.of), iterate);
    case 'negate':
      return each(run(filter.of), (value) =>
        typeof value === 'number' ? one(-value) : failed(`${describe(value)} cannot be negated`),
      );
    case 'try':
      return { values: run(filter.of).values };
    case 'catch': {
      const { error, values } = run(filter.of);
      if (error === undefined) return { values };
      return each({ values: [error] }, (value) => {
        const rest = run(filter.otherwise, value);
        return { ...rest, values: [...values, ...rest.values] };
      });
    }
    case 'array':
      return collect(filter.of === undefined ? { values: [] } : run(filter.of));
    case 'if':
      return each(run(filter.when), (when) => run(isTrue(when) ? filter.yes : filter.no));
    case 'bind':
      return each(run(filter.of), (value) =>
        evaluate(filter.body, input, { ...scope, [filter.name]: value }),
      );
    case 'binary':
      return runBinary(filter.sign, filter.left, filter.right, input, scope);
    default:
      return runOther(filter, input, scope);
  }
}

function runOther(
  filter: Extract<Filter, { kind: 'object' | 'string' | 'format' | 'call' | 'reduce' }>,
  input: Json,
  scope: Scope,
): FilterOutcome {
  switch (filter.kind) {
    case 'object':
      return runObject(filter.fields, input, scope);
    case 'string':
      return runString(filter.pieces, filter.format, input, scope);
    case 'format':
      return applyFormat(filter.name, input);
    case 'reduce': {
      const start = evaluate(filter.start, input, scope);
      const items = evaluate(filter.of, input, scope);
      if (start.error !== undefined || items.error !== undefined) {
        return failed(start.error ?? items.error!);
      }
      const state = new Accumulator();
      state.replace(start);
      for (const item of items.values) {
        const bound = { ...scope, [filter.name]: item };
        const error = reduceStep(filter.step, state, (step, value) => evaluate(step, value, bound));
        if (error !== undefined) return failed(error);
      }
      return one(state.value);
    }
    default: {
      if (filter.name === 'del') {
        return remove(filter.args[0]!, input, (inner, value) => evaluate(inner, value, scope));
      }
      const args = filter.args.map((arg) => (value: Json) => evaluate(arg, value, scope));
      if (scansInput(filter.name, input)) chargeValue(input);
      return functions[`${filter.name}/${args.length}`]!(input, ...args);
    }
  }
}

/**
 * True if a function's CPU cost should grow with the size of its input. Simple lookups are exempt,
 * because loops often call them repeatedly on one large value.
 */
function scansInput(name: string, input: Json): boolean {
  if (name === 'length') return !Array.isArray(input);
  return name !== 'has' && name !== 'select' && name !== 'type';
}

function descendants(value: Json, found: Json[] = [], depth = 0): Json[] {
  limitDepth(depth);
  limitCount(found.push(value), 'values');
  charge(COST.scan * 2);
  if (typeof value === 'object' && value !== null) {
    for (const inner of Object.values(value)) descendants(inner, found, depth + 1);
  }
  return found;
}

function index(of: Json, by: Json): FilterOutcome {
  if (of === null && (typeof by === 'string' || typeof by === 'number')) return one(null);
  if (isObject(of) && typeof by === 'string') return one(fieldOf(of, by));
  if (Array.isArray(of) && typeof by === 'number') return one(of.at(Math.floor(by)) ?? null);
  const what = typeof by === 'string' ? `string "${by}"` : typeOf(by);
  return failed(`Cannot index ${typeOf(of)} with ${what}`);
}

function runSlice(
  filter: Extract<Filter, { kind: 'slice' }>,
  run: (filter: Filter) => FilterOutcome,
): FilterOutcome {
  const bound = (inner: Filter | undefined): FilterOutcome => (inner ? run(inner) : one(null));
  return each(run(filter.of), (of) =>
    each(bound(filter.from), (from) =>
      each(bound(filter.to), (to) => {
        if (of === null) return one(null);
        if (typeof of !== 'string' && !Array.isArray(of)) {
          return failed(`Cannot index ${typeOf(of)} with object`);
        }
        const [start, end] = [from ?? 0, to ?? of.length];
        if (typeof start !== 'number' || typeof end !== 'number') {
          return failed(`Start and end indices of an ${typeOf(of)} slice must be numbers`);
        }
        const slice = of.slice(start, end);
        chargeValue(slice);
        return one(slice);
      }),
    ),
  );
}

function runBinary(
  sign: string,
  left: Filter,
  right: Filter,
  input: Json,
  scope: Scope,
): FilterOutcome {
  const runLeft = (): FilterOutcome => evaluate(left, input, scope);
  const runRight = (): FilterOutcome => evaluate(right, input, scope);
  if (assignments.has(sign)) {
    return assign(sign, left, right, input, (inner, value) => evaluate(inner, value, scope));
  }
  switch (sign) {
    case '|':
      return each(runLeft(), (value) => evaluate(right, value, scope));
    case ',': {
      const first = runLeft();
      if (first.error !== undefined) return first;
      const second = runRight();
      charge((first.values.length + second.values.length) * COST.scan);
      return { ...second, values: [...first.values, ...second.values] };
    }
    case '//': {
      const found = runLeft().values.filter(isTrue);
      return found.length > 0 ? { values: found } : runRight();
    }
    case 'and':
      return each(runLeft(), (a) =>
        isTrue(a) ? each(runRight(), (b) => one(isTrue(b))) : one(false),
      );
    case 'or':
      return each(runLeft(), (a) =>
        isTrue(a) ? one(true) : each(runRight(), (b) => one(isTrue(b))),
      );
    default:
      return each(runRight(), (b) => each(runLeft(), (a) => combine(sign, a, b)));
  }
}

function runObject(
  fields: readonly (readonly [Filter, Filter])[],
  input: Json,
  scope: Scope,
): FilterOutcome {
  let made: FilterOutcome = one({});
  for (const [key, value] of fields) {
    made = each(made, (object) =>
      each(evaluate(key, input, scope), (name) =>
        typeof name === 'string'
          ? each(evaluate(value, input, scope), (at) =>
              one({ ...(object as JsonObject), [name]: at }),
            )
          : failed(`Object keys must be strings`),
      ),
    );
  }
  return made;
}

function runString(
  pieces: readonly (string | Filter)[],
  name: string,
  input: Json,
  scope: Scope,
): FilterOutcome {
  let made: FilterOutcome = one('');
  for (const piece of pieces) {
    made = each(made, (text) => {
      if (typeof piece === 'string') return add(text, piece);
      return each(evaluate(piece, input, scope), (value) => {
        const shown = name === 'text' ? one(asText(value)) : applyFormat(name, value);
        return each(shown, (message) => add(text, message));
      });
    });
  }
  return made;
}
