import { charge, COST, joinLimited, limitCount } from '../../cluster/kernel/index.ts';
import { compileRegex, type Match, type Regex } from '../regex/index.ts';
import { AwkError } from './token.ts';
import { parseInputValue, type Value } from './value.ts';

/**
 * Compiles an awk regex. Braces are literal, as in mawk 1.3.4.
 * @throws AwkError if the regex is invalid.
 */
export function patternOf(source: string): Regex {
  const compiled = compileRegex(source.replace(/(\\.)|([{}])/g, literal), 'extended');
  if ('error' in compiled) {
    throw new AwkError(`regular expression compile failed (${compiled.error})\n${source}`);
  }
  return compiled;
}

function literal(whole: string, _escaped: string | undefined, brace: string | undefined): string {
  return brace === undefined ? whole : `\\${brace}`;
}

export function findPattern(source: string, text: string): Match | undefined {
  return patternOf(source).find(text);
}

/** Splits text into fields by the rules for FS: a single space means any run of whitespace. */
export function splitFields(text: string, separator: string): string[] {
  charge(text.length / 4);
  if (separator === ' ') return text.split(/[ \t\n]+/).filter((word) => word !== '');
  if (text === '') return [];
  if (separator === '') return [...text];
  if (separator.length === 1 && separator !== '\\') return text.split(separator);
  const fields: string[] = [];
  let from = 0;
  for (const found of patternOf(separator).findAll(text)) {
    if (found.text === '') continue;
    fields.push(text.slice(from, found.index));
    from = found.index + found.text.length;
  }
  return [...fields, text.slice(from)];
}

/**
 * The current record. Changing `$0` invalidates the fields and vice versa. The stale side is
 * recomputed when it's next read.
 */
export class AwkRecord {
  #text = '';
  #fields: Value[] | undefined = [];
  #isTextStale = false;
  readonly #separator: () => string;
  readonly #outputSeparator: () => string;
  readonly #format: (value: Value) => string;

  constructor(separator: () => string, joint: () => string, format: (value: Value) => string) {
    this.#separator = separator;
    this.#outputSeparator = joint;
    this.#format = format;
  }

  get text(): string {
    if (this.#isTextStale) {
      charge(this.#fields!.length * COST.scan);
      this.#text = joinLimited(this.#fields!.map(this.#format), this.#outputSeparator());
    }
    this.#isTextStale = false;
    return this.#text;
  }

  set text(text: string) {
    this.#text = text;
    this.#isTextStale = false;
    this.#fields = undefined;
  }

  get count(): number {
    return this.#split().length;
  }

  set count(count: number) {
    limitCount(count, 'fields');
    const fields = this.#split();
    charge((count - fields.length) * COST.scan);
    while (fields.length < count) fields.push('');
    fields.length = count || 0;
    this.#isTextStale = true;
  }

  get(index: number): Value {
    return index === 0 ? parseInputValue(this.text) : this.#split()[index - 1];
  }

  set(index: number, value: Value): void {
    if (index === 0) {
      this.text = this.#format(value);
      return;
    }
    if (index > this.count) this.count = index;
    this.#split()[index - 1] = value;
    this.#isTextStale = true;
  }

  #split(): Value[] {
    this.#fields ??= splitFields(this.#text, this.#separator()).map(parseInputValue);
    return this.#fields;
  }
}
