import type { TokenReader } from './reader.ts';
import type { Expression, LValue } from './tree.ts';

const ASSIGNMENTS = ['=', '+=', '-=', '*=', '/=', '%=', '^=', '**='];

/** Left-associative binary operators, lowest precedence first. */
const LEVELS: readonly (readonly string[])[] = [
  ['||'],
  ['&&'],
  ['in'],
  ['~', '!~'],
  ['<', '<=', '==', '!=', '>', '>='],
];

/**
 * Recursive-descent expression parser. Methods take `isPrintArgument`, which is true in the
 * arguments of `print`, where `>` is a redirection rather than a comparison.
 */
export class ExpressionParser {
  readonly #tokens: TokenReader;

  constructor(tokens: TokenReader) {
    this.#tokens = tokens;
  }

  parse(isPrintArgument = false): Expression {
    const test = this.#level(0, isPrintArgument);
    const tokens = this.#tokens;
    if (isPlace(test) && tokens.nextIs(...ASSIGNMENTS)) {
      const op = tokens.take().text.slice(0, -1);
      tokens.skipLines();
      return {
        kind: 'assign',
        op: op === '**' ? '^' : op,
        to: test,
        value: this.parse(isPrintArgument),
      };
    }
    if (tokens.maybeTake('?') === undefined) return test;
    tokens.skipLines();
    const yes = this.parse(isPrintArgument);
    tokens.skipLines();
    tokens.expect(':');
    tokens.skipLines();
    return { kind: 'choice', test, yes, no: this.parse(isPrintArgument) };
  }

  list(end: string, isPrintArgument = false): Expression[] {
    const items: Expression[] = [];
    const tokens = this.#tokens;
    while (!tokens.nextIs(end) && !this.#isOver()) {
      items.push(this.parse(isPrintArgument));
      if (tokens.maybeTake(',') === undefined) break;
      tokens.skipLines();
    }
    return items;
  }

