/* Reads YAML values together with their line numbers, so that an error can point to the value. */
import { isMap, isScalar, isSeq, LineCounter, parseDocument, type ParsedNode } from 'yaml';
import { LabFileError } from './markdown-lab.ts';
import { suggest } from './near-miss.ts';
import { straightenYaml } from './text.ts';

export class Field {
  readonly name: string;
  readonly line: number;
  readonly #node: ParsedNode | null;
  readonly #lineAt: (offset: number) => number;

  /** @param firstLine the line of the file on which `source` starts */
  static parse(source: string, firstLine: number): Field {
    const lineCounter = new LineCounter();
    // The failsafe schema keeps every scalar as text, so that `1.30` doesn't become `1.3`.
    const options = { lineCounter, prettyErrors: false, schema: 'failsafe' } as const;
    const { contents, errors } = parseDocument(straightenYaml(source), options);
    const lineAt = (offset: number): number => firstLine - 1 + lineCounter.linePos(offset).line;
    const [error] = errors;
    if (error === undefined) return new Field('The frontmatter', firstLine, contents, lineAt);
    const message = `The frontmatter isn’t valid YAML: ${error.message.replace(/\.$/, '')}.`;
    const advice =
      error.code === 'BLOCK_AS_IMPLICIT_KEY' ? ' Quote a value that contains `: `.' : '';
    throw new LabFileError(lineAt(error.pos[0]), message + advice);
  }

  private constructor(
    name: string,
    line: number,
    node: ParsedNode | null,
    lineAt: (offset: number) => number,
  ) {
    this.name = name;
    this.line = line;
    this.#node = node;
    this.#lineAt = lineAt;
  }

  get isMap(): boolean {
    return isMap(this.#node);
  }

  get isText(): boolean {
    return isScalar(this.#node);
  }

  get isEmpty(): boolean {
    return this.#node === null || (isScalar(this.#node) && this.#node.value === '');
  }

  /** The line on which the text starts. For a `|` block, that's the one after the key. */
  get textLine(): number {
    const isBlock = isScalar(this.#node) && this.#node.type?.startsWith('BLOCK') === true;
    return this.line + (isBlock ? 1 : 0);
  }

  fail(message: string): never {
    throw new LabFileError(this.line, message);
  }

  /** The fields of a mapping, by key. */
  fields(): Map<string, Field> {
    const node = this.#node;
    if (this.isEmpty) return new Map();
    if (!isMap(node)) this.fail(`${this.name} must be \`key: value\` lines.`);
    return new Map(
      node.items.map(({ key, value }) => {
        const name = isScalar(key) ? String(key.value) : '';
        const line = key ? this.#lineAt(key.range[0]) : this.line;
        return [name, new Field(`\`${name}\``, line, value, this.#lineAt)];
      }),
    );
  }

  /** The items of a list. A single value counts as a list of one. */
  items(): Field[] {
    const node = this.#node;
    if (!isSeq(node)) return this.isEmpty ? [] : [this];
    return node.items.map(
      (item) => new Field(this.name, this.#lineAt(item.range[0]), item, this.#lineAt),
    );
  }

  text(): string {
    const node = this.#node;
    if (isScalar(node)) return String(node.value);
    return this.fail(`${this.name} needs text here. If it contains \`: \`, put it in quotes.`);
  }

  oneOf(names: readonly string[]): string {
    const text = this.text();
    if (names.includes(text)) return text;
    return this.fail(`${this.name} can’t be \`${text}\`. ${suggest(text, names)}`);
  }

  wholeNumber(min: number, max: number): number {
    const number = this.isText && /^\d+$/.test(this.text()) ? Number(this.text()) : NaN;
    if (number >= min && number <= max) return number;
    return this.fail(`${this.name} must be a whole number from ${min} to ${max}.`);
  }
}
