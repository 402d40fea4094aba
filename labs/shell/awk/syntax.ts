import { ExpressionParser } from './expressions.ts';
import { TokenReader } from './reader.ts';
import { AwkError, readTokens } from './token.ts';
import type { AwkFunction, AwkProgram, Redirection, Rule, Statement } from './tree.ts';

const JUMPS = ['next', 'nextfile', 'break', 'continue'] as const;

/** @throws AwkError on a syntax error. */
export function parseAwk(source: string): AwkProgram {
  return new AwkParser(source).parse();
}

class AwkParser {
  readonly #tokens: TokenReader;
  readonly #expressions: ExpressionParser;

  constructor(source: string) {
    this.#tokens = new TokenReader(readTokens(source));
    this.#expressions = new ExpressionParser(this.#tokens);
  }

  parse(): AwkProgram {
    const rules: Rule[] = [];
    const functions = new Map<string, AwkFunction>();
    const tokens = this.#tokens;
    for (;;) {
      this.#skipEnds();
      if (tokens.next.kind === 'end') return { rules, functions };
      if (tokens.maybeTake('function', 'func') === undefined) rules.push(this.#rule());
      else {
        const name = tokens.take().text;
        tokens.expect('(');
        const parameters: string[] = [];
        while (tokens.next.kind === 'name') {
          parameters.push(tokens.take().text);
          tokens.maybeTake(',');
          tokens.skipLines();
        }
        tokens.expect(')');
        tokens.skipLines();
        functions.set(name, { parameters, body: this.#block() });
      }
    }
  }

  #rule(): Rule {
    const tokens = this.#tokens;
    const edge = tokens.maybeTake('BEGIN', 'END') as 'BEGIN' | 'END' | undefined;
    if (edge !== undefined) return { when: edge, body: this.#block() };
    if (tokens.nextIs('{')) return { when: undefined, body: this.#block() };
    const when = this.#expressions.parse();
    let until;
    if (tokens.maybeTake(',') !== undefined) {
      tokens.skipLines();
      until = this.#expressions.parse();
    }
    const body = tokens.nextIs('{') ? this.#block() : ({ kind: 'print', items: [] } as const);
    return { when, body, ...(until && { until }) };
  }

  #block(): Statement {
    const tokens = this.#tokens;
    tokens.expect('{');
    const body: Statement[] = [];
    for (;;) {
      this.#skipEnds();
      if (tokens.maybeTake('}') !== undefined) return { kind: 'block', body };
      const { kind, line } = tokens.next;
      if (kind === 'end') throw new AwkError(`line ${line}: missing } near end of file`);
      body.push(this.#statement());
    }
  }

  #skipEnds(): void {
    while (this.#tokens.next.kind === 'line' || this.#tokens.nextIs(';')) this.#tokens.take();
  }

  #statement(): Statement {
    const tokens = this.#tokens;
    if (tokens.nextIs('{')) return this.#block();
    if (tokens.maybeTake(';') !== undefined) return { kind: 'block', body: [] };
    if (tokens.maybeTake('if') !== undefined) return this.#if();
    if (tokens.maybeTake('while') !== undefined) {
      const test = this.#test();
      return { kind: 'loop', test, body: this.#inner(), isTestedLater: false };
    }
    if (tokens.maybeTake('for') !== undefined) return this.#for();
    if (tokens.maybeTake('do') !== undefined) {
      const body = this.#inner();
      this.#skipEnds();
      tokens.expect('while');
      return this.#ended({ kind: 'loop', test: this.#test(), body, isTestedLater: true });
    }
    return this.#ended(this.#simple());
  }

  /** Requires a statement terminator: a newline, `;`, `}` or the end of the program. */
  #ended(statement: Statement): Statement {
    const tokens = this.#tokens;
    const isOver = tokens.next.kind === 'line' || tokens.next.kind === 'end';
    if (!isOver && !tokens.nextIs('}')) tokens.expect(';');
    return statement;
  }

  #test() {
    this.#tokens.expect('(');
    const test = this.#expressions.parse();
    this.#tokens.expect(')');
    return test;
  }

  /** Parses the body of an `if` or a loop, which may start on a later line. */
  #inner(): Statement {
    this.#tokens.skipLines();
    return this.#statement();
  }

  #if(): Statement {
    const test = this.#test();
    const yes = this.#inner();
    const tokens = this.#tokens;
    while ((tokens.next.kind === 'line' || tokens.nextIs(';')) && tokens.isAhead('else'))
      tokens.take();
    if (tokens.maybeTake('else') === undefined) return { kind: 'if', test, yes };
    return { kind: 'if', test, yes, no: this.#inner() };
  }

  #for(): Statement {
    const tokens = this.#tokens;
    tokens.expect('(');
    if (tokens.next.kind === 'name' && tokens.second.text === 'in') {
      const name = tokens.take().text;
      tokens.take();
      const array = tokens.take().text;
      tokens.expect(')');
      return { kind: 'each', name, array, body: this.#inner() };
    }
    const first = tokens.nextIs(';') ? undefined : this.#simple();
    tokens.expect(';');
    tokens.skipLines();
    const test = tokens.nextIs(';') ? undefined : this.#expressions.parse();
    tokens.expect(';');
    tokens.skipLines();
    const after = tokens.nextIs(')') ? undefined : this.#simple();
    tokens.expect(')');
    const parts = { ...(first && { first }), ...(test && { test }), ...(after && { after }) };
    return { kind: 'loop', ...parts, body: this.#inner(), isTestedLater: false };
  }

  #simple(): Statement {
    const tokens = this.#tokens;
    const print = tokens.maybeTake('print', 'printf') as 'print' | 'printf' | undefined;
    if (print !== undefined) return this.#print(print);
    const jump = tokens.maybeTake(...JUMPS) as (typeof JUMPS)[number] | undefined;
    if (jump !== undefined) return { kind: jump };
    const leave = tokens.maybeTake('exit', 'return') as 'exit' | 'return' | undefined;
    if (leave !== undefined) {
      const { kind } = tokens.next;
      const isBare = kind === 'line' || kind === 'end' || tokens.nextIs(';', '}');
      return { kind: leave, ...(!isBare && { value: this.#expressions.parse() }) };
    }
    if (tokens.maybeTake('delete') === undefined) {
      return { kind: 'expression', of: this.#expressions.parse() };
    }
    const array = tokens.take().text;
    if (tokens.maybeTake('[') === undefined) return { kind: 'delete', array };
    const keys = this.#expressions.list(']');
    tokens.expect(']');
    return { kind: 'delete', array, keys };
  }

  #print(kind: 'print' | 'printf'): Statement {
    const items = this.#expressions.list(';', true);
    const [only] = items;
    const all = items.length === 1 && only?.kind === 'list' ? only.items : items;
    const op = this.#tokens.maybeTake('>', '>>', '|') as Redirection['kind'] | undefined;
    if (op === undefined) return { kind, items: all };
    return { kind, items: all, into: { kind: op, to: this.#expressions.parse() } };
  }
}
