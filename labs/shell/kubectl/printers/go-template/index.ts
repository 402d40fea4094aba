/**
 * `-o go-template`: renders an object with a Go template.
 *
 * syntax.ts parses templates, and functions.ts has the functions they can call.
 *
 * Not modelled: `define`, `template`, `block`, `break`, `html`, `js` and `urlquery`. Our `eq` can
 * compare an integer literal with a JSON number; Go rejects that and needs `2.0` instead of `2`.
 *
 * Source: Go text/template; k8s.io/cli-runtime pkg/printers/template.go
 */
import { charge, COST, joinLimited, limitLength } from '../../../../cluster/kernel/index.ts';
import { formatValue, functions, isTrue, type Fields } from './functions.ts';
import {
  parseTemplate,
  TemplateError,
  type Call,
  type TemplatePart,
  type Pipeline,
  type Term,
} from './syntax.ts';

/** @returns the rendered text, or kubectl's message for a parse or execution error */
export function fillTemplate(source: string, value: unknown): string | { readonly error: string } {
  let parts;
  try {
    parts = parseTemplate(source);
  } catch (error) {
    if (!(error instanceof TemplateError)) throw error;
    return { error: `error parsing template ${source}, template: output:1: ${error.message}` };
  }
  try {
    return new TemplateRenderer(value).fill(parts, value);
  } catch (error) {
    if (!(error instanceof TemplateError)) throw error;
    return { error: `error executing template "${source}": template: output:1: ${error.message}` };
  }
}

class TemplateRenderer {
  /** Keyed by name, including the `$`. Variables declared in a block go out of scope at its end. */
  #variables: Map<string, unknown>;

  constructor(value: unknown) {
    this.#variables = new Map([['$', value]]);
  }

  fill(parts: readonly TemplatePart[], dot: unknown): string {
    const text = joinLimited(
      parts.map((part) => this.#show(part, dot)),
      '',
    );
    charge(0.5 + parts.length + text.length * COST.copy);
    return text;
  }

  #show(part: TemplatePart, dot: unknown): string {
    if (part.kind === 'text') return part.text;
    const value = this.#run(part.pipeline, dot);
    const { names } = part.pipeline;
    if (part.kind === 'print') {
      if (names[0] === undefined) return formatValue(value);
      this.#variables.set(names[0], value);
      return '';
    }
    const outer = this.#variables;
    this.#variables = new Map(outer);
    try {
      if (part.kind === 'range') return this.#repeat(part, value, dot);
      if (names[0] !== undefined) this.#variables.set(names[0], value);
      if (!isTrue(value)) return this.fill(part.otherwise, dot);
      return this.fill(part.body, part.kind === 'with' ? value : dot);
    } finally {
      for (const name of outer.keys()) outer.set(name, this.#variables.get(name));
      this.#variables = outer;
    }
  }

  #repeat(
    { body, otherwise, pipeline }: Extract<TemplatePart, { pipeline: Pipeline; body: unknown }>,
    value: unknown,
    dot: unknown,
  ): string {
    const [first, second] = pipeline.names;
    const items = entriesOf(value);
    if (items.length === 0) return this.fill(otherwise, dot);
    return items
      .map(([key, item]) => {
        if (first !== undefined) this.#variables.set(first, second === undefined ? item : key);
        if (second !== undefined) this.#variables.set(second, item);
        return this.fill(body, item);
      })
      .join('');
  }

  #run({ calls }: Pipeline, dot: unknown): unknown {
    return calls.reduce<readonly unknown[]>((piped, one) => [this.#call(one, dot, piped)], [])[0];
  }

  #call({ terms }: Call, dot: unknown, piped: readonly unknown[]): unknown {
    const [first, ...rest] = terms as [Term, ...Term[]];
    const given = [...rest.map((term) => this.#value(term, dot)), ...piped];
    if (first.kind === 'function') return call(first.name, given);
    if (given.length > 0) throw new TemplateError("can't give argument to non-function");
    return this.#value(first, dot);
  }

  #value(term: Term, dot: unknown): unknown {
    switch (term.kind) {
      case 'value':
        return term.value;
      case 'function':
        return call(term.name, []);
      case 'inner':
        return follow(this.#run(term.pipeline, dot), term.fields);
      case 'path': {
        if (term.root === '.') return follow(dot, term.fields);
        if (this.#variables.has(term.root)) {
          return follow(this.#variables.get(term.root), term.fields);
        }
        throw new TemplateError(`undefined variable "${term.root}"`);
      }
    }
  }
}

function call(name: string, given: readonly unknown[]): unknown {
  if (!Object.hasOwn(functions, name)) throw new TemplateError(`function "${name}" not defined`);
  const result = functions[name]!(...given);
  if (typeof result === 'string') {
    limitLength(result.length);
    charge(result.length * COST.copy);
  }
  return result;
}

/** Maps are iterated in sorted key order, as in Go templates. */
function entriesOf(value: unknown): [key: unknown, value: unknown][] {
  if (value === undefined || value === null) return [];
  if (Array.isArray(value)) return [...value.entries()];
  if (typeof value !== 'object')
    throw new TemplateError(`range can't iterate over ${String(value)}`);
  return Object.keys(value)
    .sort()
    .map((key) => [key, (value as Fields)[key]]);
}

function follow(value: unknown, fields: readonly string[]): unknown {
  return fields.reduce((at, field) => {
    if (at === undefined || at === null) return undefined;
    if (typeof at !== 'object' || Array.isArray(at)) {
      throw new TemplateError(`can't evaluate field ${field} in type interface {}`);
    }
    return Object.hasOwn(at, field) ? (at as Fields)[field] : undefined;
  }, value);
}
