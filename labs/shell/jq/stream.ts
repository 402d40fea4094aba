import { pace, type Task } from '../../cluster/kernel/index.ts';
import { evaluate, type Scope } from './evaluate.ts';
import type { Filter } from './syntax.ts';
import type { Json } from './value.ts';

/** Receives one output of a filter. It can stop the filter by returning an error. */
type Emit = (value: Json) => Task<Json | undefined>;

/**
 * Runs a filter's outermost pipeline one value at a time, so it can be interrupted between values.
 * A single stage can't be interrupted. Returns the filter's error, if any.
 */
export function* streamFilter(
  filter: Filter,
  input: Json,
  scope: Scope,
  emit: Emit,
): Task<Json | undefined> {
  if (filter.kind === 'binary' && filter.sign === '|') {
    const next: Emit = (value) => streamFilter(filter.right, value, scope, emit);
    return yield* streamFilter(filter.left, input, scope, next);
  }
  const { error, values } = evaluate(filter, input, scope);
  for (const value of values) {
    yield* pace(0.5);
    const failure = yield* emit(value);
    if (failure !== undefined) return failure;
  }
  return error;
}
