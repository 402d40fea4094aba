import { charge, COST, limitCount, type Task } from '../../cluster/kernel/index.ts';
import { evaluate, resolveLValue, patternText, type AwkRun } from './evaluate.ts';
import { missingFunction, missingFunctions, simpleFunctions, substitute } from './functions.ts';
import { splitFields } from './record.ts';
import { AwkError } from './token.ts';
import type { Expression } from './tree.ts';
import { parseInputValue, type Value } from './value.ts';

/** Built-in functions that need unevaluated arguments (arrays, lvalues, regexes) or streams. */
const special: Readonly<
  Record<string, (run: AwkRun, given: readonly Expression[], name: string) => Task<Value>>
> = {
  *length(run, [of]) {
    const { variables } = run;
    if (of === undefined) return variables.record.text.length;
    if (of.kind === 'variable' && variables.isArray(of.name)) return variables.array(of.name).size;
    return variables.asText(yield* evaluate(run, of)).length;
  },
  *split(run, [of, into, by]) {
    const { variables } = run;
    const text = variables.asText(yield* evaluate(run, of!));
    const separator = by ? yield* patternText(run, by) : variables.text('FS');
    if (into?.kind !== 'variable') throw new AwkError('run time error: split needs an array');
    const array = variables.array(into.name);
    array.clear();
    const fields = splitFields(text, separator);
    limitCount(fields.length, 'fields');
    charge(fields.length / 2);
    for (const [at, field] of fields.entries()) array.set(String(at + 1), parseInputValue(field));
    return fields.length;
  },
  sub: callSubstitute,
  gsub: callSubstitute,
  *system(run, [command]) {
    return yield* run.streams.run(run.variables.asText(yield* evaluate(run, command!)));
  },
  *close(run, [name]) {
    return yield* run.streams.close(run.variables.asText(yield* evaluate(run, name!)));
  },
  *match(run, [text, pattern]) {
    const given = [yield* evaluate(run, text!), yield* patternText(run, pattern!)];
    return simpleFunctions['match']!(given, callerOf(run));
  },
};

const known = new Set([
  ...Object.keys(special),
  ...Object.keys(simpleFunctions),
  ...missingFunctions,
]);

export function isBuiltin(name: string): boolean {
  return known.has(name);
}

export function* callFunction(
  run: AwkRun,
  name: string,
  given: readonly Expression[],
): Task<Value> {
  if (run.program.functions.has(name)) return yield* run.call(name, given);
  if (missingFunctions.has(name)) missingFunction(name);
  if (Object.hasOwn(special, name)) return yield* special[name]!(run, given, name);
  const values: Value[] = [];
  for (const one of given) values.push(yield* evaluate(run, one));
  // Don't charge for `substr` by argument length. It only reads part of the string, and programs
  // call it in loops over long ones.
  if (name !== 'substr') charge(1 + run.variables.asText(values[0]).length * COST.scan);
  return simpleFunctions[name]!(values, callerOf(run));
}

function callerOf({ process, variables }: AwkRun) {
  return {
    asText: (value: Value) => variables.asText(value),
    random: () => process.random.int(0, 1_000_000) / 1_000_000,
    wallUs: process.wallUs,
    set: (name: string, value: Value) => variables.set(name, value),
  };
}

function* callSubstitute(run: AwkRun, given: readonly Expression[], name: string): Task<Value> {
  const { variables } = run;
  const [pattern, by, to = { kind: 'field', index: { kind: 'number', value: 0 } } as const] = given;
  const source = yield* patternText(run, pattern!);
  const text = variables.asText(yield* evaluate(run, by!));
  const isPlace = to.kind === 'variable' || to.kind === 'field' || to.kind === 'element';
  if (!isPlace)
    throw new AwkError(`run time error: the third argument of ${name} is not a variable`);
  const place = yield* resolveLValue(run, to);
  const changed = substitute(variables.asText(place.get()), source, text, name === 'gsub');
  if (changed.count > 0) place.set(changed.text);
  return changed.count;
}
