import {
  charge,
  COST,
  joinLimited,
  limitLength,
  pace,
  sleep,
  type Process,
  type Task,
} from '../../cluster/kernel/index.ts';
import { callFunction } from './calls.ts';
import type { AwkInput } from './input.ts';
import { findPattern } from './record.ts';
import type { AwkStreams } from './streams.ts';
import { AwkError } from './token.ts';
import type { AwkProgram, Expression, LValue } from './tree.ts';
import { compare, parseInputValue, isTrue, toNumber, type Value } from './value.ts';
import type { AwkVariables } from './variables.ts';

export interface AwkRun {
  readonly process: Process;
  readonly program: AwkProgram;
  readonly variables: AwkVariables;
  readonly streams: AwkStreams;
  readonly input: AwkInput;
  /** Calls a user-defined function. */
  readonly call: (name: string, given: readonly Expression[]) => Task<Value>;
  readonly checkMemory: () => void;
  steps: number;
}

/** Sleep briefly after this many steps, so an infinite loop can't freeze the simulated clock. */
const STEPS_PER_INSTANT = 20_000;
const PAUSE_US = 1_000;

export function* evaluate(run: AwkRun, of: Expression): Task<Value> {
  if (++run.steps % STEPS_PER_INSTANT === 0) yield* sleep(PAUSE_US);
  yield* pace(0.5);
  run.checkMemory();
  const { variables } = run;
  switch (of.kind) {
    case 'number':
    case 'string':
      return of.value;
    case 'regex':
      return findPattern(of.source, variables.record.text) ? 1 : 0;
    case 'variable':
    case 'field':
    case 'element':
      return (yield* resolveLValue(run, of)).get();
    case 'assign':
      return yield* assign(run, of);
    case 'step': {
      const place = yield* resolveLValue(run, of.to);
      const before = toNumber(place.get());
      place.set(before + of.by);
      return of.isPrefix ? before + of.by : before;
    }
    case 'unary': {
      const value = yield* evaluate(run, of.of);
      if (of.op === '!') return isTrue(value) ? 0 : 1;
      return of.op === '-' ? -toNumber(value) : toNumber(value);
    }
    case 'binary':
      return yield* combine(run, of);
    case 'choice':
      return yield* evaluate(run, isTrue(yield* evaluate(run, of.test)) ? of.yes : of.no);
    case 'in':
      return variables.array(of.array).has(yield* keyOf(run, of.keys)) ? 1 : 0;
    case 'list':
      return yield* evaluate(run, of.items[0]!);
    case 'call':
      return yield* callFunction(run, of.name, of.given);
    case 'getline':
      return yield* getline(run, of);
  }
}

/** Joins the subscripts of `a[i, j]` with SUBSEP to form one key. */
export function* keyOf(run: AwkRun, keys: readonly Expression[]): Task<string> {
  const texts: string[] = [];
  for (const key of keys) texts.push(run.variables.asText(yield* evaluate(run, key)));
  const key = joinLimited(texts, run.variables.text('SUBSEP'));
  charge(2 + key.length * COST.copy);
  return key;
}

/** Returns the source of a regex literal, or the string value of any other expression. */
export function* patternText(run: AwkRun, of: Expression): Task<string> {
  return of.kind === 'regex' ? of.source : run.variables.asText(yield* evaluate(run, of));
}

/** Resolves an lvalue once, so `a[i++] += 1` increments `i` only once. */
export function* resolveLValue(
  run: AwkRun,
  place: LValue,
): Task<{ get(): Value; set(value: Value): void }> {
  const { variables } = run;
  if (place.kind === 'variable') {
    const { name } = place;
    return { get: () => variables.get(name), set: (value) => variables.set(name, value) };
  }
  if (place.kind === 'field') {
    const index = Math.trunc(toNumber(yield* evaluate(run, place.index)));
    if (index < 0) throw new AwkError(`run time error: negative field index $${index}`);
    const { record } = variables;
    return { get: () => record.get(index), set: (value) => record.set(index, value) };
  }
  const key = yield* keyOf(run, place.keys);
  const array = variables.array(place.array);
  return {
    get: () => {
      if (!array.has(key)) array.set(key, undefined);
      return array.get(key);
    },
    set: (value) => void array.set(key, value),
  };
}

function* assign(run: AwkRun, of: Extract<Expression, { kind: 'assign' }>): Task<Value> {
  const value = yield* evaluate(run, of.value);
  const place = yield* resolveLValue(run, of.to);
  const result = of.op === '' ? value : calculate(of.op, toNumber(place.get()), toNumber(value));
  place.set(result);
  return result;
}

function* combine(run: AwkRun, of: Extract<Expression, { kind: 'binary' }>): Task<Value> {
  const { op } = of;
  const { variables } = run;
  const left = yield* evaluate(run, of.left);
  if (op === '&&') return isTrue(left) && isTrue(yield* evaluate(run, of.right)) ? 1 : 0;
  if (op === '||') return isTrue(left) || isTrue(yield* evaluate(run, of.right)) ? 1 : 0;
  if (op === '~' || op === '!~') {
    const found = findPattern(yield* patternText(run, of.right), variables.asText(left));
    return (found !== undefined) === (op === '~') ? 1 : 0;
  }
  const right = yield* evaluate(run, of.right);
  if (op === ' ') {
    const text = variables.asText(left) + variables.asText(right);
    limitLength(text.length);
    return text;
  }
  if (!/^[<>=!]/.test(op)) return calculate(op, toNumber(left), toNumber(right));
  const order = compare(left, right, (number) => variables.asText(number));
  if (op === '!=') return order === 0 ? 0 : 1;
  const isSatisfied =
    order < 0 ? op[0] === '<' : order > 0 ? op[0] === '>' : order === 0 && op[1] === '=';
  return isSatisfied ? 1 : 0;
}

function calculate(op: string, left: number, right: number): number {
  switch (op) {
    case '+':
      return left + right;
    case '-':
      return left - right;
    case '*':
      return left * right;
    case '/':
      return left / right;
    case '%':
      return left % right;
    default:
      return power(left, right);
  }
}

/**
 * Truncates exponents other than 0.5, because JavaScript engines round fractional powers
 * differently.
 */
function power(base: number, exponent: number): number {
  if (exponent === 0.5) return Math.sqrt(base);
  const count = Math.abs(Math.trunc(exponent));
  if (Math.abs(base) === 1) return count % 2 === 1 ? base : 1;
  let result = 1;
  for (let step = 0; step < count && result !== 0 && Number.isFinite(result); step++) {
    charge(COST.copy);
    result *= Math.abs(base);
  }
  if (base < 0 && count % 2 === 1) result = -result;
  return exponent < 0 ? 1 / result : result;
}

/** @returns 1 on success, 0 at end of input, or -1 if the file can't be opened. */
function* getline(run: AwkRun, of: Extract<Expression, { kind: 'getline' }>): Task<Value> {
  const { input, streams, variables } = run;
  let text: string | undefined;
  if (of.from === 'input') text = yield* input.next();
  else {
    const name = variables.asText(yield* evaluate(run, of.source!));
    const reader = streams.reader(of.from, name);
    if (reader === undefined) return -1;
    text = yield* reader.next(variables.text('RS'));
    if (text !== undefined && of.from === 'command') {
      variables.set('NR', toNumber(variables.get('NR')) + 1);
    }
  }
  if (text === undefined) return 0;
  if (of.to) (yield* resolveLValue(run, of.to)).set(parseInputValue(text));
  else variables.record.text = text;
  return 1;
}
