import { charge, type Task } from '../../cluster/kernel/index.ts';
import { evaluate, keyOf, type AwkRun } from './evaluate.ts';
import { formatAwk } from './format.ts';
import type { Expression, Rule, Statement } from './tree.ts';
import { isTrue, toNumber, type Value } from './value.ts';

/**
 * Thrown by `next`, `nextfile` and `exit`. It doesn't extend Error, because capturing a stack trace
 * for every record would be slow.
 */
export class AwkJump {
  readonly kind: 'next' | 'nextfile' | 'exit';
  constructor(kind: 'next' | 'nextfile' | 'exit') {
    this.kind = kind;
  }
}

function jump(kind: AwkJump['kind']): never {
  charge(10);
  // oxlint-disable-next-line typescript/only-throw-error -- control flow
  throw new AwkJump(kind);
}

/** How a statement ended. Undefined means execution continues with the next statement. */
type Flow = 'break' | 'continue' | { readonly returned: Value } | undefined;

export interface Exit {
  code: number;
}

/** @throws AwkJump for `next`, `nextfile` and `exit`, or AwkError for a runtime error. */
export function* execute(run: AwkRun, of: Statement, exit: Exit): Task<Flow> {
  const { variables } = run;
  switch (of.kind) {
    case 'expression':
      yield* evaluate(run, of.of);
      return undefined;
    case 'print':
    case 'printf':
      yield* print(run, of);
      return undefined;
    case 'block':
      for (const one of of.body) {
        const flow = yield* execute(run, one, exit);
        if (flow !== undefined) return flow;
      }
      return undefined;
    case 'if': {
      const isSatisfied = isTrue(yield* evaluate(run, of.test));
      const chosen = isSatisfied ? of.yes : of.no;
      return chosen && (yield* execute(run, chosen, exit));
    }
    case 'loop':
      return yield* loop(run, of, exit);
    case 'each':
      for (const key of variables.array(of.array).ordered) {
        variables.set(of.name, key);
        const flow = yield* execute(run, of.body, exit);
        if (flow === 'break') break;
        if (typeof flow === 'object') return flow;
      }
      return undefined;
    case 'delete':
      if (of.keys) variables.array(of.array).delete(yield* keyOf(run, of.keys));
      else variables.array(of.array).clear();
      return undefined;
    case 'return':
      return { returned: of.value && (yield* evaluate(run, of.value)) };
    case 'exit':
      if (of.value) exit.code = toNumber(yield* evaluate(run, of.value)) & 0xff;
      return jump('exit');
    case 'next':
    case 'nextfile':
      return jump(of.kind);
    case 'break':
    case 'continue':
      return of.kind;
  }
}

function* loop(run: AwkRun, of: Extract<Statement, { kind: 'loop' }>, exit: Exit): Task<Flow> {
  if (of.first) yield* execute(run, of.first, exit);
  const forever: Expression = { kind: 'number', value: 1 };
  const test = of.test ?? forever;
  for (let isFirst = of.isTestedLater; ; isFirst = false) {
    if (!isFirst && !isTrue(yield* evaluate(run, test))) return undefined;
    const flow = yield* execute(run, of.body, exit);
    if (flow === 'break') return undefined;
    if (typeof flow === 'object') return flow;
    if (of.after) yield* execute(run, of.after, exit);
  }
}

function* print(run: AwkRun, of: Extract<Statement, { kind: 'print' | 'printf' }>): Task<void> {
  const { process, streams, variables } = run;
  const values: Value[] = [];
  for (const item of of.items) values.push(yield* evaluate(run, item));
  let text: string;
  if (of.kind === 'printf') {
    const [format, ...rest] = values;
    text = formatAwk(variables.asText(format), rest, (value) => variables.asText(value));
  } else {
    const shown = values.map((value) => variables.asOutput(value));
    const line = of.items.length === 0 ? variables.record.text : shown.join(variables.text('OFS'));
    text = line + variables.text('ORS');
  }
  if (!of.into) {
    yield* process.print(text);
    return;
  }
  const name = variables.asText(yield* evaluate(run, of.into.to));
  yield* streams.write(of.into.kind, name, text);
}

/** Whether the rule matches the current record. `open` tracks the active range patterns. */
export function* ruleMatches(run: AwkRun, rule: Rule, open: Set<Rule>): Task<boolean> {
  const { until, when } = rule;
  if (when === undefined) return true;
  if (typeof when === 'string') return false;
  if (until === undefined) return isTrue(yield* evaluate(run, when));
  if (!open.has(rule) && !isTrue(yield* evaluate(run, when))) return false;
  if (isTrue(yield* evaluate(run, until))) open.delete(rule);
  else open.add(rule);
  return true;
}