  #isOver(): boolean {
    const { kind } = this.#tokens.next;
    return kind === 'line' || kind === 'end' || this.#tokens.nextIs(';', '}', '>', '>>', '|');
  }

  #level(level: number, isPrintArgument: boolean): Expression {
    const ops = LEVELS[level];
    if (ops === undefined) return this.#concatenation();
    const tokens = this.#tokens;
    let left = this.#level(level + 1, isPrintArgument);
    for (;;) {
      if (isPrintArgument && tokens.nextIs('>')) return left;
      const op = tokens.maybeTake(...ops);
      if (op === undefined) return left;
      if (op === 'in') {
        const keys = left.kind === 'list' ? left.items : [left];
        left = { kind: 'in', keys, array: tokens.take().text };
        continue;
      }
      if (level < 2) tokens.skipLines();
      left = { kind: 'binary', op, left, right: this.#operand(level + 1, isPrintArgument) };
    }
  }

  /** Parses a right operand. It may be an assignment: `a && b = c` means `a && (b = c)`. */
  #operand(level: number, isPrintArgument: boolean): Expression {
    const right = this.#level(level, isPrintArgument);
    const tokens = this.#tokens;
    if (!isPlace(right) || !tokens.nextIs(...ASSIGNMENTS)) return right;
    const op = tokens.take().text.slice(0, -1);
    return { kind: 'assign', op, to: right, value: this.parse(isPrintArgument) };
  }

  /** Parses string concatenation and `command | getline`. */
  #concatenation(): Expression {
    const tokens = this.#tokens;
    let left = this.#sum();
    for (;;) {
      if (tokens.nextIs('|') && tokens.second.text === 'getline') {
        tokens.take();
        tokens.take();
        left = { kind: 'getline', from: 'command', source: left, ...this.#target() };
      } else if (this.#beginsValue()) {
        left = { kind: 'binary', op: ' ', left, right: this.#sum() };
      } else return left;
    }
  }

  #beginsValue(): boolean {
    const { kind } = this.#tokens.next;
    if (['number', 'string', 'regex', 'name', 'call'].includes(kind)) return true;
    return this.#tokens.nextIs('$', '!', '(', '-', '+', '++', '--');
  }

  #sum(): Expression {
    return this.#chain(['+', '-'], () => this.#chain(['*', '/', '%'], () => this.#signed()));
  }

  #chain(ops: readonly string[], operand: () => Expression): Expression {
    let left = operand();
    for (;;) {
      const op = this.#tokens.maybeTake(...ops);
      if (op === undefined) return left;
      left = { kind: 'binary', op, left, right: operand() };
    }
  }

  #signed(): Expression {
    const op = this.#tokens.maybeTake('!', '-', '+');
    return op === undefined ? this.#power() : { kind: 'unary', op, of: this.#signed() };
  }

  #power(): Expression {
    const left = this.#increment();
    if (this.#tokens.maybeTake('^', '**') === undefined) return left;
    return { kind: 'binary', op: '^', left, right: this.#signed() };
  }

  #increment(): Expression {
    const tokens = this.#tokens;
    const before = tokens.maybeTake('++', '--');
    const value = this.#value();
    if (before !== undefined) {
      if (!isPlace(value)) return tokens.fail();
      return { kind: 'step', by: before === '++' ? 1 : -1, isPrefix: true, to: value };
    }
    if (!isPlace(value)) return value;
    const after = tokens.maybeTake('++', '--');
    if (after === undefined) return value;
    return { kind: 'step', by: after === '++' ? 1 : -1, isPrefix: false, to: value };
  }

  #value(): Expression {
    const tokens = this.#tokens;
    const { kind, text } = tokens.next;
    if (kind === 'number') return { kind, value: Number(tokens.take().text) };
    if (kind === 'string') return { kind, value: tokens.take().text };
    if (kind === 'regex') return { kind, source: tokens.take().text };
    if (kind === 'call' || (kind === 'name' && text === 'length')) return this.#call();
    if (kind === 'name') return this.#variable();
    if (tokens.maybeTake('$') !== undefined) {
      const isStep = tokens.nextIs('++', '--', '-');
      return { kind: 'field', index: isStep ? this.#signedStep() : this.#value() };
    }
    if (tokens.maybeTake('getline') !== undefined) return this.#getline();
    tokens.expect('(');
    tokens.skipLines();
    const items = this.list(')');
    tokens.skipLines();
    tokens.expect(')');
    if (items.length === 0) tokens.fail();
    // Always wrap in a list: `(a)` isn't assignable, and `(a, b) in c` has several items.
    return { kind: 'list', items };
  }

  #signedStep(): Expression {
    return this.#tokens.nextIs('-') ? this.#signed() : this.#increment();
  }

  #call(): Expression {
    const tokens = this.#tokens;
    const name = tokens.take().text;
    if (tokens.maybeTake('(') === undefined) return { kind: 'call', name, given: [] };
    tokens.skipLines();
    const given = this.list(')');
    tokens.skipLines();
    tokens.expect(')');
    return { kind: 'call', name, given };
  }

  #variable(): LValue {
    const name = this.#tokens.take().text;
    if (this.#tokens.maybeTake('[') === undefined) return { kind: 'variable', name };
    const keys = this.list(']');
    this.#tokens.expect(']');
    return { kind: 'element', array: name, keys };
  }

  #getline(): Expression {
    const target = this.#target();
    if (this.#tokens.maybeTake('<') === undefined) {
      return { kind: 'getline', from: 'input', ...target };
    }
    return { kind: 'getline', from: 'file', source: this.#increment(), ...target };
  }

  #target(): { to?: LValue } {
    if (this.#tokens.next.kind !== 'name' && !this.#tokens.nextIs('$')) return {};
    const to = this.#value();
    return isPlace(to) ? { to } : {};
  }
}

function isPlace(of: Expression): of is LValue {
  return of.kind === 'variable' || of.kind === 'field' || of.kind === 'element';
}
