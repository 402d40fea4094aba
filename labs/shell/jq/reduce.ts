import { charge, COST } from '../../cluster/kernel/index.ts';
import type { Accumulator } from './accumulator.ts';
import { assign, assignments, type Run } from './assign.ts';
import type { Outcome } from './outcome.ts';
import type { Filter } from './syntax.ts';
import { fieldOf, isObject, type Json } from './value.ts';

/** Runs one step of `reduce`. Returns its error, if any. */
export function reduceStep(step: Filter, state: Accumulator, run: Run): Json | undefined {
  const addend = addendOf(step, state.value, run);
  return addend === undefined ? state.replace(run(step, state.value)) : state.add(addend);
}

/** What a step like `. + x` or `.[key] = x` adds to the state. Such steps need not copy it. */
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

function onlyValue({ error, values }: Outcome): Json | undefined {
  return error === undefined && values.length === 1 ? values[0] : undefined;
}

/** False only if no output of the filter can be, or refer to, its whole input. */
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
