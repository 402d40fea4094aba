import { charge, COST } from '../../cluster/kernel/index.ts';
import type { Accumulator } from './accumulator.ts';
import { assign, assignments, type Run } from './assign.ts';
import type { FilterOutcome } from './outcome.ts';
import type { Filter } from './syntax.ts';
import { fieldOf, isObject, type Json } from './value.ts';

/** Runs one step of `reduce`. Returns its error, if any. */
export function reduceStep(step: Filter, state: Accumulator, run: Run): Json | undefined {
  const addend = addendOf(step, state.value, run);
  return addend === undefined ? state.replace(run(step, state.value)) : state.add(addend);
}

/**
 * If a step only adds to the state, like `. + x` or `.[key] = x`, returns the value to add. This
 * lets `reduce` update its state in place instead of copying it.
 */
function addendOf(step: Filter, state: Json, run: Run): Json | undefined {
  if (step.kind !== 'binary') return undefined;
  const { left, right, sign } = step;
  const operand = (): Json | undefined =>
    mayContainInput(right) ? undefined : onlyValue(run(right, state));
  if (left.kind === 'identity') return sign === '+' || sign === '+=' ? operand() : undefined;
  const setsField = assignments.has(sign) && left.kind === 'index' && left.of.kind === 'identity';
  if (!setsField || !isObject(state)) return undefined;
  const key = onlyValue(run(left.by, state));
  const given = sign === '|=' ? null : operand();
  if (typeof key !== 'string' || given === undefined) return undefined;
  const by: Filter = sign === '|=' ? right : { kind: 'literal', value: given };
  const field = onlyValue(assign(sign, left.of, by, fieldOf(state, key), run));
  return field === undefined ? undefined : { [key]: field };
}

function onlyValue({ error, values }: FilterOutcome): Json | undefined {
  return error === undefined && values.length === 1 ? values[0] : undefined;
}

/** True if the filter's output might include its whole input. Returns true when unsure. */
function mayContainInput(filter: Filter): boolean {
  charge(COST.scan);
  switch (filter.kind) {
    case 'literal':
    case 'variable':
    case 'string':
      return false;
    case 'index':
      return filter.of.kind !== 'identity' && mayContainInput(filter.of);
    case 'array':
      return filter.of !== undefined && mayContainInput(filter.of);
    case 'object':
      return filter.fields.some(([, value]) => mayContainInput(value));
    case 'binary':
      if (assignments.has(filter.sign) || mayContainInput(filter.left)) return true;
      return filter.sign !== '|' && mayContainInput(filter.right);
    default:
      return true;
  }
}
